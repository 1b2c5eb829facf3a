package dev.longhaul.results.figure.tolerance;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.commons.statistics.distribution.PoissonDistribution;

/** A Markov chain of the leader's site: for each site, how often the leader moves to each other one, and its costs. */
final class Chain {
    private static final int PARTS = Part.values().length;
    /** After this many moves, the first site no longer matters. */
    private static final int MAX_MOVES = 100;

    /** Each row has the parts, and then the moves. */
    private final double[][] rows;

    /** What a leader incurs. */
    enum Part {
        ELECTIONS,
        /** The squares of the elections of each episode, which give the variance of a count. */
        SQUARES,
        /** The episodes that leave the leader at another site. Each has at least one election. */
        EVICTIONS,
        FALSE_ALARMS,
        TOLERATED
    }

    Chain(int sites) {
        rows = new double[sites][PARTS + sites];
    }

    double get(int site, Part part) {
        return rows[site][part.ordinal()];
    }

    void add(int site, Part part, double amount) {
        rows[site][part.ordinal()] += amount;
    }

    void addMove(int from, int to, double rate) {
        rows[from][PARTS + to] += rate;
    }

    Chain add(Chain other, double weight) {
        return add(other, weight, 0);
    }

    Chain addMoves(Chain other, double weight) {
        return add(other, weight, PARTS);
    }

    /** Returns a copy in which each site's row has a factor. */
    Chain times(double[] factors) {
        Chain product = new Chain(rows.length);
        for (int site = 0; site < rows.length; site++) {
            for (int at = 0; at < rows[site].length; at++) {
                product.rows[site][at] = factors[site] * rows[site][at];
            }
        }
        return product;
    }

    private Chain add(Chain other, double weight, int firstColumn) {
        for (int site = 0; site < rows.length; site++) {
            for (int at = firstColumn; at < rows[site].length; at++) {
                rows[site][at] += weight * other.rows[site][at];
            }
        }
        return this;
    }

    /** Returns the long-run sum of some parts. Every site must be reachable. */
    double mean(Part... parts) {
        double[] shares = stationary();
        double sum = 0;
        for (int site = 0; site < rows.length; site++) {
            for (Part part : parts) {
                sum += shares[site] * get(site, part);
            }
        }
        return sum;
    }

    /** Returns the chance of each site to have the leader after the single episode that this chain describes. */
    double[] move(double[] before) {
        double[] after = new double[rows.length];
        for (int from = 0; from < rows.length; from++) {
            for (int to = 0; to < rows.length; to++) {
                after[to] += before[from] * rows[from][PARTS + to];
            }
        }
        return after;
    }

    /**
     * Returns the same after a time at this chain's rates. That time is taken as exponential, so the result is the
     * long-run state of a chain that restarts once in it.
     */
    double[] drift(double[] before, double time) {
        Chain restarting = new Chain(rows.length).addMoves(this, time);
        for (int from = 0; from < rows.length; from++) {
            for (int to = 0; to < rows.length; to++) {
                restarting.addMove(from, to, before[to]);
            }
        }
        return restarting.stationary();
    }

    /** Draws the elections of a period, by following one leader from its first site. */
    double elections(int first, double period, SplittableRandom random) {
        double count = 0;
        double left = period;
        int site = first;
        for (int made = 0; made < MAX_MOVES && left > 0; made++) {
            double[] moves = Arrays.copyOfRange(rows[site], PARTS, PARTS + rows.length);
            moves[site] = 0;
            Arrays.parallelPrefix(moves, Double::sum);
            double leaves = moves[moves.length - 1];
            double evictions = get(site, Part.EVICTIONS);
            double stay = Math.min(left, random.nextExponential() / leaves);
            count += bursts(stay * (get(site, Part.ELECTIONS) - evictions),
                    stay * (get(site, Part.SQUARES) - evictions), random);
            left -= stay;
            if (left > 0) {
                count += random.nextDouble(leaves) < evictions ? 1 : 0;
                double choice = random.nextDouble(leaves);
                site = (int) Arrays.stream(moves).filter(sum -> sum <= choice).count();
            }
        }
        return Math.rint(count + bursts(left * mean(Part.ELECTIONS), left * mean(Part.SQUARES), random));
    }

    /** Draws a count with this mean and variance, as a Poisson number of equal bursts. */
    private static double bursts(double mean, double variance, SplittableRandom random) {
        double burst = Math.max(1, variance / mean);
        return mean > 0 ? burst * PoissonDistribution.of(mean / burst).createSampler(random::nextLong).sample() : 0;
    }

    /**
     * Returns each site's long-run share of the time. The Grassmann-Taksar-Heyman algorithm never subtracts, so rates
     * of very different sizes stay accurate.
     */
    double[] stationary() {
        double[][] rates = new double[rows.length][];
        Arrays.setAll(rates, site -> Arrays.copyOfRange(rows[site], PARTS, PARTS + rows.length));
        for (int last = rows.length - 1; last > 0; last--) {
            double leaves = Arrays.stream(rates[last], 0, last).sum();
            for (int from = 0; from < last; from++) {
                rates[from][last] /= leaves;
                for (int to = 0; to < last; to++) {
                    rates[from][to] += rates[from][last] * rates[last][to];
                }
            }
        }
        double[] shares = new double[rows.length];
        shares[0] = 1;
        double total = 1;
        for (int site = 1; site < rows.length; site++) {
            for (int from = 0; from < site; from++) {
                shares[site] += shares[from] * rates[from][site];
            }
            total += shares[site];
        }
        for (int site = 0; site < rows.length; site++) {
            shares[site] /= total;
        }
        return shares;
    }
}
