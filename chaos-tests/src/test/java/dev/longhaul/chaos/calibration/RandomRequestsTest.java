package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.calibration.Program.Anchor;
import dev.longhaul.chaos.calibration.Program.Effect;
import dev.longhaul.chaos.calibration.Program.Episode;
import dev.longhaul.chaos.calibration.Program.Feature;
import dev.longhaul.chaos.calibration.Program.Period;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.results.figure.downtime.Outage;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random programs that fail single kinds of request, at the highest and the lowest level of the load search.
 * {@code -Dcalibration.programs=N} sets their number, and {@code -Dcalibration.seed=N} runs one.
 */
class RandomRequestsTest {
    private static final long SECOND = Plant.SECOND;
    private static final int TRIALS = 2;
    private static final Map<Effect, Probe.Kind> KINDS = new EnumMap<>(Map.of(Effect.DOWN, Probe.Kind.WRITE,
            Effect.LATE_ANSWERS, Probe.Kind.WRITE, Effect.CREATES_DOWN, Probe.Kind.WRITE, Effect.READS_DOWN,
            Probe.Kind.READ, Effect.OLD_READS_DOWN, Probe.Kind.OLD_READ, Effect.OLD_KEYS_ABSENT, Probe.Kind.OLD_READ,
            Effect.UPDATES_DOWN, Probe.Kind.UPDATE, Effect.DELETES_DOWN, Probe.Kind.DELETE, Effect.LOGINS_DOWN,
            Probe.Kind.LOGIN));
    private static final Map<String, Integer> COUNTS = new ConcurrentSkipListMap<>();

    /** @param rto in seconds */
    private record Level(double rate, long rto) {
        long interval() {
            return Math.round(SECOND / rate);
        }

        /** Returns the most time between two probes of a kind. Three regions log in once a second together. */
        long step(Probe.Kind kind) {
            long cycle = Probe.CYCLE * interval();
            return switch (kind) {
                case WRITE, READ -> interval();
                case OLD_READ -> 3 * interval();
                case LOGIN -> Math.max(3 * SECOND, cycle);
                default -> cycle;
            };
        }
    }

