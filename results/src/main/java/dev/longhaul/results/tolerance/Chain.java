package dev.longhaul.results.tolerance;

import java.util.Arrays;

/** A Markov chain of the leader's site: for each site, how often the leader moves to each other one, and its costs. */
final class Chain {
    private static final int PARTS = Part.values().length;

    /** Each row has the parts, and then the moves. */
    private final double[][] rows;

    /** What a leader incurs. */
    enum Part {
        ELECTIONS,
        /** The squares of the elections of each episode, which give the variance of a count. */
        SQUARES,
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
        double total = 0;
        for (int site = 0; site < rows.length; site++) {
            total += shares[site];
            for (Part part : parts) {
                sum += shares[site] * get(site, part);
            }
        }
        return sum / total;
    }

    /** The Grassmann-Taksar-Heyman algorithm never subtracts, so rates of very different sizes stay accurate. */
    private double[] stationary() {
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
        for (int site = 1; site < rows.length; site++) {
            for (int from = 0; from < site; from++) {
                shares[site] += shares[from] * rates[from][site];
            }
        }
        return shares;
    }
}
