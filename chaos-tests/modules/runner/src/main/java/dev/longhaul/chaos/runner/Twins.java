package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.console.Progress;
import dev.longhaul.chaos.runner.console.TrialWords;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.MeasuredPlaces;
import dev.longhaul.chaos.runner.simulation.SimulatedTolerance;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TwinRecord;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/** The simulated twin of each cell of a run: after its real trials, never beside them, on all cores. */
final class Twins {
    /** Failovers of each kind. A p99 needs 299 for its upper bound, and this number divides among 2, 3 or 5 regions. */
    static final int FAILOVERS = 330;
    /** Elections that end the quiet operation early. */
    private static final int ELECTIONS = 400;

    private final Plan plan;
    private final long seed;
    private final long quiet;
    private final RunWriter writer;
    private final Console console;
    private final ElectionTimer timer;
    private final AtomicInteger simulated = new AtomicInteger();
    private int written;

    /**
     * @param quiet nanoseconds of quiet operation
     * @param timer what sets the election timers of the nodes
     */
    Twins(Plan plan, long seed, long quiet, ElectionTimer timer, RunWriter writer, Console console) {
        this.timer = timer;
        this.plan = plan;
        this.seed = seed;
        this.quiet = quiet;
        this.writer = writer;
        this.console = console;
    }

    /** @param place where it was simulated */
    private record Result(SimulatedCell cell, Measured place, List<Tolerance> tolerances, long wall) {}

    /**
     * Over links and on disks as they were measured in the run; where it was simulated, too, as asked.
     *
     * @param now when they begin, ns since the run's origin
     * @param taken how many names of simulations are taken
     * @throws IOException if the run's trials cannot be read back
     */
    void run(long now, int taken) throws IOException {
        written = taken;
        Map<String, Measured> places = MeasuredPlaces.of(plan.worlds().stream().map(WorldPlan::world).toList(),
                RunReader.trials(writer.directory()), RunReader.events(writer.directory()));
        long begun = System.nanoTime();
        List<Callable<Result>> tasks = new ArrayList<>();
        // Failovers take the longest to simulate where the nodes are far apart, so those start first.
        for (WorldPlan world : plan.worlds().stream().sorted(Comparator.comparingLong(WorldPlan::longestRtt).reversed())
                .toList()) {
            Measured place = places.get(world.world().name());
            world.cells().stream().filter(cell -> cell.system().isSimulated() && cell.share().primary())
                    .map(cell -> cell.with(cell.share().whole()))
                    .forEach(cell -> tasks.add(() -> measure(world.world(), place, cell)));
        }
        if (tasks.isEmpty()) {
            return;
        }
        console.line("Simulating " + TrialWords.count(tasks.size(), "configuration") + " to collect larger samples.");
        console.beginPhase(
                () -> Progress.byPace("simulations", simulated.get(), tasks.size(), System.nanoTime() - begun));
        try {
            new Workers("longhaul-twin", Runtime.getRuntime().availableProcessors(),
                    cause -> "a simulation failed: " + cause).run(tasks, result -> write(result, now));
            console.detail("Simulations finished in " + Console.time(System.nanoTime() - begun) + ".");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            console.endPhase();
        }
    }

    private Result measure(World world, Measured place, CellPlan cell) {
        long begun = System.nanoTime();
        // The failover time depends on the leader's region, so the simulation needs the same mix as the real trials.
        List<Integer> rotation = cell.leaderRegions(world).stream().flatMap(region -> world
                .nodesWith(NodeRole.VOTER).stream().filter(node -> world.nodes().get(node).equals(region)).limit(1))
                .toList();
        SimulatedCell result = cell.system().hasDescriptor()
                ? Twin.measure(world, place, cell, extent(cell, 0, FAILOVERS), seed)
                : Twin.measure(world, place, cell.cell(), extent(cell, quiet, FAILOVERS).timedBy(timer), rotation,
                        seed);
        List<Tolerance> tolerances = cell.disturbances().stream()
                .map(kind -> SimulatedTolerance.measure(world, place, cell.cell(), timer,
                        cell.in(world).clients(), cell.workload(), kind, seed))
                .toList();
        simulated.incrementAndGet();
        return new Result(result, place, tolerances, System.nanoTime() - begun);
    }

    /** Of what the real trials of the cell do, more: clients that work reset the timers of followers as theirs do. */
    static Extent extent(CellPlan cell, long quiet, int failovers) {
        List<TrialKind> kinds = Extent.KINDS.stream().filter(kind -> cell.count(kind) > 0).toList();
        return new Extent(kinds, failovers, failovers, 0, 0.5,
                cell.underLoad() ? Clients.WORKING : Clients.RESTING, quiet, ELECTIONS, 0);
    }

    private void write(Result measured, long now) {
        TwinRecord twin = SimulatedCells.twin(measured.cell(), measured.place().syncs(), now, "twin" + ++written,
                measured.wall());
        measured.place().links().forEach((link, delay) -> writer.accept(new DelayChange(now, twin.cluster(), "",
                link.from().index(), link.to().index(), delay, DelayChange.MEASURED)));
        measured.tolerances().stream().flatMap(tolerance -> tolerance.injections().stream())
                .forEach(one -> writer.accept(new Measurement.Injection(now, twin.cluster(), "", one.length(),
                        one.disturbance(), one.size(), one.election(), one.inferred(), one.downtime(), one.winner())));
        writer.accept(twin);
        console.detail(told(twin));
        measured.cell().violations()
                .forEach(violation -> console.line(twin.cell().label() + ": VIOLATED in simulation: " + violation));
    }

    private static String told(TwinRecord twin) {
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT, "simulated %-32s ", twin.cell().label()));
        for (TwinRecord.Loss loss : twin.losses()) {
            text.append(Words.kind(loss.kind())).append(": ").append(loss(loss)).append("; ");
        }
        if (twin.quiet() > 0) {
            text.append(String.format(Locale.ROOT, "%d elections in %.1f days, %.1f%% of the time without a leader ",
                    twin.elections(), twin.quiet() / 8.64e13, 100.0 * twin.leaderless() / twin.quiet()));
        }
        text.append(String.format(Locale.ROOT, "(%.1f s)", twin.wall() / 1e9));
        return text.toString();
    }

    private static String loss(TwinRecord.Loss loss) {
        List<Long> times = loss.times();
        if (loss.n() == 0) {
            return "writes resumed, p99 " + Console.time(loss.firstWriteP99());
        }
        return times.size() <= loss.censored()
                ? "no leader in " + loss.censored() + " of " + loss.n()
                : "median " + Console.time(times.get(times.size() / 2)) + ", p99 "
                        + Console.time(times.get((int) Math.min(times.size() - 1L, Math.round(0.99 * times.size()))))
                        + ", n = " + loss.n();
    }
}
