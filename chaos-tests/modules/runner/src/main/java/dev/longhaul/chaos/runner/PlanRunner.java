package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.plan.Block;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.plan.Phase;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Runs a plan's blocks in their order, on a fixed pool of workers. */
final class PlanRunner {
    /** The estimate counts as much as this share of the run, so that a slow start does not multiply the time left. */
    private static final double PRIOR = 0.3;

    private final Map<Cell, Backlog> backlogs = new LinkedHashMap<>();
    private final boolean simulated;
    private final ToIntFunction<Phase> workers;
    private final LongSupplier clock;
    private final long deadline;
    private final long begun = System.nanoTime();
    private volatile Pass pass;

    /** The plan that is running: the whole plan, or a batch that {@link UntilConfident} has added. */
    private record Pass(Plan plan, long duration, long work, long workBefore) {}

    /**
     * Creates a runner.
     *
     * @param clock nanoseconds since the run's origin
     * @param deadline when the time of a chaos run or of {@link UntilConfident} ends, by that clock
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
            int count = simulated ? 1 : workers.applyAsInt(phase);
            int clusters = simulated ? 1 : Math.min(phase.clusters(count), phase.blocks().size());
            Semaphore host = new Semaphore(count, true);
            AtomicInteger taken = new AtomicInteger();
            int size = phase.blocks().size();
            Callable<Boolean> loop = () -> {
                for (int next = taken.getAndIncrement(); next < size && goesOn(log); next = taken.getAndIncrement()) {
                    run(phase.blocks().get(next), (size + clusters - 1) / clusters - next / clusters, host, count, log,
                            worker);
                }
                return true;
            };
            new Workers("longhaul-cluster", clusters, Throwable::toString).run(Collections.nCopies(clusters, loop),
                    done -> {});
        }
    }

    /**
     * Runs a block, on further clusters if one becomes unfit.
     *
     * @param waves how many blocks this worker has left, which share the rest of a chaos run equally
     */
    private void run(Block block, int waves, Semaphore host, int count, TrialLog log, Consumer<Slot> worker) {
        Backlog backlog = backlog(block.plan());
        long until = Long.MAX_VALUE;
        if (block.plan().rounds().endless()) {
            long now = clock.getAsLong();
            until = now + (deadline - now - block.opening() * (waves - 1)) / waves;
            if (simulated || now < deadline) {
                backlog.addFirst(block, new Step(TrialTypes.of(TrialKind.SCHEDULE), 0, "", 0));
            }
        }
        backlog.opened(block);
        while (backlog.peek(block).isPresent() && goesOn(log)) {
            try (Slot slot = new Slot(block, backlog, clock, until, host, count)) {
                worker.accept(slot);
            } catch (RuntimeException | Error crash) {
                log.crashed(backlog, crash);
            }
        }
        backlog.closed(block);
        log.blockEnded(block);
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
        return new Progress("trials", finished, total, now - begun,
                left == 0 ? Progress.UNKNOWN : (long) (left * pace));
    }
}
