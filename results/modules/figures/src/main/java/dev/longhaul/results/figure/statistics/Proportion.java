package dev.longhaul.results.figure.statistics;

/**
 * {@code hits} of {@code n}.
 *
 * @param share hits / n, 0 to 1; 0 when n is 0
 * @param interval exact (Clopper-Pearson) two-sided 95 %
 */
public record Proportion(long hits, long n, double share, Interval interval) {
    public static Proportion of(long hits, long n) {
        return new Proportion(hits, n, n == 0 ? 0 : (double) hits / n, Statistics.clopperPearson(hits, n));
    }

    /** Returns the share of ones in a sample of zeros and ones, with an interval that allows for shared clusters. */
    public static Proportion of(Sample hits) {
        Proportion plain = of(hits.sum(), hits.n());
        return new Proportion(plain.hits, plain.n, plain.share,
                Statistics.clopperPearson(plain.hits, plain.n, hits.dependence().designEffect()));
    }

    /** How large a share can be of which none was seen in {@code n}: its exact one-sided bound at 95 %, 1 - 0.05^(1/n). */
    public static double unseen(long n) {
        return n == 0 ? 1 : 1 - Math.pow(Statistics.ONE_SIDED, 1.0 / n);
    }
}
