package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Splits the variation in one pair's pings into jitter and latency spikes. See docs/explanation/methodology.md. */
final class Variation {
    /** Fewer replies than this give neither jitter nor spikes. */
    static final int LEAST_PINGS = 30;
    /** A spike raises the RTT by at least this share. */
    private static final double SPIKE_SHARE = 0.1;
    /** Windows prints whole milliseconds, so a step of 1 ms may be rounding. */
    private static final double SPIKE_MILLIS = 2;
    /** The median absolute difference between two RTTs of the link model, in units of jitter share times RTT. */
    private static final double MEDIAN_STEP = 0.4027;
    /** The usual RTT is taken over so many pings, so that it follows drift. */
    private static final int BLOCK = 600;
    /** A pause of more than so many intervals separates two runs. */
    private static final int PAUSE = 10;

    private final List<Sample> pings;
    private final double[] summaries;
    private final double interval;
    private final List<Double> factors = new ArrayList<>();
    private double seconds;
    private double slowSeconds;
    private double squaredSteps;
    private int steps;

    Variation(Samples samples) {
        pings = samples.all().stream().filter(sample -> sample.single() && sample.answered()).toList();
        summaries = samples.all().stream().mapToDouble(Sample::jitter).filter(Double::isFinite).toArray();
        interval = median(IntStream.range(1, pings.size()).mapToDouble(this::gap).filter(gap -> gap >= 0));
        if (pings.size() >= LEAST_PINGS) {
            scan();
        }
    }

    private void scan() {
        double overall = median(pings.stream().mapToDouble(Sample::millis));
        double noise = median(IntStream.range(1, pings.size()).mapToDouble(i -> Math.abs(step(i)))) / MEDIAN_STEP;
        double threshold = Math.max(Math.max(SPIKE_SHARE * overall, SPIKE_MILLIS), 1.5 * noise);
        double usual = overall;
        boolean wasSlow = false;
        boolean counted = false;
        for (int i = 0; i < pings.size(); i++) {
            if (i % BLOCK == 0) {
                int end = Math.min(pings.size(), i + BLOCK);
                double local = median(
                        pings.subList(Math.max(0, end - BLOCK), end).stream().mapToDouble(Sample::millis));
                usual = local > overall + threshold ? overall : local;
            }
            double excess = pings.get(i).millis() - usual;
            // The lower threshold at the end keeps jitter from splitting one spike into many.
            boolean slow = excess > (wasSlow ? threshold / 2 : threshold);
            boolean continuous = i > 0 && gap(i) > 0 && gap(i) <= PAUSE * interval;
            if (continuous) {
                seconds += gap(i);
                slowSeconds += slow ? gap(i) : 0;
            }
            // A spike counts only if the log shows its start: the first ping of a run often waits for ARP.
            counted &= slow && continuous;
            if (slow && !wasSlow && continuous) {
                factors.add(1.0);
                counted = true;
            }
            if (counted) {
                // The model slows one direction, which is half of the RTT.
                factors.set(factors.size() - 1, Math.max(factors.get(factors.size() - 1), 1 + 2 * excess / usual));
            }
            if (i > 0 && !slow && !wasSlow) {
                squaredSteps += Math.pow(step(i) / usual, 2);
                steps++;
            }
            wasSlow = slow;
        }
    }

    private double gap(int i) {
        return pings.get(i).seconds() - pings.get(i - 1).seconds();
    }

    private double step(int i) {
        return pings.get(i).millis() - pings.get(i - 1).millis();
    }

    /** The jitter share whose RTTs differ from ping to ping as much as these do outside spikes. */
    OptionalDouble jitter() {
        double share = steps > 0 ? Math.sqrt(3 * squaredSteps / steps) : median(Arrays.stream(summaries));
        return Double.isFinite(share) ? OptionalDouble.of(Math.min(1, share)) : OptionalDouble.empty();
    }

    /** The number of single replies. */
    int pings() {
        return pings.size();
    }

    /** The usual number of seconds between two pings; NaN without times. */
    double interval() {
        return interval;
    }

    /** How long the link was watched for spikes. */
    double seconds() {
        return seconds;
    }

    double slowSeconds() {
        return slowSeconds;
    }

    /** For each spike, the factor on the one-way delay at its peak. */
    List<Double> factors() {
        return factors;
    }

    /** NaN if there are no values. */
    static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
