package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.console.LiveFindings;
import dev.longhaul.chaos.runner.console.VerdictsSoFar;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays runs line by line, to show that a candidate is ruled out early, and never wrongly. */
class RuledOutTest {
    private static final long SECOND = Plant.SECOND;
    private static final Episode FAILOVER = new Episode(Effect.DOWN, Anchor.FAULT, 0, 0, SECOND);
    private static final String AT_THE_END = "last read-back";

    @TempDir
    private Path folder;

    /** What a cluster had found when a trial ended. */
    private record Found(Cell cell, String trial, List<String> texts) {}

    private static long written(RunLine line) {
        return switch (line) {
            case TrialRecord trial -> trial.phases().end();
            case Probe probe -> probe.end();
            default -> line.t();
        };
    }

    /** Returns the first findings of each cluster, and checks them against the verdicts of the whole run. */
    private static List<Found> replay(Run run) {
        Map<String, List<RunLine>> clusters = Stream
                .<List<? extends RunLine>>of(run.events(), run.faults(), run.probes(), run.accesses(), run.steps(),
                        run.measurements(), run.trials())
                .<RunLine>flatMap(List::stream).sorted(Comparator.comparingLong(RuledOutTest::written))
                .collect(Collectors.groupingBy(RunLine::cluster, LinkedHashMap::new, Collectors.toList()));
        List<Found> all = clusters.values().stream().flatMap(lines -> replay(run, lines).stream().limit(1)).toList();
        Analysis whole = Analysis.of(run);
        for (Found found : all) {
            assertThat(whole.status(found.cell())).as(found.toString())
                    .isIn(Status.MISSES_OBJECTIVE, Status.FAIL, Status.UNSAFE);
            assertThat(whole.isRuledOut(found.cell())).as(found.toString()).isTrue();
        }
        return all;
    }

    private static List<Found> replay(Run run, List<RunLine> lines) {
        LiveFindings live = new LiveFindings(run.header());
        List<Found> steps = new ArrayList<>();
        for (RunLine line : lines) {
            live.accept(line);
            if (line instanceof TrialRecord trial) {
                steps.add(new Found(trial.cell(), trial.trial(), texts(live)));
            } else if (line instanceof Measurement.SustainedLoad load) {
                steps.add(new Found(load.cell(), "load check", texts(live)));
            }
        }
        if (!steps.isEmpty()) {
            steps.add(new Found(steps.getFirst().cell(), AT_THE_END, texts(live)));
        }
        return steps.stream().filter(step -> !step.texts().isEmpty()).toList();
    }

    private static List<String> texts(LiveFindings live) {
        return live.found().stream().map(LiveFindings.Finding::text).toList();
    }

