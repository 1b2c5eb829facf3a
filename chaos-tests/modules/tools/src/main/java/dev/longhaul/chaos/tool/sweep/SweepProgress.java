package dev.longhaul.chaos.tool.sweep;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.Timeouts;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A line for each finished cell, with how far the sweep is and how long the rest is likely to take. Used by all threads. */
final class SweepProgress {
    private static final double SECOND = 1e9;
    /** What a trial costs beside its messages, in messages; an orientation. */
    private static final double TRIAL = 500;
    /** From the start of a node to its first answer, ns. */
    private static final double START = 0.4 * SECOND;

    /** A window of writes, with placing its leader, ns. */
    private static final double WINDOW = 10 * SECOND;

    /** A fault that is named has a schedule without chance. */
    private static final Streams NO_DRAWS = new Streams(0);

    /** So many faults have room in a line. */
    private static final int TOLD = 3;

    private final SweepPlan plan;
    private final PrintStream out;
    private final long begun = System.nanoTime();
    private int done;
    private final int all;
    private double cost;
    private double left;

    SweepProgress(SweepPlan plan, List<Cell> unfinished, PrintStream out) {
        this.plan = plan;
        this.out = out;
        this.all = unfinished.size();
        this.left = unfinished.stream().mapToDouble(this::cost).sum();
    }

    /** About how many messages a cell takes; cells that end early take fewer. */
    double cost(Cell cell) {
        Extent extent = plan.extent();
        Timeouts timeouts = cell.timeouts();
        double rate = 2.0 * (plan.world(cell).nodes().size() - 1) / timeouts.heartbeat();
        double losses = extent.kinds().size() * (START + 5.0 * timeouts.max());
        double disturbances = extent.disturbances().stream().mapToDouble(one -> one.schedule()
                .schedule(plan.world(cell), timeouts, NO_DRAWS, Backend.SIMULATED).length()).sum();
        double writes = extent.writes() * plan.world(cell).nodesWith(NodeRole.VOTER).size() * (TRIAL + rate * WINDOW);
        return writes + extent.quiet() * rate + extent.most() * (TRIAL * extent.faults().size()
                + rate * (losses + disturbances));
    }

    synchronized void say(String text) {
        out.println(text);
        out.flush();
    }

    synchronized void finished(SimulatedCell twin) {
        done++;
        double own = cost(twin.cell());
        cost += own;
        left -= own;
        double seconds = (System.nanoTime() - begun) / SECOND;
        String progress = String.format(Locale.ROOT, "[%s] %d/%d, %s left", clock(seconds), done, all,
                clock(seconds * Math.max(0, left) / cost));
        say(String.format(Locale.ROOT, "%-26s %-32s %s", progress, twin.cell().label(), told(twin)));
    }

    private static String clock(double seconds) {
        long whole = Math.round(seconds);
        return String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60);
    }

    private static String told(SimulatedCell twin) {
        CellResult cell = SimulatedCells.result(twin);
        List<String> faults = new ArrayList<>();
        for (Recovery recovery : cell.recoveries()) {
            recovery.timeToLeader().median().ifPresent(median -> faults.add(
                    Words.kind(recovery.kind()) + ": time to leader "
                            + (median.beyond() ? "> " : "") + Numbers.duration(median.value()) + " (median, n = "
                            + median.n() + ")"));
        }
        for (Disturbance disturbance : SimulatedCells.disturbances(twin)) {
            faults.add(disturbance.fault() + ": elections in " + Numbers.percent(disturbance.elected().share())
                    + " of trials (n = " + disturbance.elected().n() + ")");
        }
        List<String> parts = new ArrayList<>(faults.subList(0, Math.min(TOLD, faults.size())));
        if (faults.size() > TOLD) {
            parts.add("and " + (faults.size() - TOLD) + " more faults");
        }
        if (twin.quiet().nanos() > 0) {
            parts.add(Numbers.significant(24 * cell.quiet().elections().perHour()) + " elections per day, no leader "
                    + Numbers.percent(cell.quiet().leaderlessShare()) + " of the time");
        }
        twin.violations().forEach(violation -> parts.add("UNSAFE: " + violation));
        return parts.isEmpty() ? "nothing measured" : String.join("; ", parts);
    }
}
