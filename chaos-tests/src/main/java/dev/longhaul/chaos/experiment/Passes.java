package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.experiment.Scheduler.Slot;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Runs the {@link Scheduler} in passes. In a decision run, the products come first, and the built-in node gets the time
 * that they leave. Further passes follow while {@link UntilConfident} asks for trials.
 *
 * @param clock nanoseconds since the run's origin
 */
record Passes(List<TrialQueue> queues, TimeBudget budget, ClusterLimit limit, LongSupplier clock, TrialLog log,
        Consumer<Slot> worker) {
    /** The products leave a reference this many nanoseconds: enough for its first faults and its write latency. */
    private static final long REFERENCE_SHARE = 45_000_000_000L;

    /** Returns the queues of the systems that the run judges. */
    List<TrialQueue> subjects() {
        return subjects(queues);
    }

    static List<TrialQueue> subjects(List<TrialQueue> queues) {
        List<TrialQueue> products = queues.stream().filter(queue -> !queue.plan().cell().yardstick()).toList();
        return products.isEmpty() || !products.get(0).plan().in(products.get(0).topology()).isDecision()
                ? queues
                : products;
    }

    /** Runs the planned trials. */
    void run() throws InterruptedException {
        List<TrialQueue> subjects = subjects();
        List<TrialQueue> references = queues.stream().filter(queue -> !subjects.contains(queue)).toList();
        long reserve = required(references, REFERENCE_SHARE);
        new Scheduler(subjects, budget.without(reserve, clock.getAsLong()), limit, clock, log).run(worker);
        // The estimates omit TCP's backoff, which can double the length of a long partition's trial.
        if (!budget.covers(clock.getAsLong(), 2 * required(references, Long.MAX_VALUE))) {
            references.forEach(queue -> log.skip(queue,
                    type -> type.stage() == Stage.OPERATION || type.stage() == Stage.RECOVERY
                            || type.stage() == Stage.TOLERANCE,
                    Skip.NO_TIME));
        }
        new Scheduler(references, budget, limit.withoutExtra(), clock, log).run(worker);
    }

    /** Runs trials until every objective is settled, or the budget ends. */
    void run(UntilConfident goal, boolean hasEarlierTrials) throws InterruptedException, IOException {
        if (hasEarlierTrials) {
            goal.look();
        }
        goal.announce(limit, budget.deadline() - clock.getAsLong());
        run();
        while (log.isWritable()) {
            goal.look();
            List<TrialQueue> open = subjects().stream().filter(queue -> !queue.pending().isEmpty()).toList();
            if (open.stream().noneMatch(queue -> budget.covers(clock.getAsLong(), 2 * opening(queue)))) {
                open.forEach(queue -> log.skip(queue, Skip.NO_TIME));
                break;
            }
            new Scheduler(open, budget, limit, clock, log).run(worker);
        }
        goal.conclude();
    }

    /** Returns the nanoseconds to open a cluster for each queue, and to run its required trials up to a limit. */
    private static long required(List<TrialQueue> queues, long most) {
        return queues.stream().mapToLong(queue -> opening(queue) + Math.min(most, queue.demand().required())).sum();
    }

    private static long opening(TrialQueue queue) {
        return queue.plan().in(queue.topology()).opening();
    }
}