    /** The fixed seeds have outages in quick succession, rare errors, or old secrets that return late. */
    static LongStream seeds() {
        return Long.getLong("calibration.seed") != null
                ? RandomProgramsTest.seeds()
                : LongStream
                        .concat(RandomProgramsTest.seeds(), LongStream.of(99, 113, 119, 135, 177, 201, 276, 293, 449))
                        .distinct();
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Episode episode(RandomGenerator random, Level level) {
        Effect effect = pick(random, Stream.concat(KINDS.keySet().stream(),
                Stream.of(Effect.END_SESSIONS, Effect.END_SESSIONS, Effect.SEAL)).toList());
        // Only a failover leaves requests to be answered at the heal.
        Anchor anchor = effect == Effect.LATE_ANSWERS || random.nextInt(3) > 0 ? Anchor.FAULT : Anchor.HEAL;
        long delay = anchor == Anchor.FAULT ? 0 : random.nextLong(10 * SECOND);
        // Many lengths lie just below the RTO, where a wrong miss is most likely.
        double share = pick(random, List.of(random.nextDouble(0.1, 0.8), random.nextDouble(0.8, 0.97),
                random.nextDouble(1, 2)));
        return new Episode(effect, anchor, random.nextInt(1, TRIALS + 1), delay,
                Math.round(share * level.rto * SECOND) + (effect == Effect.SEAL ? 5 * level.interval() : 0));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theBoundsAndTheVerdictAreTrue(long seed) {
        RandomGenerator random = new Streams(seed).named("requests").generator();
        Level level = seed % 2 == 0 ? new Level(5, 15) : new Level(0.25, 60);
        VirtualCase spec = ProgramRun.spec(pick(random, List.of(VirtualCase.Style.values())),
                pick(random, List.of("three-az", "us-eu-ap")),
                pick(random, List.of(TrialKind.KILL, TrialKind.KILL, TrialKind.CUT_OFF)),
                pick(random, List.of(Plant.Symptom.values())));
        Set<Feature> features = EnumSet.of(Feature.LOGINS, Feature.DELETES);
        features.addAll(pick(random, List.of(Set.of(), Set.of(Feature.COSTLY_KEYS, Feature.DECLARED_KEYS))));
        features.addAll(pick(random, List.of(Set.of(), Set.of(Feature.LOCAL_READS))));
        List<Episode> episodes = Stream.generate(() -> episode(random, level)).limit(random.nextInt(1, 4)).toList();
        if (episodes.stream().anyMatch(one -> one.effect() == Effect.OLD_KEYS_ABSENT)) {
            // Otherwise the workload's reads would rightly be violations.
            features.add(Feature.LOCAL_READS);
        }
        Program program = new Program(episodes, pick(random, List.of(0.0, 0.0, 0.0, 0.02)), features);
        ProgramRun run = ProgramRun.of(spec, program, TRIALS, level.rto, "probe.rate=" + level.rate);
        Assessment found = run.assessment();
        List<Outage> outages = found.figures().disruptions().timelines().get(0).outages();
        String name = "seed " + seed + ": " + level + " " + spec + " " + program + "\n" + run.periods() + "\n"
                + found.evaluation().deciding() + "\n" + outages + "\n";

        boolean sealed = run.periods().stream().anyMatch(period -> period.effect() == Effect.SEAL
                && run.run().probes().stream().anyMatch(probe -> probe.writes() && probe.result() == Probe.Result.OK
                        && probe.t() > 2 * period.from() - period.to() && probe.end() < period.from()));
        if (sealed) {
            COUNTS.merge("damaged stores", 1, Integer::sum);
            assertThat(found.passes()).as(name + "damage passes").isFalse();
        } else if (run.periods().stream().noneMatch(period -> period.effect() == Effect.SEAL)) {
            theTruthLiesWithinTheBounds(name, run, level, outages, program.errors());
            theVerdictIsTrue(name, run, level, found);
        }
    }

    /** Episodes that no probe could tell apart count as one. */
    private static List<List<Period>> groups(ProgramRun run, Level level) {
        long apart = 2 * level.step(Probe.Kind.LOGIN);
        List<List<Period>> groups = new ArrayList<>();
        for (Period period : run.periods().stream().filter(one -> KINDS.containsKey(one.effect()))
                .sorted(Comparator.comparingLong(Period::from)).toList()) {
            if (groups.isEmpty() || period.from() > end(groups.get(groups.size() - 1)) + apart) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(period);
        }
        return groups;
    }

    private static long end(List<Period> group) {
        return group.stream().mapToLong(Period::to).max().orElseThrow();
    }

    /** Returns whether a connected region's probes ran throughout a period, and on until a kind's next probe. */
    private static boolean isWatched(ProgramRun run, Level level, Period period, String client) {
        long margin = level.step(KINDS.get(period.effect()));
        long sent = run.run().probes().stream().filter(probe -> probe.writes() && probe.client().equals(client)
                && probe.t() >= period.from() && probe.t() < period.to() + margin).count();
        return sent >= (period.to() + margin - period.from()) / level.interval() && run.run().faults().stream()
                .noneMatch(fault -> fault.cutsOff(client, run.spec().world().nodes())
                        && period.from() - 3 * margin < fault.healed() && fault.t() < period.to() + 3 * margin);
    }

    /** An outage's estimate may span several episodes, but its lower bound must not exceed the longest. */
    private static long longestOverlapped(ProgramRun run, Level level, String client, Period period,
            List<Outage> outages) {
        List<Span> spans = outages.stream().filter(one -> one.client().equals(client)
                && one.kind().series() == KINDS.get(period.effect()).series()).map(Outage::span)
                .filter(span -> span.from() < period.to() && span.to() > period.from()).toList();
        return groups(run, level).stream().map(group -> new Span(group.get(0).from(), end(group)))
                .filter(group -> spans.stream().anyMatch(span -> span.overlap(group) > 0)).mapToLong(Span::length)
                .max().orElseThrow();
    }

    private static void theTruthLiesWithinTheBounds(String name, ProgramRun run, Level level, List<Outage> outages,
            double errors) {
        for (Period period : groups(run, level).stream().filter(group -> group.size() == 1).map(one -> one.get(0))
                .toList()) {
            Probe.Kind kind = KINDS.get(period.effect());
            long length = period.to() - period.from();
            long slack = run.spec().latency() + VirtualTransport.POLL;
            for (String client : run.spec().world().clients()) {
                boolean detectable = length > (errors == 0 ? 2 : 6) * level.step(kind) + 2 * SECOND;
                if (!isWatched(run, level, period, client)) {
                    continue;
                }
                Optional<Wait> seen = outages.stream()
                        .filter(one -> one.client().equals(client) && one.kind().series() == kind.series()
                                && one.span().from() < period.to() && one.span().to() > period.from())
                        .map(Outage::length).reduce(Wait::orLonger);
                assertThat(seen.isPresent() || !detectable).as(name + period + " is missing in " + client).isTrue();
                if (seen.isPresent()) {
                    COUNTS.merge("outages at rate " + level.rate, 1, Integer::sum);
                    assertThat(seen.get().lower()).as(name + period + client)
                            .isLessThanOrEqualTo(longestOverlapped(run, level, client, period, outages) + slack);
                    assertThat(!detectable || !seen.get().over() || seen.get().upper() >= length - slack)
                            .as(name + period + client + " exceeds the upper bound").isTrue();
                }
            }
        }
    }

    private static void theVerdictIsTrue(String name, ProgramRun run, Level level, Assessment found) {
        long rto = level.rto * SECOND;
        List<List<Period>> groups = groups(run, level);
        if (groups.stream().allMatch(group -> end(group) - group.get(0).from() <= rto)) {
            COUNTS.merge("stores within their objectives", 1, Integer::sum);
            assertThat(found.status()).as(name).isIn(Status.PASS, Status.PROVISIONAL, Status.UNKNOWN);
        }
        if (groups.stream().flatMap(List::stream).anyMatch(period -> period.to() - period.from() > rto + SECOND
                && run.spec().world().clients().stream().anyMatch(client -> isWatched(run, level, period, client)))) {
            COUNTS.merge("stores beyond the RTO", 1, Integer::sum);
            assertThat(found.evaluation().result(Criterion.RTO).orElseThrow().met()).as(name + "RTO met").isFalse();
        }
        // A secret that stays absent for longer than this is rightly called lost.
        long damage = Math.max(60 * SECOND, rto);
        if (run.periods().stream()
                .noneMatch(one -> one.effect() == Effect.OLD_KEYS_ABSENT && one.to() - one.from() > damage)) {
            assertThat(found.status()).as(name).isNotEqualTo(Status.UNSAFE);
        }
    }

    @AfterAll
    static void printCounts() {
        System.out.println("Checked: " + COUNTS);
    }
}
