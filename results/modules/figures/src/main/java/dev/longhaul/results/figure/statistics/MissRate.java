package dev.longhaul.results.figure.statistics;

import java.util.function.IntPredicate;
import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * What trials prove about the rate at which an objective is missed. The tests are mixture likelihood ratios, which are
 * test martingales: by Ville's inequality they keep their error rate however often they are looked at.
 */
public final class MissRate {
    /** The miss rate that an objective tolerates. */
    public static final double TOLERATED = 0.05;
    /**
     * The mixture's weight on "never misses"; the rest is uniform below the tested rate. With this weight, 59 trials
     * without a miss suffice, as they do for a single look.
     */
    private static final double NEVER = 0.96;
    private static final int BISECTIONS = 40;

    private MissRate() {
    }

    /** Returns the 95% upper bound of the miss rate. */
    public static double upperBound(int misses, int trials) {
        double low = 0;
        double high = 1;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            if (below(middle, misses, trials)) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return high;
    }

    /** Returns whether the miss rate is below the tolerated one, at 95% confidence. */
    public static boolean tolerable(int misses, int trials) {
        return below(TOLERATED, misses, trials);
    }

    /** Returns whether the miss rate is above the tolerated one, at 95% confidence over {@code claims} tests. */
    public static boolean excessive(int misses, int trials, int claims) {
        BetaDistribution posterior = posterior(misses, trials);
        return misses > TOLERATED * trials && posterior.survivalProbability(TOLERATED) / (1 - TOLERATED)
                / posterior.density(TOLERATED) >= claims / Statistics.ONE_SIDED;
    }

    /** Returns how many further trials without a miss make the miss rate {@link #tolerable}. */
    public static int trialsNeeded(int misses, int trials) {
        IntPredicate enough = more -> tolerable(misses, trials + more);
        int high = 1;
        while (!enough.test(high)) {
            high *= 2;
        }
        int low = 0;
        while (low < high) {
            int middle = (low + high) / 2;
            if (enough.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return high;
    }

    /** The likelihood is a Beta density up to a constant, so its mean over a range has a closed form. */
    private static boolean below(double rate, int misses, int trials) {
        if (misses >= rate * trials) {
            return false;
        }
        BetaDistribution posterior = posterior(misses, trials);
        double spread = posterior.cumulativeProbability(rate) / rate / posterior.density(rate);
        double never = misses == 0 ? Math.pow(1 - rate, -trials) : 0;
        return NEVER * never + (1 - NEVER) * spread >= 1 / Statistics.ONE_SIDED;
    }

    private static BetaDistribution posterior(int misses, int trials) {
        return BetaDistribution.of(misses + 1.0, trials - misses + 1.0);
    }
}
