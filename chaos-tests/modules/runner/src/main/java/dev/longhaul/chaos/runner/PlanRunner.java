package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Phase;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.Skip;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Runs a plan's blocks by their priority on a fixed pool of workers, until they are done or the deadline is near. */
final class PlanRunner {
    /** The estimate counts as much as this share of the run, so that a slow start does not multiply the time left. */
    private static final double PRIOR = 0.3;

    private final Map<Cell, Backlog> backlogs = new LinkedHashMap<>();
    private final boolean simulated;
    private final ToIntFunction<Phase> workers;
    private final LongSupplier clock;
    private final long deadline;
    private final long begun = System.nanoTime();
    private final List<Slot> slots = new CopyOnWriteArrayList<>();
    private volatile Pass pass;
    private boolean ranOutOfTime;

    /** The plan that is running: the whole plan, or a batch that {@link UntilConfident} has added. */
    private record Pass(Plan plan, long duration, long work, long workBefore) {}

    /**
     * Creates a runner.
     *
     * @param clock nanoseconds since the run's origin
     * @param deadline when the time budget or a chaos run ends, by that clock
     */
    PlanRunner(Plan plan, boolean simulated, ToIntFunction<Phase> workers, LongSupplier clock, long deadline) {
        plan.worlds().forEach(
                world -> world.cells().forEach(cell -> backlogs.put(cell.cell(), new Backlog(cell, world.world()))));
        this.simulated = simulated;
        this.workers = workers;
        this.clock = clock;
        this.deadline = deadline;
        this.pass = new Pass(plan, 0, 0, 0);
    }

    Collection<Backlog> backlogs() {
        return backlogs.values();
    }

    private List<Phase> phases(Plan plan) {
        return simulated
                ? Phase.simulated(plan)
                : Phase.real(plan).stream().map(phase -> phase.divided(workers.applyAsInt(phase))).toList();
    }

    /** Returns the nanoseconds until the deadline. */
    long timeLeft() {
        return deadline == Long.MAX_VALUE ? deadline : deadline - clock.getAsLong();
    }

    /** Returns the expected nanoseconds of a plan on real clusters. */
    long duration(Plan plan) {
        return Phase.real(plan).stream().mapToLong(phase -> phase.duration(workers.applyAsInt(phase))).sum();
    }

    /**
     * Runs a plan whose configurations are among those of the constructor's plan.
     *
     * @param worker opens a cluster for a slot, runs trials on it and closes it
     * @throws InterruptedException after it has interrupted the workers
     */
    void run(Plan plan, TrialLog log, Consumer<Slot> worker) throws InterruptedException {
        List<Phase> phases = phases(plan);
        List<Block> blocks = phases.stream().flatMap(phase -> phase.blocks().stream()).toList();
        blocks.forEach(block -> backlog(block.plan()).add(block));
        log.planned(blocks.size());
        pass = new Pass(plan, simulated ? 0 : duration(plan), sum(Backlog::work),
                sum(Backlog::workDone));
        for (Phase phase : phases) {
            new PhaseRun(phase, log, worker).run();
        }
        if (goesOn(log)) {
            List<Backlog> unfinished = backlogs().stream().filter(backlog -> backlog.unfinished() > 0).toList();
            unfinished.forEach(backlog -> log.skip(backlog, Skip.NO_TIME));
            ranOutOfTime = !unfinished.isEmpty() || timeLeft() <= 0;
        }
    }

    boolean ranOutOfTime() {
        return ranOutOfTime;
    }

    /** One phase, with a thread for each cluster that can be open. */
    private final class PhaseRun {
        private final Phase phase;
        private final TrialLog log;
        private final Consumer<Slot> worker;
        private final WorkerPool pool;
        private final BlockQueue queue;
        private final int threads;
        private final AtomicInteger taken = new AtomicInteger();

        PhaseRun(Phase phase, TrialLog log, Consumer<Slot> worker) {
            this.phase = phase;
            this.log = log;
            this.worker = worker;
            pool = new WorkerPool(simulated ? 1 : workers.applyAsInt(phase));
            int room = simulated ? 1 : phase.clusters(pool.size());
            queue = new BlockQueue(phase.blocks(), room, this::weight, block -> backlog(block.plan()));
            threads = Math.min(room, phase.blocks().size());
        }

        private int weight(Block block) {
            return simulated ? 1 : phase.weight(block, pool.size());
        }

        void run() throws InterruptedException {
            Callable<Boolean> loop = () -> {
                for (Optional<Block> next = queue.take(); next.isPresent(); next = queue.take()) {
                    boolean yields = false;
                    try {
                        yields = goesOn(log) && run(next.get());
                    } finally {
                        queue.close(next.get(), yields);
                    }
                }
                return true;
            };
            new Workers("longhaul-cluster", threads, Throwable::toString).run(Collections.nCopies(threads, loop),
                    done -> {});
        }

