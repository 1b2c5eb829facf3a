package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.Trials;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The nanoseconds that trials have taken and will take on their clusters.
 *
 * @param spentAlone the same for write latency trials, during which all other clusters pause
 * @param longest of what is left of any one trial
 * @param waits whether any trial but those of write latency has yet to start
 */
record Work(long spent, long left, long spentAlone, long leftAlone, long longest, boolean waits) {
    static final Work NONE = new Work(0, 0, 0, 0, 0, false);
    /** A trial that is overdue is expected to go on for this part of its length so far. */
    private static final int OVERDUE_PARTS = 4;
    /** Pending trials beyond so many are extrapolated. */
    private static final int MAX_LISTED = 256;

    /**
     * @param loaded the configuration's trials at its actual rates, which decide the length of a latency window
     * @param now an instant of {@link System#nanoTime()}
     */
    static Work of(List<Lane> lanes, Trials loaded, long now) {
        // A kind of fault without a finished trial probably misses its estimate as the other kinds have.
        double error = lanes.stream().filter(lane -> lane.isFault() && lane.expected > 0)
                .mapToDouble(lane -> (double) lane.durations.getSum() / lane.expected).average()
                .orElseGet(() -> lanes.stream().filter(Lane::isFault).mapToDouble(lane -> overdue(lane, now))
                        .reduce(1, Math::max));
        return lanes.stream().map(lane -> lane.is(Stage.WRITE_LATENCY)
                ? alone(lane, lane.type.estimate(loaded))
                : of(lane, lane.isFault() ? error : 1, now)).reduce(NONE, Work::plus);
    }

    /** Returns the multiple of its estimate that the oldest running trial has taken so far. */
    private static double overdue(Lane lane, long now) {
        return lane.starts.entrySet().stream()
                .mapToDouble(start -> now - start.getValue() - lane.watch(start.getKey())).reduce(0, Math::max)
                / Math.max(1, lane.estimate);
    }

    /** A write latency trial takes longer than its window, but nobody pauses while it moves the leader. */
    private static Work alone(Lane lane, long window) {
        long running = lane.running * window / 2;
        return new Work(0, 0, lane.durations.getCount() * window + running, lane.pending * window + running, 0, false);
    }

    private static Work of(Lane lane, double error, long now) {
        // The estimate counts as one trial, so that a single slow trial does not multiply the time left.
        long typical = lane.estimate(lane.first);
        double factor = (lane.durations.getSum() + error * typical) / Math.max(1, lane.expected + typical);
        IntToLongFunction length = index -> (long) (factor * lane.estimate(index)) + lane.watch(index);
        int count = Math.min(lane.pending, lane.likely);
        LongSummaryStatistics next = IntStream.range(0, Math.min(count, MAX_LISTED))
                .map(ahead -> lane.first + lane.taken + ahead).mapToLong(length).summaryStatistics();
        Work pending = new Work(lane.spent, (long) (count * next.getAverage()), 0, 0, Math.max(0, next.getMax()),
                count > 0);
        return lane.starts.entrySet().stream().map(start -> {
            long spent = Math.max(0, now - start.getValue());
            long left = Math.max(length.applyAsLong(start.getKey()) - spent, spent / OVERDUE_PARTS);
            return new Work(spent, left, 0, 0, left, false);
        }).reduce(pending, Work::plus);
    }

    static Work total(List<TrialQueue> queues, long now) {
        return queues.stream().map(queue -> queue.work(now)).reduce(NONE, Work::plus);
    }

    private Work plus(Work other) {
        return new Work(spent + other.spent, left + other.left, spentAlone + other.spentAlone,
                leftAlone + other.leftAlone, Math.max(longest, other.longest), waits || other.waits);
    }

    /** Returns how long the rest takes if so many trials run at once. The last ones leave some clusters idle. */
    long duration(double parallelism) {
        return leftAlone
                + Math.max(longest, (long) (left / parallelism + longest * Math.max(0, 1 - 1 / parallelism) / 2));
    }
}
