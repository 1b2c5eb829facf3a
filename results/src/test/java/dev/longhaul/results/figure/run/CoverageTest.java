package dev.longhaul.results.figure.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.statistics.Draw;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.MedianDifference;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates trials that share clusters, and counts how often intervals contain the truth. Prints what it measures. */
class CoverageTest {
    private static final long MEDIAN = 2_000_000_000L;
    /** The 80th percentile of the simulated times. */
    private static final double SLOW = MEDIAN * Math.exp(0.3 * 0.8416);
    private static final List<Integer> SIZES = List.of(6, 9, 12, 20, 30, 60);
    /** The percentage of runs that may lack an interval, given at least 12 trials on 4 clusters. */
    private static final double RARELY = 5;

    /** Lognormal times: the shares of variance from the cluster and the leader region, and the AR(1) factor. */
    private enum Model {
        INDEPENDENT(0, 0, 0),
        CLUSTER(0.3, 0, 0),
        SERIAL(0, 0, 0.5),
        BOTH(0.3, 0, 0.5),
        BOTH_AND_REGIONS(0.2, 0.3, 0.5);

        private final double cluster;
        private final double region;
        private final double serial;

        Model(double cluster, double region, double serial) {
            this.cluster = cluster;
            this.region = region;
            this.serial = serial;
        }

        List<Draw> draw(Random random, int n, int clusters) {
            List<Draw> draws = new ArrayList<>();
            double shared = 0;
            double own = 0;
            for (int i = 0; i < n; i++) {
                boolean fresh = i == 0 || i * clusters / n != (i - 1) * clusters / n;
                double keep = fresh ? 0 : serial;
                shared = fresh ? random.nextGaussian() : shared;
                own = keep * own + Math.sqrt(1 - keep * keep) * random.nextGaussian();
                double normal = Math.sqrt(cluster) * shared + Math.sqrt(1.5 * region) * (i % 3 - 1)
                        + Math.sqrt(1 - cluster - region) * own;
                draws.add(new Draw("c" + i * clusters / n, i, (long) (MEDIAN * Math.exp(0.3 * normal)), false));
            }
            return draws;
        }
    }

    /** The interval for independent trials, the adjusted one, and what both should contain. */
    private record Outcome(Interval plain, Interval adjusted, double truth) {}

    private static Sample plain(List<Draw> draws) {
        return Sample.of(draws.stream().mapToLong(Draw::value));
    }

    /**
     * Returns the coverage of the adjusted interval. Having no interval is no miss, so the share of such runs has a
     * limit of its own, in percent.
     */
    private static double coverage(String name, int runs, double maxMissing, Function<Random, Outcome> experiment) {
        Random random = new Random(1);
        List<Outcome> all = IntStream.range(0, runs).mapToObj(run -> experiment.apply(random)).toList();
        double adjusted = 100.0 * all.stream().filter(one -> one.adjusted.contains(one.truth)).count() / runs;
        double missing = 100.0 * all.stream().filter(one -> !one.adjusted.bounded()).count() / runs;
        System.out.printf(Locale.ROOT, "%s: plain %.1f%%, adjusted %.1f%%, no interval %.0f%%%n", name,
                100.0 * all.stream().filter(one -> one.plain.contains(one.truth)).count() / runs, adjusted,
                missing);
        assertTrue(missing <= maxMissing, name + ": no interval in " + missing + "% of the runs");
        return adjusted;
    }

    private static double ofMedian(Model model, int n, int clusters) {
        double maxMissing = clusters < 4 ? 60 : n < 12 ? 40 : RARELY;
        return coverage("median " + model + " n=" + n + " clusters=" + clusters, 1000, maxMissing, random -> {
            List<Draw> draws = model.draw(random, n, clusters);
            Interval plain = plain(draws).median().orElseThrow().interval();
            Interval adjusted = Sample.of(draws).median().orElseThrow().interval();
            assertTrue(adjusted.low() <= plain.low() && adjusted.high() >= plain.high());
            return new Outcome(plain, adjusted, MEDIAN);
        });
    }

