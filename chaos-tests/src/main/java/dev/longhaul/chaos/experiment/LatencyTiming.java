package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.experiment.Allowance.Latency;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Set;

/**
 * Decides when write latency is measured. Each such trial pauses all other clusters and waits for their trials, so a
 * run with many clusters measures it as late as it can.
 */
final class LatencyTiming {
    private final List<TrialQueue> queues;
    private final TimeBudget budget;
    private final boolean manyClusters;
    private volatile boolean due;

    LatencyTiming(List<TrialQueue> queues, TimeBudget budget, boolean manyClusters) {
        this.queues = queues;
        this.budget = budget;
        this.manyClusters = manyClusters;
    }

    /**
     * Returns whether write latency has just become due, which it also does before the budget ends.
     *
     * @param opening the nanoseconds that a new cluster may take
     */
    boolean becomesDue(long now, long opening) {
        if (due || !manyClusters) {
            return false;
        }
        Work work = Work.total(queues, System.nanoTime());
        due = !work.waits() || !budget.covers(now, 2 * (work.leftAlone() + opening));
        return due;
    }

    /** @param others how many other clusters are open */
    Latency of(TrialQueue queue, int others) {
        if (!manyClusters) {
            return Latency.ANY_TIME;
        }
        return due ? Latency.NOW : others > 0 && !isLastChance(queue) ? Latency.LATER : Latency.ANY_TIME;
    }

    /** Once a configuration has closed its clusters, the others may keep every slot until the budget ends. */
    private boolean isLastChance(TrialQueue queue) {
        return budget.deadline() != Long.MAX_VALUE && queue.pending().keySet().equals(Set.of(TrialKind.WRITES));
    }
}
