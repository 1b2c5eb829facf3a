package dev.longhaul.chaos.experiment;

import java.util.List;

/** Counts the trials of a run and estimates the time left. */
final class RunProgress {
    private final List<TrialQueue> queues;
    private final ClusterLimit limit;
    private final long end;
    private final boolean simulated;
    private final long begun = System.nanoTime();

    /**
     * @param end when the budget ends, ns of {@link System#nanoTime()}; {@link Long#MAX_VALUE}: there is none
     * @param simulated whether the trials are simulated, so that their planned lengths say nothing about the time left
     */
    RunProgress(List<TrialQueue> queues, ClusterLimit limit, long end, boolean simulated) {
        this.queues = queues;
        this.limit = limit;
        this.end = end;
        this.simulated = simulated;
    }

    /** How many configurations the run has. */
    int configurations() {
        return queues.size();
    }

    /** The progress at this moment. */
    Progress now() {
        return at(System.nanoTime());
    }

    /** The progress at an instant of {@link System#nanoTime()}. */
    Progress at(long now) {
        boolean endless = queues.stream().anyMatch(queue -> queue.plan().rounds().endless());
        int finished = queues.stream().mapToInt(TrialQueue::finished).sum();
        int total = endless ? 0 : queues.stream().mapToInt(TrialQueue::total).sum();
        Progress byPace = Progress.byPace("trials", finished, total, now - begun);
        if (simulated || endless && end == Long.MAX_VALUE) {
            return byPace;
        }
        long expected = queues.stream().mapToLong(queue -> queue.demand().total()).sum() / limit.get();
        // The demand assumes that no cluster waits and no trial is repeated; the pace includes both.
        long slower = Math.max(expected, byPace.left());
        long left = Math.max(0, Math.min(slower, end == Long.MAX_VALUE ? Long.MAX_VALUE : end - now));
        // The demand omits running trials, which may take minutes.
        return new Progress("trials", finished, total, now - begun, expected == 0 ? Progress.UNKNOWN : left);
    }
}
