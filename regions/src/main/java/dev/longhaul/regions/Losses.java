package dev.longhaul.regions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Splits the failed pings of one pair into random packet loss and outages. See docs/explanation/methodology.md. */
final class Losses {
    /** So many consecutive failed pings are always an outage. */
    private static final int LONG_RUN = 20;
    /** Shorter runs are outages if random loss produces so many of them with less than this probability. */
    private static final double CHANCE = 0.001;
    /** Random loss must also explain less than this share of the shortest of those runs. */
    private static final double EXPLAINED = 0.1;
    /** A briefer run, in seconds, costs TCP one or two retransmissions, as random loss does. */
    private static final double BRIEF = 0.5;
    private static final int STEPS_FOR_INTERVAL = 10_000;

    private final List<Gap> gaps = new ArrayList<>();
    private final DoubleSummaryStatistics dated = new DoubleSummaryStatistics();
    private final double interval;
    private final double observed;
    private double longestLoss;
    private double sent;
    private double lost;

    /**
     * Consecutive failed samples.
     *
     * @param start as {@link Timestamps} gives it; NaN if unknown
     * @param counted whether the samples say how many pings were sent
     */
    record Gap(double start, double seconds, double pings, boolean counted) {}

    /** @param shortOutages whether runs below {@link #LONG_RUN} can be outages */
    Losses(Samples samples, boolean shortOutages) {
        interval = interval(samples);
        long[] runs = new long[LONG_RUN + 1];
        scan(samples, gap -> runs[(int) Math.min(LONG_RUN, gap.pings)]++);
        int shortest = shortOutages ? shortestOutage(runs) : LONG_RUN;
        // Rows without times could be any time apart, so they give no rate.
        observed = isTimed() || samples.all().stream().allMatch(sample -> sample.single() && sample.sent() > 0)
                ? samples.all().stream().mapToDouble(this::seconds).sum()
                : 0;

        scan(samples, gap -> {
            if (!gap.counted || gap.pings >= LONG_RUN || gap.pings >= shortest && gap.seconds >= BRIEF) {
                gaps.add(gap);
            } else {
                sent += gap.pings;
                lost += gap.pings;
                longestLoss = Math.max(longestLoss, gap.pings);
            }
        });
    }

    private static double interval(Samples samples) {
        double[] times = samples.all().stream().dropWhile(sample -> !sample.answered()).limit(STEPS_FOR_INTERVAL)
                .mapToDouble(Sample::seconds).toArray();
        return Variation.median(IntStream.range(1, times.length).mapToDouble(i -> Math.abs(times[i] - times[i - 1])));
    }

    private void addReply(Sample sample) {
        sent += sample.sent();
        lost += sample.lost();
        if (Timestamps.hasDate(sample.seconds())) {
            dated.accept(sample.seconds());
        }
    }

    /** Counts the answered samples afresh, and passes on each run of failures. */
    private void scan(Samples samples, Consumer<Gap> onGap) {
        sent = 0;
        lost = 0;
        double step = step();
        Gap open = new Gap(Double.NaN, 0, 0, true);
        for (Sample sample : samples.all()) {
            if (sample.answered()) {
                if (open.pings > 0) {
                    onGap.accept(open);
                }
                addReply(sample);
                open = new Gap(sample.seconds() + step, 0, 0, true);
            } else {
                double pings = Math.max(1, sample.sent());
                open = new Gap(open.start, open.seconds + seconds(sample),
                        open.pings + pings, open.counted && sample.sent() > 0);
            }
        }
        if (open.pings > 0) {
            onGap.accept(open);
        }
    }

    /** @param runs the number of runs of each length */
    private int shortestOutage(long[] runs) {
        long all = Arrays.stream(runs).sum();
        // The chance of a loss after a reply equals the rate of random loss, and outages hardly raise it.
        double rate = Math.min(1, (all + lost + 1) / (sent + 1));
        for (int length = 2; length < LONG_RUN; length++) {
            long seen = Arrays.stream(runs, length, LONG_RUN).sum();
            double expected = all * Math.pow(rate, length - 1);
            // expected^seen / seen! bounds the tail of the Poisson distribution.
            double logTail = LongStream.rangeClosed(1, seen).mapToDouble(n -> Math.log(expected / n)).sum();
            if (expected < EXPLAINED * runs[length] && logTail < Math.log(CHANCE)) {
                return length;
            }
        }
        return LONG_RUN;
    }

    /** The pings outside outages. */
    double sent() {
        return sent;
    }

    /** The lost pings outside outages. */
    double lost() {
        return lost;
    }

    List<Gap> outages() {
        return gaps;
    }

    /** The seconds between two samples. */
    double step() {
        return isTimed() ? interval : 1;
    }

    private double seconds(Sample sample) {
        return step() * (sample.single() || !isTimed() ? Math.max(1, sample.sent()) : 1);
    }

    /** The seconds that the samples cover, without the pauses between runs of ping; 0 if unknown. */
    double observed() {
        return observed;
    }

    /** A shorter silence, in seconds, may pass for packet loss. */
    double resolution() {
        return Math.max(hasRuns() ? BRIEF : 0, step() * Math.max(2, longestLoss + 1));
    }

    /** Whether two consecutive pings ever failed. */
    boolean hasRuns() {
        return longestLoss > 1 || !gaps.isEmpty();
    }

    /** Whether the time between pings is known. If not, lengths assume one ping a second. */
    boolean isTimed() {
        return interval > 0;
    }

    /** Whether the log is known to cover this moment. */
    boolean covers(double seconds) {
        return seconds >= dated.getMin() && seconds <= dated.getMax();
    }
}