    @Test
    @Tag("long")
    void theMedianOfSeveralClustersIsCovered() {
        for (Model model : Model.values()) {
            for (int n : SIZES) {
                // The allowance below 95% is two standard errors of the simulation.
                assertTrue(ofMedian(model, n, 4) >= 93.6 && ofMedian(model, n, 6) >= 93.6, model + " " + n);
            }
        }
    }

    @Test
    @Tag("long")
    void oneOrTwoClustersNeedMoreTrials() {
        for (int n : SIZES) {
            assertTrue(ofMedian(Model.INDEPENDENT, n, 1) >= 95, "n = " + n);
            assertTrue(ofMedian(Model.SERIAL, n, 1) >= (n < 30 ? 87 : 93.6), "n = " + n);
            assertTrue(ofMedian(Model.BOTH, n, 2) >= (n < 12 ? 87 : 93.6), "n = " + n);
        }
        assertTrue(ofMedian(Model.CLUSTER, 20, 1) < 80, "one cluster cannot show how clusters differ");
    }

    @Test
    @Tag("long")
    void differencesRatiosAndSharesAreCovered() {
        assertPairsAndSharesCovered(Model.BOTH, 12);
    }

    @Test
    @Tag("extended")
    void theyAreCoveredForOtherModelsAndSizes() {
        assertPairsAndSharesCovered(Model.BOTH, 20);
        assertPairsAndSharesCovered(Model.INDEPENDENT, 12);
        assertPairsAndSharesCovered(Model.INDEPENDENT, 20);
    }

    private static void assertPairsAndSharesCovered(Model model, int n) {
        String name = " " + model + " n=" + n + " clusters=4";
        assertTrue(ofPair("difference" + name, model, n, 0,
                (a, b) -> new MedianDifference(a, b).interval().orElse(Interval.UNKNOWN)) >= 93);
        assertTrue(ofPair("ratio of medians" + name, model, n, 1, (a, b) -> Difference
                .medians(Difference.Figure.TIME_TO_LEADER, "", a, b, 1).orElseThrow().ratio()) >= 93);
        assertTrue(ofPair("ratio of means" + name, model, n, 1,
                (a, b) -> Difference.means("", a, b, 1).orElseThrow().ratio()) >= 93);
        assertTrue(coverage("share" + name, 1000, RARELY, random -> {
            List<Draw> slow = model.draw(random, n, 4).stream()
                    .map(one -> new Draw(one.cluster(), one.start(), one.value() > SLOW ? 1 : 0, false)).toList();
            return new Outcome(Proportion.of(plain(slow)).interval(), Proportion.of(Sample.of(slow)).interval(), 0.2);
        }) >= 93.6);
    }

    private static double ofPair(String name, Model model, int n, double truth,
            BiFunction<Sample, Sample, Interval> interval) {
        return coverage(name, 400, RARELY, random -> {
            List<Draw> a = model.draw(random, n, 4);
            List<Draw> b = model.draw(random, n, 4);
            return new Outcome(interval.apply(plain(a), plain(b)), interval.apply(Sample.of(a), Sample.of(b)), truth);
        });
    }

    @Test
    void missesThatGatherOnFewClustersWeakenTheBoundOnTheMissRate() {
        Random random = new Random(1);
        double limit = MEDIAN * Math.exp(0.3 * 1.6449);
        long clean = IntStream.range(0, 4000)
                .filter(run -> Model.CLUSTER.draw(random, 59, 12).stream().allMatch(one -> one.value() <= limit))
                .count();
        assertEquals(0.07, clean / 4000.0, 0.01, "share of runs without a miss, at a true miss rate of 5%");
    }

    @Test
    void trialsOnClustersOfTheirOwnKeepTheirInterval() {
        List<Draw> draws = Model.BOTH.draw(new Random(1), 20, 20);
        assertTrue(Sample.of(draws).median().orElseThrow().interval().bounded());
        assertEquals(plain(draws).median(), Sample.of(draws).median());
    }

    @Test
    void aSteadyDriftOnOneClusterHasNoInterval() {
        List<Draw> drift = IntStream.range(0, 12).mapToObj(i -> new Draw("c1", i, MEDIAN + i, false)).toList();
        assertTrue(plain(drift).median().orElseThrow().interval().bounded());
        assertFalse(Sample.of(drift).median().orElseThrow().interval().bounded());
    }
}