    private static ProgramRun kills(Episode... episodes) {
        return ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.LEADER, "single-zone", TrialKind.KILL, Plant.Symptom.REFUSAL),
                Program.of(episodes), 2, 10);
    }

    private static void assertFound(Run run, String trial, String pattern) {
        assertThat(replay(run)).singleElement().satisfies(found -> {
            assertThat(found.trial()).isEqualTo(trial);
            assertThat(found.texts()).anyMatch(text -> text.matches(pattern));
        });
    }

    @Test
    void aSlowFailoverRulesOutAtItsTrial() {
        assertFound(kills(FAILOVER, new Episode(Effect.DOWN, Anchor.FAULT, 2, 0, 13 * SECOND)).run(), "t2",
                "a missed RTO: writes failed for 13.* in trial t2");
    }

    @Test
    void anOutageInTheWatchAfterTheHealRulesOut() {
        assertFound(kills(FAILOVER, new Episode(Effect.DOWN, Anchor.HEAL, 1, 8, 14 * SECOND)).run(), "t1",
                "a missed RTO: .* in trial t1");
    }

    @Test
    void aRollbackRulesOutAtTheNextReadBack() {
        assertFound(kills(FAILOVER, new Episode(Effect.LOSE, Anchor.HEAL, 2, 8, 12 * SECOND)).run(), "t2",
                "\\d+ acknowledged writes lost or damaged in trial t2");
    }

    @Test
    void theLastReadBackOfAClusterCanRuleOut() {
        Run run = kills(FAILOVER).run();
        List<Probe> probes = new ArrayList<>(run.probes());
        Probe last = probes.removeLast();
        probes.add(last.ended(Probe.Result.MISSING, last.end(), last.node(), ""));

        assertFound(run.withProbes(probes), AT_THE_END, "1 acknowledged write lost or damaged in trial t\\d");
    }

    @Test
    void aTrialsLineCountsOnlyTheWritesThatItFoundMissingFirst() {
        LiveFindings live = new LiveFindings(kills().run().header());
        BiConsumer<String, Probe.Result> read = (key, result) -> live
                .accept(new Probe(1, "c1", "t1", "us", Probe.Kind.READ_BACK, key, false, result, 2, 0, "", ""));
        Stream.of("a", "b", "c").forEach(key -> read.accept(key, Probe.Result.MISSING));
        read.accept("b", Probe.Result.OK);
        read.accept("c", Probe.Result.FAILED);

        assertThat(live.losses()).isEqualTo(", 2 lost");
        assertThat(live.losses()).isEmpty();
        read.accept("a", Probe.Result.MISSING);
        assertThat(live.losses()).isEqualTo(", none lost");
    }

    @Test
    void aSinglePointOfFailureIsNamed() {
        assertFound(ProgramRun.of(
                ProgramRun.spec(VirtualCase.Style.ENDPOINTS, "us-eu-ap", TrialKind.KILL, Plant.Symptom.REFUSAL),
                Program.of(new Episode(Effect.DOWN, Anchor.FAULT, 1, 0, 40 * SECOND)), 1, 10).run(), "t1",
                "a single point of failure: no writes for over .* after the kill of s\\w+ in trial t1");
    }

    @Test
    void aMissInADiscardedTrialRulesNothingOut() {
        ProgramRun busy = kills(FAILOVER, new Episode(Effect.DOWN, Anchor.FAULT, 2, 0, 14 * SECOND))
                .discard(1, 7 * SECOND, SECOND);
        Cell cell = busy.assessment().cell();

        assertThat(busy.analysis().status(cell)).isEqualTo(Status.MISSES_OBJECTIVE);
        assertThat(busy.analysis().isRuledOut(cell)).isFalse();
        assertThat(replay(busy.run())).isEmpty();
    }

    @Test
    void anOutageFromLonghaulsOwnLoadIsNoFinding() {
        Run run = kills(FAILOVER, new Episode(Effect.DOWN, Anchor.FAULT, 2, 0, 14 * SECOND)).run();
        TrialRecord overloaded = run.trials().getLast().discarded(TrialCause.OWN_LOAD,
                Reason.own("the waits kept growing"));

        assertThat(replay(run.withTrials(List.of(run.trials().getFirst(), overloaded)))).isEmpty();
    }

    @Test
    void aLateRevocationRulesOutOnlyInAFinishedTrial() {
        Run unfinished = kills(FAILOVER).withUnfinishedRevocation(40).run();
        TrialRecord kill = unfinished.trials().getLast();
        long from = unfinished.accesses().getFirst().t();
        long end = unfinished.accesses().getLast().end() + 1;
        TrialRecord revocation = new TrialRecord(from, "c1", "t99", kill.cell(), kill.backend(), TrialKind.WITHDRAWAL,
                List.of(), 1, 0, new TrialRecord.Phases(from, from, from, end, end, end, end), TrialRecord.Outcome.OK,
                true, "", kill.leader(), List.of(), List.of(), List.of());

        assertThat(Analysis.of(unfinished).status(kill.cell())).isEqualTo(Status.MISSES_OBJECTIVE);
        assertThat(Analysis.of(unfinished).isRuledOut(kill.cell())).isFalse();
        assertFound(unfinished.withTrials(List.of(unfinished.trials().getFirst(), kill, revocation)), "t99",
                "revocation ≤ 30 s .*missed: longest delay .*");
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(Behavior.class)
    void onlyAStoreThatMisbehavesIsRuledOut(Behavior behavior) {
        Plant plant = new Plant(behavior, Plant.Symptom.REFUSAL, 2 * SECOND, SECOND, 3);
        VirtualCase spec = new VirtualCase(1, plant, VirtualCase.Style.LEADER, "single-zone", TrialKind.KILL, false,
                Workload.Kind.MIXED, 0.5);
        List<Behavior> shownByProbes = List.of(Behavior.SHARD_DOWN, Behavior.SMALL_SHARD_DOWN,
                Behavior.DROPS_LAST_WRITES, Behavior.LOSES_OLD_DATA, Behavior.TWO_LEADERS);

        List<Found> found = replay(ProgramRun.of(spec, Program.NONE, 2, 10).run());

        assertThat(!found.isEmpty()).as(found.toString()).isEqualTo(shownByProbes.contains(behavior));
    }

    @Test
    void aTrialUnderWayDoesNotChangeTheVerdictsSoFar() {
        ProgramRun good = kills(FAILOVER, new Episode(Effect.DOWN, Anchor.FAULT, 2, 0, 8 * SECOND));
        TrialRecord second = good.run().trials().getLast();

        for (long time : List.of(second.t(), second.phases().from() + 7 * SECOND, second.phases().end() - SECOND)) {
            assertThat(VerdictsSoFar.of(good.stoppedAt(time).ended("running", 1).run()).lines()).as("at " + time)
                    .satisfiesExactly(first -> assertThat(first).startsWith("Verdicts so far"),
                            verdict -> assertThat(verdict).endsWith(": Provisional pass"),
                            last -> assertThat(last).isEqualTo("No recommendation so far."));
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("calibration.programs", 12));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void noRandomStoreIsRuledOutWrongly(long seed) {
        RandomGenerator random = new Streams(seed).named("ruled out").generator();
        VirtualCase.Style style = List
                .of(VirtualCase.Style.LEADER, VirtualCase.Style.NEAREST, VirtualCase.Style.ENDPOINTS)
                .get(random.nextInt(3));
        TrialKind fault = random.nextBoolean() ? TrialKind.KILL : TrialKind.CUT_OFF;
        Program program = new Program(Stream.generate(() -> RandomProgramsTest.episode(random)).limit(3).toList(),
                random.nextInt(3) == 0 ? 0.05 : 0);
        ProgramRun run = ProgramRun.of(ProgramRun.spec(style, "us-eu-ap", fault, Plant.Symptom.REFUSAL), program, 2, 6);

        boolean live = !replay(run.run()).isEmpty();

        // The live rule does not see the violations that only the workload shows.
        if (run.assessment().status() != Status.UNSAFE) {
            assertThat(live).as(program.toString()).isEqualTo(run.analysis().isRuledOut(run.assessment().cell()));
        }
    }

    private Run published(String name) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xf", "../results/example/" + name + "/run.tar.xz",
                "--strip-components=1", "-C", folder.toString()).start();
        assertThat(tar.waitFor()).isZero();
        return RunReader.read(folder);
    }

    @Tag("extended")
    @Test
    void thePublishedStudyRulesOutThreeCandidatesAndRecommendsOne() throws IOException, InterruptedException {
        Run run = published("secrets-managers");

        assertThat(replay(run)).map(one -> one.cell().system() + " " + one.trial()).containsExactlyInAnyOrder(
                "openbao-with-manual-failover h3p3-t10", "openbao-on-postgresql load check",
                "openbao-on-postgresql h1p1-t5", "barbican-on-postgresql h4p4-t20");
        assertThat(VerdictsSoFar.of(run).lines()).map(String::strip).hasSize(7).contains(
                "OpenBao on Raft: Provisional pass", "Barbican on PostgreSQL: Misses an objective: RTO 60 s missed",
                "Recommendation so far: Run OpenBao on Raft at three sites.");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            barbican | ''
            openbao  | far-copy h1p1-t17, far-copy h1p1-t74
            study    | openbao-on-postgresql t17
            """)
    void aPublishedCandidateIsRuledOutAtTheTrialThatShowsItsMiss(String name, String expected)
            throws IOException, InterruptedException {
        List<String> found = replay(published(name)).stream().map(one -> one.cell().system() + " " + one.trial())
                .toList();

        assertThat(String.join(", ", found)).isEqualTo(expected);
    }
}
