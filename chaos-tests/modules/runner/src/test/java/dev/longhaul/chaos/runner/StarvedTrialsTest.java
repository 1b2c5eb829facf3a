package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarvedTrialsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long LONG = 30 * SECOND;
    private static final long CAP = 150 * SECOND;

    private final List<Span> overloads = new ArrayList<>();
    private final ProbeDelays delays = new ProbeDelays();
    private boolean shared = true;
    private boolean remote;

    private TrialCause judge(Stage stage, TrialResult trial, TrialCause cause) {
        return new StarvedTrials(instant -> {
            long nanos = overloads.stream().mapToLong(new Span(0, instant)::overlap).sum();
            return new Totals(nanos, cause == TrialCause.HOST_BUSY ? nanos : 0, nanos);
        }, delays, new Timeouts(SECOND, 2 * SECOND, SECOND / 10), 0, remote)
                .judge(stage, trial, CAP, shared, true).cause();
    }

    /** The outage of a recovery trial follows a partition of 30 s. That of a failover precedes a restart of 3 s. */
    private static TrialResult trial(Stage stage, long begun, long outage) {
        long to = begun + (stage == Stage.RECOVERY ? 30 * SECOND : outage);
        long end = to + (stage == Stage.RECOVERY ? outage : 3 * SECOND);
        return new TrialResult(begun, new Phases(begun, begun, begun, to, to, end, end), Outcome.OK, true, "", 0,
                List.of(), List.of(), List.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({"FAILOVER, HOST_BUSY", "FAILOVER, CROWDED", "RECOVERY, HOST_BUSY"})
    void independentOverloadsLeaveTheTailOfAParetoDistribution(Stage stage, TrialCause cause) {
        Random random = new Random(1);
        List<Long> planted = new ArrayList<>();
        List<Long> kept = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            long outage = (long) (Math.min(200, 2 / random.nextDouble()) * SECOND);
            overloads.clear();
            for (long t = random.nextLong(8 * SECOND); t < 300 * SECOND; t += 8 * SECOND) {
                if (random.nextInt(25) == 0) {
                    overloads.add(new Span(t, t + 8 * SECOND));
                }
            }
            planted.add(outage);
            if (judge(stage, trial(stage, 50 * SECOND, outage), cause).valid()) {
                kept.add(outage);
            }
        }

        double keptOfAll = (double) kept.size() / planted.size();
        double keptOfLong = (double) kept.stream().filter(outage -> outage > LONG).count()
                / planted.stream().filter(outage -> outage > LONG).count();
        assertThat(keptOfAll).isBetween(0.7, 0.95);
        assertThat(keptOfLong).isCloseTo(keptOfAll, within(0.03));
        assertThat(p95(kept)).isCloseTo(p95(planted), withinPercentage(5));
    }

    @ParameterizedTest
    @CsvSource({"4, NONE", "120, CROWDED"})
    void aToleranceSearchSurvivesABriefOverload(long seconds, TrialCause expected) {
        overloads.add(new Span(10 * SECOND, (10 + seconds) * SECOND));

        assertThat(judge(Stage.TOLERANCE, trial(Stage.TOLERANCE, 0, 180 * SECOND), TrialCause.CROWDED))
                .isEqualTo(expected);
    }

    /** Each range is a skipped probe, in milliseconds. The fault lasts 100 s. */
    @ParameterizedTest
    @CsvSource({"FAILOVER, true, 95372-95603 95788-96248 96372-96843, CROWDED",
            "SCHEDULE, true, 45372-45603 45788-46248 46372-46843, CROWDED",
            "FAILOVER, true, 45372-45603 45788-46248 46372-46843, NONE",
            "FAILOVER, false, 95372-95603 95788-96248 96372-96843, NONE",
            "FAILOVER, true, 95376-95519 95293-95519 95626-95814 95710-95815, NONE",
            "SCHEDULE, true, 10000-10400 30000-30400 50000-50400, NONE"})
    void delayedProbesRevealABriefOverload(Stage stage, boolean otherClusters, String skipped, TrialCause expected) {
        shared = otherClusters;
        for (String range : skipped.split(" ")) {
            String[] millis = range.split("-");
            delays.add(probe(Probe.Result.SKIPPED, Long.parseLong(millis[0]), Long.parseLong(millis[1])));
        }
        delays.add(probe(Probe.Result.FAILED, 94_000, 99_000));

        assertThat(judge(stage, trial(stage, 0, 100 * SECOND), TrialCause.CROWDED)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"95400, NONE", "96000, HOST_BUSY"})
    void withARemoteEngineDelayedProbesAlsoCountForALoneCluster(long delayedUntil, TrialCause expected) {
        shared = false;
        remote = true;
        delays.add(probe(Probe.Result.SKIPPED, 95_000, delayedUntil));

        assertThat(judge(Stage.FAILOVER, trial(Stage.FAILOVER, 0, 100 * SECOND), TrialCause.NONE)).isEqualTo(expected);
    }

    private static Probe probe(Probe.Result result, long dueMillis, long endMillis) {
        return new Probe(dueMillis * 1_000_000, "c1", "t1", "eu", Probe.Kind.WRITE, "key", false, result,
                endMillis * 1_000_000, 0);
    }

    private static long p95(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() * 95 / 100);
    }

    @ParameterizedTest
    @CsvSource({"85, 95, CROWDED", "0, 60, CROWDED", "100, 103, CROWDED", "10, 20, NONE"})
    void anOverloadDiscardsAnOutageThatItMayHaveProlonged(long from, long to, TrialCause expected) {
        overloads.add(new Span(from * SECOND, to * SECOND));

        assertThat(judge(Stage.FAILOVER, trial(Stage.FAILOVER, 0, 100 * SECOND), TrialCause.CROWDED))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"170, 300, NONE", "170, 165, CROWDED", "170, 595, CROWDED", "100, 300, CROWDED"})
    void aLongRecoveryDoesNotPutAnOutageThatReachedItsLimitAtRisk(long heal, long overload, TrialCause expected) {
        overloads.add(new Span(overload * SECOND, (overload + 3) * SECOND));
        long to = heal * SECOND;
        TrialResult trial = new TrialResult(0, new Phases(0, 0, 0, to, to, to, 600 * SECOND), Outcome.OK, true, "", 0,
                List.of(), List.of(), List.of(), List.of());

        assertThat(judge(Stage.FAILOVER, trial, TrialCause.CROWDED)).isEqualTo(expected);
    }
}