        /** Runs a block, on further clusters if one becomes unfit. Returns whether it must continue later. */
        private boolean run(Block block) {
            Backlog backlog = backlog(block.plan());
            long until = block.plan().rounds().endless() ? beginChaos(block) : Long.MAX_VALUE;
            AtomicBoolean stopped = new AtomicBoolean();
            Slot.Terms terms = new Slot.Terms(weight(block), until, step -> {
                stopped.compareAndSet(false, !fits(block, step, 0) || queue.mustYield(block, step.priority()));
                return !stopped.get();
            });
            backlog.opened(block);
            while (!stopped.get() && isWorthOpening(block) && goesOn(log)) {
                runCluster(block, terms);
            }
            boolean yields = stopped.get() && isWorthOpening(block);
            backlog.closed(block);
            if (!yields) {
                log.blockEnded(block);
            }
            return yields;
        }

        private void runCluster(Block block, Slot.Terms terms) {
            Backlog backlog = backlog(block.plan());
            try (Slot slot = new Slot(block, backlog, clock, terms, pool)) {
                slots.add(slot);
                try {
                    // The wait for the workers may have used up the time.
                    if (isWorthOpening(block)) {
                        worker.accept(slot);
                    }
                } finally {
                    slots.remove(slot);
                }
            } catch (RuntimeException | Error crash) {
                log.crashed(backlog, crash);
            }
        }

        /** The blocks that a thread has left share the rest of a chaos run equally. Returns when this one must end. */
        private long beginChaos(Block block) {
            int waves = (phase.blocks().size() + threads - 1) / threads - taken.getAndIncrement() / threads;
            long now = clock.getAsLong();
            if (simulated || now < deadline) {
                backlog(block.plan()).addFirst(block, new Step(TrialTypes.of(TrialKind.SCHEDULE), 0, "", 0));
            }
            return now + (deadline - now - block.opening() * (waves - 1)) / waves;
        }
    }

    private boolean isWorthOpening(Block block) {
        return backlog(block.plan()).peek(block).filter(step -> fits(block, step, block.opening())).isPresent();
    }

    /** A trial starts only if it is expected to end by the deadline. A chaos run divides its time by itself. */
    private boolean fits(Block block, Step step, long delay) {
        return block.plan().rounds().endless() || delay + backlog(block.plan()).duration(step) <= timeLeft();
    }

    private static boolean goesOn(TrialLog log) {
        return log.isWritable() && !Thread.currentThread().isInterrupted();
    }

    Backlog backlog(CellPlan cell) {
        return backlogs.get(cell.cell());
    }

    private long sum(ToLongFunction<Backlog> nanos) {
        return backlogs().stream().mapToLong(nanos).sum();
    }

    /** Returns what each working cluster of a product is waiting for. */
    List<String> activities(Function<Cell, String> names) {
        List<String> lines = new ArrayList<>();
        for (Slot slot : slots) {
            Cell cell = slot.block.plan().cell();
            String activity = slot.activity();
            if (!cell.yardstick() && !activity.isEmpty()) {
                lines.add(names.apply(cell) + ": waiting for " + activity + ".");
            }
        }
        return lines;
    }

    /** Returns the progress. The time left is the unfinished share of the plan's estimate, at the pace so far. */
    Progress progress() {
        Pass current = pass;
        long now = System.nanoTime();
        int finished = backlogs().stream().mapToInt(Backlog::finished).sum();
        if (current.plan().endless()) {
            return new Progress("trials", finished, 0, now - begun,
                    simulated ? Progress.UNKNOWN : Math.max(0, timeLeft()));
        }
        int total = finished + backlogs().stream().mapToInt(Backlog::unfinished).sum();
        if (simulated) {
            return Progress.byPace("trials", finished, total, now - begun);
        }
        double whole = Math.max(1, current.work());
        double left = sum(Backlog::work) / whole;
        double done = (sum(Backlog::workDone) - current.workBefore()) / whole;
        // Opening the first clusters and searching for their load say nothing about the pace.
        long working = backlogs().stream().flatMapToLong(backlog -> backlog.workingSince().stream())
                .map(since -> now - since).max().orElse(0);
        double pace = (working + PRIOR * current.duration()) / (done + PRIOR);
        long expected = Math.min((long) (left * pace), timeLeft());
        boolean known = expected > backlogs().stream().mapToLong(Backlog::overdue).reduce(0, Math::max);
        return new Progress("trials", finished, total, now - begun, known ? expected : Progress.UNKNOWN);
    }
}
