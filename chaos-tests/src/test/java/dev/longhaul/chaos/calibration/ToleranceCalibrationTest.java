package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;

import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.ToleranceTrial;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.page.section.ToleranceText;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tolerance searches against a store whose thresholds are planted, in virtual time. {@code ThresholdSearchTest} has
 * more seeds.
 */
class ToleranceCalibrationTest {
    private static final int SEEDS = Integer.getInteger("calibration.searches", 2);
    private static final long SECOND = Plant.SECOND;
    private static final long FAILOVER = 6 * SECOND;

    private static Tolerance search(VirtualCase.Style style, DisturbanceKind kind, PlantedThreshold planted,
            long seed) {
        VirtualCase spec = new VirtualCase(seed, new Plant(Behavior.DOWN, Plant.Symptom.REFUSAL, 0, 0, 0), style,
                "three-az", TrialKind.TOLERANCE, false, Workload.Kind.MIXED, 0.5);
        List<Injection> seen = new ArrayList<>();
        try (VirtualCluster cluster = new VirtualCluster(spec, line -> {}, line -> {})) {
            cluster.plant(planted);
            TrialResult result = new ToleranceTrial(spec.trials(Map.of("probe.rate", "5")), "t1", kind,
                    ToleranceTrial.MAX_INJECTIONS, 180 * SECOND, line -> seen.add((Injection) line))
                    .run(cluster, new Streams(seed));
            assertThat(result.outcome()).as(result.reason()).isEqualTo(TrialRecord.Outcome.OK);
        }
        return new Tolerance(kind, seen, false);
    }

    /** @param spread the ratio of the ends of the planted range */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"LEADER, SILENCE, 1", "LEADER, SILENCE, 1.3", "NEAREST, PAUSE, 2", "LEADER, DISK_STALL, 1.1",
            "LEADER, FOLLOWER_SILENCE, 1.1", "LEADER, LOSS, 1.5", "ENDPOINTS, SILENCE, 1.1"})
    void theIntervalContainsThePlantedThreshold(VirtualCase.Style style, DisturbanceKind kind, double spread) {
        int hits = 0;
        double[] widths = new double[SEEDS];
        for (int seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            long from = (long) (Math.pow(10, random.nextDouble()) * (kind == DisturbanceKind.LOSS ? 30_000 : 1.5e8));
            PlantedThreshold planted = new PlantedThreshold(from, (long) (spread * from), FAILOVER,
                    kind == DisturbanceKind.FOLLOWER_SILENCE, random);
            Tolerance found = search(style, kind, planted, seed);
            hits += found.low() <= planted.median() && planted.median() <= found.high() ? 1 : 0;
            widths[seed] = (double) found.high() / found.low();
            assertThat(found.inferred()).isEqualTo(style == VirtualCase.Style.ENDPOINTS);
        }
        Arrays.sort(widths);
        System.out.printf("%s %s, spread %s: %d of %d intervals contain it, median ratio of the ends %.2f%n", style,
                kind, spread, hits, SEEDS, widths[SEEDS / 2]);

        assertThat(hits).isGreaterThanOrEqualTo((int) Math.ceil(0.9 * SEEDS));
        assertThat(widths[SEEDS / 2]).isLessThan(2 * spread);
    }

    @Test
    void theDowntimeIsTheSilenceOrElseTheFailover() {
        long threshold = 1500 * Plant.MILLISECOND;
        Tolerance found = search(VirtualCase.Style.LEADER, DisturbanceKind.SILENCE,
                new PlantedThreshold(threshold, threshold, FAILOVER, false, new SplittableRandom(1)), 1);

        assertThat(found.injections()).hasSizeGreaterThan(10).allSatisfy(one -> {
            assertThat(one.election()).isEqualTo(one.size() >= threshold);
            assertThat(one.downtime()).isCloseTo(one.election() ? threshold + FAILOVER : one.size(),
                    within(250 * Plant.MILLISECOND));
        });
    }

    @Test
    void aStoreThatNeverElectsHasOnlyALowerBound() {
        Tolerance found = search(VirtualCase.Style.LEADER, DisturbanceKind.DISK_STALL,
                new PlantedThreshold(100 * SECOND, 100 * SECOND, FAILOVER, false, new SplittableRandom(1)), 1);

        assertThat(found.injections()).hasSize(2);
        assertThat(ToleranceText.interval(found)).isEqualTo("over 4 s");
    }

    @Test
    void aStoreThatAlwaysElectsHasOnlyAnUpperBound() {
        Tolerance found = search(VirtualCase.Style.LEADER, DisturbanceKind.SILENCE,
                new PlantedThreshold(1, 1, SECOND, false, new SplittableRandom(1)), 1);

        assertThat(ToleranceText.interval(found)).isEqualTo("under 10 ms");
    }

    /** If they did, the next trial would overlook a partial outage, and heal its fault too soon. */
    @Test
    void theFailuresOfASearchDoNotCountAsBackgroundErrors() {
        long outage = 30 * SECOND;
        VirtualCase spec = new VirtualCase(1, new Plant(Behavior.SOME_KEYS_DOWN, Plant.Symptom.REFUSAL, outage, 0, 0),
                VirtualCase.Style.LEADER, "three-az", TrialKind.KILL, false, Workload.Kind.MIXED, 0.5);
        Trials trials = spec.trials(Map.of("probe.rate", "5", "watch", "1s"));
        try (VirtualCluster cluster = new VirtualCluster(spec, line -> {}, line -> {})) {
            cluster.plant(new PlantedThreshold(SECOND / 4, SECOND / 2, SECOND / 10, false, new SplittableRandom(1)));
            cluster.trial("t1");
            new ToleranceTrial(trials, "t1", DisturbanceKind.SILENCE, ToleranceTrial.MAX_INJECTIONS, 180 * SECOND,
                    line -> {}).run(cluster, new Streams(1));
            cluster.removeThreshold();
            cluster.trial("t2");

            assertThat(trials.fault(TrialKind.KILL, "t2", 0).run(cluster, new Streams(1)).faults(cluster, "t2"))
                    .singleElement().extracting(fault -> fault.healBegun() - fault.inEffect(), LONG)
                    .isGreaterThan(outage);
        }
    }
}
