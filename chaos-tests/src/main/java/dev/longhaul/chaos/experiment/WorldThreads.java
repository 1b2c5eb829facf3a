package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.Selection;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the trials of all worlds, each on a thread of its own: side by side in real time, in virtual time one after another. */
final class WorldThreads {
    /** Products, which take longer to begin, hold nobody up for more than this. */
    private static final long HEAD_START = 3_000_000_000L;
    /** Longhaul's own nodes are up by then, in containers too; the starts of others would only have delayed them. */
    private static final long OWN_HEAD_START = 9_000_000_000L;

    private final Selection selection;
    private final Plan plan;
    private final Backend backend;
    private final RunSystems systems;
    private final RunWriter writer;
    private final RunHeader header;
    private final TrialLog log;
    private final AtomicBoolean failed = new AtomicBoolean();
    private final List<WorldRunner> runners = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    WorldThreads(Selection selection, Plan plan, Backend backend, RunSystems systems, RunWriter writer,
            RunHeader header, TrialLog log) {
        this.selection = selection;
        this.plan = plan;
        this.backend = backend;
        this.systems = systems;
        this.writer = writer;
        this.header = header;
        this.log = log;
    }

    /**
     * Returns when all are done.
     *
     * @param time of those that run side by side
     * @return whether the harness failed in any of them, or was interrupted
     */
    boolean run(RunTime time) {
        List<List<WorldPlan>> worlds = new ArrayList<>();
        for (List<WorldPlan> together : plan.inTurn()) {
            int turn = worlds.size();
            worlds.add(together.stream().map(world -> turned(world, turn)).toList());
        }
        try {
            if (backend.sideBySide()) {
                sideBySide(worlds, time);
            } else {
                for (List<WorldPlan> together : worlds) {
                    start(together, alone(together)).join();
                }
            }
        } catch (InterruptedException stop) {
            threads.forEach(Thread::interrupt);
            Thread.currentThread().interrupt();
            return true;
        }
        return failed.get() || runners.stream().anyMatch(WorldRunner::failed);
    }

    private void sideBySide(List<List<WorldPlan>> worlds, RunTime time) throws InterruptedException {
        worlds.set(0, worlds.get(0).stream().map(WorldThreads::longestFirst).toList());
        worlds.replaceAll(together -> together.stream().map(this::slowFirst).toList());
        WaitingCells waiting = new WaitingCells();
        worlds.forEach(together -> waiting.add(together, new Streams(selection.seed())));
        // with one world at a time the machine is late, and what minds that least has to come first
        if (time.turns().scarce() && time.turns().stretch() < worlds.size() && time.deadline() != Long.MAX_VALUE) {
            waiting.shareACrowdedMachine();
        }
        for (int world = 0; world < worlds.size(); world++) {
            start(worlds.get(world), new WorldRunner(backend, systems, waiting, world, time, writer, header, log));
            if (world == 0 && worlds.size() > 1) {
                // somebody may sit before it, and one world alone gets to its first trial soonest
                boolean own = plan.cells().stream().allMatch(cell -> cell.cell().own());
                log.awaitFirst(own ? OWN_HEAD_START : HEAD_START);
            }
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** One world that has its time to itself, from now on. */
    private WorldRunner alone(List<WorldPlan> plans) {
        WaitingCells own = new WaitingCells();
        return new WorldRunner(backend, systems, own, own.add(plans, new Streams(selection.seed())),
                RunTime.until(virtualDeadline()), writer, header, log);
    }

    /** In virtual time all that was planned is played; what has no end gets as much of it as real trials get of real time. */
    private long virtualDeadline() {
        return plan.endless() ? backend.now() + selection.budget() / plan.worlds().size() : Long.MAX_VALUE;
    }

    private Thread start(List<WorldPlan> together, WorldRunner runner) {
        String name = together.get(0).world().name();
        Thread thread = new Thread(runner::run, "longhaul-" + name);
        thread.setUncaughtExceptionHandler((dead, failure) -> {
            failed.set(true);
            if (writer.failure().isEmpty()) {
                log.crashed(name, failure);
            }
        });
        runners.add(runner);
        threads.add(thread);
        thread.start();
        return thread;
    }

    /** The harness compiles itself in its first minute, which elections of long timeouts mind least. */
    private static WorldPlan longestFirst(WorldPlan world) {
        List<CellPlan> cells = new ArrayList<>(world.cells());
        cells.stream().filter(cell -> !cell.cell().protection().equals("none"))
                .max(Comparator.comparing(cell -> cell.cell().timeouts().least()))
                .filter(first -> cells.stream().allMatch(cell -> cell.cell().own()))
                .ifPresent(first -> Collections.rotate(cells, -cells.indexOf(first)));
        return new WorldPlan(world.world(), cells);
    }

    /** A cell that needs more than half of the time has it only if it begins at once. */
    private WorldPlan slowFirst(WorldPlan world) {
        List<CellPlan> cells = new ArrayList<>(world.cells());
        cells.stream().max(Comparator.comparingLong(cell -> cell.whole(world.world())))
                .filter(slow -> slow.whole(world.world()) > selection.budget() / 2)
                .filter(slow -> slow.whole(world.world()) < selection.budget())
                .filter(slow -> cells.stream().allMatch(cell -> cell.cell().own()))
                .ifPresent(slow -> Collections.rotate(cells, -cells.indexOf(slow)));
        return new WorldPlan(world.world(), cells);
    }

    /** Each world begins with another cell: those of the shortest timeouts let nobody start a process and should not all run at once. */
    private static WorldPlan turned(WorldPlan world, int by) {
        List<CellPlan> cells = new ArrayList<>(world.cells());
        Collections.rotate(cells, -by);
        return new WorldPlan(world.world(), cells);
    }
}
