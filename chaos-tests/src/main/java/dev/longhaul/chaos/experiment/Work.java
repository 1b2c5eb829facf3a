package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.TrialType.Stage;
import java.util.List;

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

    /** @param now an instant of {@link System#nanoTime()} */
    static Work of(List<Lane> lanes, long now) {
        // A kind of fault without a finished trial probably misses its estimate as the other kinds have.
        double error = lanes.stream().filter(lane -> lane.isFault() && lane.durations.getCount() > 0)
                .mapToDouble(lane -> lane.durations.getAverage() / Math.max(1, lane.estimate)).average().orElse(1);
        return lanes.stream().map(lane -> of(lane, error, now)).reduce(NONE, Work::plus);
    }

    private static Work of(Lane lane, double error, long now) {
        int count = Math.min(lane.pending, lane.likely);
        if (lane.is(Stage.WRITE_LATENCY)) {
            // Such a trial takes longer, but nobody pauses while it moves the leader.
            long running = lane.running * lane.estimate / 2;
            return new Work(0, 0, lane.durations.getCount() * lane.estimate + running,
                    count * lane.estimate + running, 0, false);
        }
        long each = lane.isFault() ? mean(lane, error) : lane.duration;
        Work pending = new Work(lane.spent, lane.next(count) + count * (each - lane.duration), 0, 0,
                count > 0 ? each : 0, count > 0);
        return lane.starts.entrySet().stream().map(start -> {
            long spent = Math.max(0, now - start.getValue());
            long left = Math.max(each + lane.watch(start.getKey()) - spent, spent / OVERDUE_PARTS);
            return new Work(spent, left, 0, 0, left, false);
        }).reduce(pending, Work::plus);
    }

    /** The estimate counts as one trial, so that a single slow trial does not multiply the time left. */
    private static long mean(Lane lane, double error) {
        return (long) ((lane.durations.getSum() + error * lane.estimate) / (lane.durations.getCount() + 1));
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
