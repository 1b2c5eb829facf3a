package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.scenario.Plan;

/**
 * The machine of a run, which other programs may use as well: looked at before the first trial and until the last one has ended, for what it is too
 * late for no trial can tell.
 */
final class SharedMachine implements AutoCloseable {
    private static final long LOOK = 2_000_000_000L;
    /** How many further looks it gets to become quiet, and which part of the run that may take at most. */
    private static final int PATIENCE = 7;
    private static final int PATIENCE_SHARE = 10;
    /** How long a trial of Longhaul's own nodes may be under way after the budget: as long as one takes whose leader comes late. */
    static final long REST = 30_000_000_000L;

    /**
     * The cores that a product's cluster needs, with its clients and proxies. With fewer cores, clusters slow each
     * other's writes severalfold before any link is late enough to show it.
     */
    private static final double CORES_PER_PRODUCT = 1.5;

    private final Console console;
    private final Plan plan;
    private LagWatch watch;
    /** Lets it work again. */
    private final Runnable optimiser;
    private final Spoilt spoilt = new Spoilt();
    private final long made = System.nanoTime();
    private int carries;
    private long lookedFor;
    private long begun;

    /**
     * @param matters whether the run's time is that of the machine
     * @param hasTheJvm whether nothing else runs in this process
     */
    SharedMachine(boolean matters, boolean hasTheJvm, Plan plan, Console console) {
        optimiser = matters && hasTheJvm ? Optimiser.pause() : () -> {};
        this.console = console;
        this.plan = plan;
        carries = Math.min(plan.inTurn().size(), limit());
        watch = matters ? new LagWatch() : null;
    }

    private int limit() {
        return plan.cells().stream().allMatch(cell -> cell.cell().yardstick())
                ? Integer.MAX_VALUE
                : (int) Math.max(1, Runtime.getRuntime().availableProcessors() / CORES_PER_PRODUCT);
    }

    /** The run turned out to be simulated, so the load of the machine does not matter. */
    void ignore() {
        close();
        optimiser.run();
        watch = null;
    }

    /**
     * Looks at it, and waits a short while for quiet if it is busy. All that the run starts for itself has to stand still meanwhile.
     *
     * @param length how long the run is likely to take, ns: a short one does not wait for long
     */
    void look(long length) {
        if (watch == null) {
            return;
        }
        long from = System.nanoTime();
        try {
            watch.awaitFirst();
            int patience = (int) Math.min(PATIENCE, length / PATIENCE_SHARE / LOOK);
            carries = new MachineCheck(() -> BackgroundLoad.during(LOOK, watch), patience, console::line)
                    .carries(carries);
            if (limit() < plan.inTurn().size()) {
                console.line("Each product cluster needs " + CORES_PER_PRODUCT + " cores, so at most " + limit()
                        + " of " + plan.inTurn().size() + " topologies can be tested at a time.");
                console.line("Waiting clusters also use CPU time and can inflate write latency. For reliable latency"
                        + " figures, test one topology per run.");
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        lookedFor = System.nanoTime() - from;
    }

    /** What is left of a budget of which only the looking is no part; half of it at least, however long nodes took to be made ready. */
    long left(long budget) {
        return watch == null ? budget : Math.max(budget / 2, budget - (System.nanoTime() - made - lookedFor));
    }

    /** Whether links are late even now that no trial runs. */
    boolean isLate() {
        return watch != null && watch.since(System.nanoTime() - LOOK).often() > BackgroundLoad.LATE;
    }

    /** The time of the trials, from now on. A product may take long for what there has to be of it in any case; Longhaul's own nodes are ended. */
    RunTime time(Backend backend, long deadline) {
        if (watch == null) {
            return RunTime.until(deadline);
        }
        begun = System.nanoTime();
        boolean ended = deadline != Long.MAX_VALUE && plan.cells().stream().allMatch(cell -> cell.cell().own())
                && backend.endAt(deadline + REST);
        return new RunTime(deadline, ended ? REST : Long.MAX_VALUE,
                new Turns(plan.inTurn().size(), carries, watch::since, System::nanoTime, console::line).atMost(limit()),
                spoilt);
    }

    /** Says how long the trials took, and where the machine was too late for them to the end. */
    void trialsEnded() {
        if (watch == null) {
            return;
        }
        watch.close();
        optimiser.run();
        console.line("Trials finished in " + Console.time(System.nanoTime() - begun) + spoilt.longest()
                .map(longest -> ". The host was too busy for real trials with election timeouts of " + longest.text()
                        + ".")
                .orElse("."));
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
    }
}
