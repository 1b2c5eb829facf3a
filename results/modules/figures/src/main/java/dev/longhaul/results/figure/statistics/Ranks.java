package dev.longhaul.results.figure.statistics;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Two samples of times compared by their ranks: what interval the ratio of two distributions of one shape has, however few values one of them has
 * (Hodges &amp; Lehmann 1963, by the exact distribution of Mann and Whitney's U).
 */
public final class Ranks {
    private static final double TAIL = 0.025;

    private Ranks() {
    }

    /**
     * At least 95 % two-sided; unknown where even the farthest ranks say less.
     *
     * @param few at most some ten values, without censored ones, as {@code many}'s count as its largest
     * @return of many / few
     */
    public static Interval ratio(Sample many, Sample few) {
        long[] above = LongStream.concat(many.observed(), many.censored()).sorted().toArray();
        long[] below = few.observed().toArray();
        if (below.length == 0 || below[0] <= 0) {
            return Interval.UNKNOWN;
        }
        double[] ratios = new double[above.length * below.length];
        for (int i = 0; i < ratios.length; i++) {
            ratios[i] = (double) above[i / below.length] / below[i % below.length];
        }
        Arrays.sort(ratios);
        int left = left(above.length, below.length);
        return left == 0 ? Interval.UNKNOWN : new Interval(ratios[left - 1], ratios[ratios.length - left]);
    }

    /** How many of the lowest, and of the highest, ratios lie outside: the largest c with P(U < c) at most the tail. */
    private static int left(int n, int m) {
        double[] ways = ways(n, m);
        double all = Arrays.stream(ways).sum();
        double below = 0;
        int count = 0;
        while (count < ways.length && below + ways[count] <= TAIL * all) {
            below += ways[count++];
        }
        return count;
    }

    /** In how many orders of n and m values U is 0, 1, ... nm: the coefficients of the Gaussian binomial. */
    static double[] ways(int n, int m) {
        double[] ways = new double[n * m + 1];
        ways[0] = 1;
        for (int i = 1; i <= m; i++) {
            for (int u = ways.length - 1; u >= n + i; u--) {
                ways[u] -= ways[u - n - i];
            }
            for (int u = i; u < ways.length; u++) {
                ways[u] += ways[u - i];
            }
        }
        return ways;
    }
}
