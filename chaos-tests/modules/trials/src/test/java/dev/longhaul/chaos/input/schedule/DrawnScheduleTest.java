package dev.longhaul.chaos.input.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules of chance know every fault, target and workload, and each of their faults finds somebody to hit. */
class DrawnScheduleTest {
    private static final long MILLI = 1_000_000;
    private static final Timeouts TIMEOUTS = new Timeouts(400 * MILLI, 800 * MILLI, 100 * MILLI);
    private static final int SEEDS = 1000;
    private static final int PLAYED = 60;

    private static Schedule drawn(long seed, World world) {
        return DrawnSchedule.draw("random-" + seed, new Streams(seed).generator(), world, TIMEOUTS,
                BackendFactory.supports("simulated"), true);
    }

    @Test
    void noClientIsDrawnInATopologyWithoutClients(@TempDir Path folder) throws IOException {
        World world = World.load(Files.writeString(folder.resolve("silent.yaml"), """
                title: Nobody writes
                nodes: [a, b, c]
                clients: []
                source: assumed
                roundTrips: {a: {b: 10, c: 10}, b: {c: 10}}
                """).toString());
        assertTrue(LongStream.range(0, 20).mapToObj(seed -> drawn(seed, world)).flatMap(one -> one.steps().stream())
                .noneMatch(step -> step.fault().target() instanceof Target.Client));
    }

    @Test
    void everyFaultEveryTargetAndEveryChoiceOfLinksIsDrawn() {
        World world = World.load("global-5");
        Set<String> words = new TreeSet<>();
        Set<Class<?>> targets = new HashSet<>();
        Set<Which> links = EnumSet.noneOf(Which.class);
        boolean spans = false;
        boolean together = false;
        for (long seed = 0; seed < SEEDS; seed++) {
            long before = -1;
            for (Step step : drawn(seed, world).steps()) {
                Fault fault = step.fault();
                words.add(step.each() > 0
                        ? FaultForm.ROLLING
                        : fault instanceof Fault.Kill && step.lasts() == 0
                                ? FaultForm.RESTART
                                : fault.kind().text());
                targets.add(fault.target().getClass());
                if (fault instanceof Fault.OnLinks on) {
                    links.add(on.which());
                }
                spans |= step.earliest() < step.latest();
                together |= step.earliest() == before;
                before = step.earliest();
            }
        }
        assertEquals(FaultForm.ALL.values().stream()
                .filter(form -> BackendFactory.supports("simulated").contains(form.kind()))
                .map(FaultForm::word)
                .collect(Collectors.toSet()), words);
        assertTrue(targets.add(Target.Between.class), "drawing two sites would change the schedule of every seed");
        assertTrue(targets.add(Target.Service.class), "the built-in node has no supporting processes");
        assertEquals(Set.of(Target.class.getPermittedSubclasses()), targets);
        assertEquals(EnumSet.allOf(Which.class), links);
        assertTrue(spans && together, "moments within a span, and two at once");
    }

    /** Hashes of the text of the first seeds' schedules, recorded once: {@code -Dseed=} repeats a run. */
    @ParameterizedTest
    @CsvSource({"single-zone, 882411470", "us-eu-ap, 1851920252", "global-5, -1192763251"})
    void aSeedDrawsTheScheduleThatItAlwaysDrew(String name, int recorded) {
        World world = World.load(name);
        String drawn = LongStream.range(0, SEEDS).mapToObj(seed -> ScheduleWriter.text(drawn(seed, world)))
                .collect(Collectors.joining());
        // The hashes include the title that released versions gave these schedules.
        assertEquals(recorded, drawn.replace(" random faults", " faults of chance").hashCode(),
                "seeds draw other schedules than before; a fault more in FaultForm.ALL does that, and nothing else may");
    }

    @Test
    void everyKindOfWorkloadIsDrawn() {
        World world = World.load("single-zone");
        Set<Object> mixes = new HashSet<>();
        Set<Object> kinds = new HashSet<>();
        Set<Object> others = new HashSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Workload load = drawn(seed, world).workload().orElseThrow();
            mixes.add(load.mix());
            others.add(load.rate());
            others.add(load.distribution().getClass());
            for (Workload.Kind kind : Workload.Kind.values()) {
                if (load.mix().equals(kind.mix())) {
                    kinds.add(kind);
                }
            }
        }
        assertEquals(EnumSet.allOf(Workload.Kind.class), kinds);
        assertTrue(mixes.size() > kinds.size(), "some of the reads go without the log");
        assertEquals(26 + 3, others.size(), "rates and distributions");
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"single-zone", "us-eu-ap", "global-5"})
    void everyFaultOfChanceTakesEffectAndIsHealed(String name) {
        World world = World.load(name);
        for (long seed = 0; seed < PLAYED; seed++) {
            Schedule schedule = drawn(seed, world);
            TrialResult result = play(schedule, world);
            assertTrue(result.valid() && result.outcome() == Outcome.OK,
                    () -> result.outcome() + ": " + result.reason() + "\n" + ScheduleWriter.text(schedule));
        }
    }

    private static TrialResult play(Schedule schedule, World world) {
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, world, new NodeOptions(TIMEOUTS, "all"), new Streams(1),
                        line -> {})) {
            return new Trials(TIMEOUTS, world, true).schedule(schedule, "t1").run(cluster, new Streams(9));
        }
    }

    @Tag("extended")
    @Test
    void whatABackendCannotHaveIsNotDrawn() {
        Set<FaultKind> some = EnumSet.of(FaultKind.KILL, FaultKind.SLOW);
        for (long seed = 0; seed < SEEDS; seed++) {
            for (Step step : DrawnSchedule.draw("own", new Streams(seed).generator(), World.load("single-zone"),
                    TIMEOUTS, some, false).steps()) {
                assertTrue(step.each() > 0 || some.contains(step.fault().kind()), step::toString);
            }
        }
    }
}
