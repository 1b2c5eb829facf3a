package dev.longhaul.results.figure.statistics;

import dev.longhaul.results.record.MergedParts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * How much less the trials of a sample tell because they shared clusters. It is estimated from ranks, so that one
 * outlier cannot decide it.
 *
 * @param designEffect the factor by which the variance exceeds that of independent trials, including an allowance for
 *            the uncertainty of that factor; at least 1
 * @param tooStrong whether the trials are worth too few independent ones for any 95% interval
 */
public record Dependence(double designEffect, boolean tooStrong) {
    static final Dependence NONE = new Dependence(1, false);
    /** Below this estimated number of independent trials, even the whole range misses the median too often. */
    private static final int LEAST_EFFECTIVE = 4;

    /** In a merged run, the trials of one host form a larger group, and the stronger dependence applies. */
    static Dependence of(List<Draw> draws) {
        Dependence clusters = of(draws, Draw::cluster);
        Function<Draw, String> host = draw -> MergedParts.host(draw.cluster());
        if (draws.stream().map(host).distinct().count() < 2) {
            return clusters;
        }
        Dependence hosts = of(draws, host);
        return new Dependence(Math.max(clusters.designEffect, hosts.designEffect),
                clusters.tooStrong || hosts.tooStrong);
    }

    private static Dependence of(List<Draw> draws, Function<Draw, String> group) {
        List<List<Double>> clusters = centeredRanks(draws, group);
        int n = draws.size();
        int count = clusters.size();
        if (count == n) {
            return NONE;
        }
        // At worst, all trials of a cluster repeat one value.
        double worst = clusters.stream().mapToDouble(ranks -> Math.pow(ranks.size(), 2)).sum() / n;
        // Few clusters estimate their own variance badly (Korn and Graubard 1998).
        double allowance = count == 1 ? 1 : Math.pow(Statistics.student(count - 1) / Statistics.student(n - 1), 2);
        double squares = clusters.stream().flatMap(List::stream).mapToDouble(rank -> rank * rank).sum();
        if (squares == 0) {
            return new Dependence(Math.min(worst, allowance), false);
        }
        double serial = serial(clusters, n, squares);
        double totals = clusters.stream().mapToDouble(ranks -> ranks.stream().mapToDouble(rank -> rank).sum())
                .map(total -> total * total).sum();
        double between = count == 1 ? 0 : totals / squares * count / (count - 1) * (n - 1) / n;
        return new Dependence(Math.min(worst, Math.max(serial, between * allowance)),
                n / Math.min(worst, Math.max(serial, between)) < LEAST_EFFECTIVE);
    }

    /** Returns the design effect of a first-order autoregression within each cluster. */
    private static double serial(List<List<Double>> clusters, int n, double squares) {
        double products = 0;
        for (List<Double> ranks : clusters) {
            for (int i = 1; i < ranks.size(); i++) {
                products += ranks.get(i - 1) * ranks.get(i);
            }
        }
        // Centering biases the estimate by -1/n.
        double correlation = Math.max(0, Math.min(1, products / (n - clusters.size()) / (squares / n) + 1.0 / n));
        double effect = 1;
        for (List<Double> ranks : clusters) {
            for (int lag = 1; lag < ranks.size(); lag++) {
                effect += 2.0 * (ranks.size() - lag) * Math.pow(correlation, lag) / n;
            }
        }
        return effect;
    }

    /** Returns the ranks of each cluster's values in time order. Ties share a rank, and the mean rank is 0. */
    private static List<List<Double>> centeredRanks(List<Draw> draws, Function<Draw, String> group) {
        long[] sorted = draws.stream().mapToLong(Draw::value).sorted().toArray();
        Map<Long, Double> ranks = new TreeMap<>();
        for (int first = 0, last = 0; first < sorted.length; first = ++last) {
            while (last + 1 < sorted.length && sorted[last + 1] == sorted[first]) {
                last++;
            }
            ranks.put(sorted[first], (first + last - (sorted.length - 1)) / 2.0);
        }
        Map<String, List<Double>> clusters = new TreeMap<>();
        draws.stream().sorted(Comparator.comparingLong(Draw::start)).forEach(
                draw -> clusters.computeIfAbsent(group.apply(draw), any -> new ArrayList<>())
                        .add(ranks.get(draw.value())));
        return List.copyOf(clusters.values());
    }

    /** Moves the ranks that bound the median of {@code n} independent values outward; 0 and n + 1 are no bound. */
    int[] widen(int[] ranks, int n) {
        if (tooStrong || ranks[0] < 1) {
            return new int[]{0, n + 1};
        }
        double middle = (n + 1) / 2.0;
        int low = (int) Math.max(1, Math.round(middle - (middle - ranks[0]) * Math.sqrt(designEffect)));
        return new int[]{low, n + 1 - low};
    }
}
