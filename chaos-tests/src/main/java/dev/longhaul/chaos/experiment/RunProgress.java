package dev.longhaul.chaos.experiment;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.List;

/** Counts the trials of a run and estimates the time left. */
final class RunProgress {
    private static final long SAMPLE = 5_000_000_000L;
    /** Parallelism is averaged over at least this many nanoseconds. The cluster limit is assumed for missing time. */
    private static final long MIN_OBSERVED = 120_000_000_000L;
    private static final double EARLY = 0.2;

    private final List<TrialQueue> queues;
    private final ClusterLimit limit;
    private final long end;
    private final boolean simulated;
    private final long begun = System.nanoTime();
    private final NavigableMap<Long, Work> history = new TreeMap<>(Map.of(begun, Work.NONE));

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
        List<TrialQueue> subjects = Passes.subjects(queues);
        Work work = Work.total(subjects, now);
        long left = work.duration(parallelism(now, work))
                + Work.total(queues.stream().filter(queue -> !subjects.contains(queue)).toList(), now).duration(1);
        return new Progress("trials", finished, total, now - begun,
                left == 0 ? Progress.UNKNOWN : end == Long.MAX_VALUE ? left : Math.max(0, Math.min(left, end - now)));
    }

    /** Returns how many trials ran at once in the later half of the run so far. Early on, clusters are still opening. */
    private synchronized double parallelism(long now, Work work) {
        if (now - history.lastKey() >= SAMPLE) {
            history.put(now, work);
        }
        Map.Entry<Long, Work> then = history.floorEntry(Math.max(history.firstKey(), begun + (now - begun) / 2));
        history.headMap(then.getKey()).clear();
        long shared = Math.max(0, now - then.getKey() - (work.spentAlone() - then.getValue().spentAlone()));
        long inTrials = work.spent() - then.getValue().spent();
        if (work.spent() < EARLY * work.left()) {
            // Time in which hardly a trial ran went to opening clusters or to the load search, and will not recur.
            shared = Math.min(shared, 2 * Math.max(0, inTrials));
        }
        long unseen = Math.max(0, MIN_OBSERVED - shared);
        long spent = inTrials + limit.get() * unseen;
        return spent <= 0 ? limit.get() : (double) spent / (shared + unseen);
    }
}
