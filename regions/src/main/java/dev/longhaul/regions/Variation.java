package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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

    private final int pings;
    private final double[] summaries;
    private final double interval;
    private final List<Double> factors = new ArrayList<>();
    private double seconds;
    private double slowSeconds;
    private double squaredSteps;
    private int steps;

    Variation(Samples samples) {
        pings = (int) replies(samples).count();
        double[] millis = new double[pings];
        double[] times = new double[pings];
        int next = 0;
        for (Iterator<Sample> replies = replies(samples).iterator(); replies.hasNext(); next++) {
            Sample reply = replies.next();
            millis[next] = reply.millis();
            times[next] = reply.seconds();
        }
        summaries = samples.all().stream().mapToDouble(Sample::jitter).filter(Double::isFinite).toArray();
        interval = median(IntStream.range(1, pings).mapToDouble(i -> step(times, i))
                .map(gap -> gap >= 0 ? gap : Double.NaN));
        if (pings >= LEAST_PINGS) {
            scan(millis, times);
        }
    }

    private static Stream<Sample> replies(Samples samples) {
        return samples.all().stream().filter(sample -> sample.single() && sample.answered());
    }

    private void scan(double[] millis, double[] times) {
        double overall = median(Arrays.stream(millis));
        double noise = median(IntStream.range(1, pings).mapToDouble(i -> Math.abs(step(millis, i)))) / MEDIAN_STEP;
        double threshold = Math.max(Math.max(SPIKE_SHARE * overall, SPIKE_MILLIS), 1.5 * noise);
        double usual = overall;
        boolean wasSlow = false;
        boolean counted = false;
        for (int i = 0; i < pings; i++) {
            if (i % BLOCK == 0) {
                int end = Math.min(pings, i + BLOCK);
                double local = median(Arrays.stream(millis, Math.max(0, end - BLOCK), end));
                usual = local > overall + threshold ? overall : local;
            }
            double excess = millis[i] - usual;
            // The lower threshold at the end keeps jitter from splitting one spike into many.
            boolean slow = excess > (wasSlow ? threshold / 2 : threshold);
            double gap = i == 0 ? 0 : step(times, i);
            boolean continuous = gap > 0 && gap <= PAUSE * interval;
            if (continuous) {
                seconds += gap;
                slowSeconds += slow ? gap : 0;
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
                squaredSteps += Math.pow(step(millis, i) / usual, 2);
                steps++;
            }
            wasSlow = slow;
        }
    }

    private static double step(double[] values, int i) {
        return values[i] - values[i - 1];
    }

    /** The jitter share whose RTTs differ from ping to ping as much as these do outside spikes. */
    OptionalDouble jitter() {
        double share = steps > 0 ? Math.sqrt(3 * squaredSteps / steps) : median(Arrays.stream(summaries));
        return Double.isFinite(share) ? OptionalDouble.of(Math.min(1, share)) : OptionalDouble.empty();
    }

    /** The number of single replies. */
    int pings() {
        return pings;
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

    /** Skips NaNs. NaN if there are no other values. */
    static double median(DoubleStream values) {
        double[] sorted = values.toArray();
        Arrays.sort(sorted);
        int n = (int) Arrays.stream(sorted).filter(value -> !Double.isNaN(value)).count();
        return n == 0 ? Double.NaN : (sorted[(n - 1) / 2] + sorted[n / 2]) / 2;
    }
}
