package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.input.DistanceChoices;
import dev.longhaul.chaos.input.DisturbanceChoices;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.simulation.DistanceSimulation;
import dev.longhaul.chaos.runner.simulation.DistanceSimulation.Effort;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.MeasuredSyncs;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.store.RunWriter;
import dev.longhaul.results.verdict.DistanceRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Simulates the lines of the distance charts, after a run's trials and never beside them. */
record DistanceLines(RunConfig config, Plan plan, RunWriter writer, Console console) {

    /** In milliseconds, from one rack to beyond any link on earth. */
    private static final List<Long> RANGE = List.of(1L, 10L, 30L, 100L, 300L, 1000L, 2000L);
    /** Each halves the ratio between the last RTT that holds and the first that breaks, on a logarithmic scale. */
    private static final int BISECTIONS = 3;
    private static final Effort SETTING = new Effort(FigureSet.LEADER_FAILURES, List.of(), 45, 40_000, 50, 1, true);
    /** Like the trials at other distances. */
    private static final Effort MEASURED = new Effort(List.of(TrialKind.CUT_OFF), List.of(), 90, 40_000, 50, 1, false);
    /** A control only shows split-brain. */
    private static final Effort CONTROL = new Effort(List.of(TrialKind.CUT_OFF), List.of(), 6, 0, 1, 0, true);

    /**
     * @param now nanoseconds since the run's origin
     * @throws IOException if the run's trials cannot be read back
     */
    void run(long now) throws IOException {
        Map<CellPlan, World> chosen = new LinkedHashMap<>();
        plan.worlds().forEach(world -> world.cells().stream().filter(cell -> hasLine(world.world(), cell))
                .forEach(cell -> chosen.put(cell, world.world())));
        if (chosen.isEmpty()) {
            return;
        }
        List<Long> syncs = MeasuredSyncs.of(RunReader.trials(writer.directory()), RunReader.events(writer.directory()));
        List<Callable<List<Measurement>>> tasks = new ArrayList<>();
        chosen.forEach((cell, world) -> tasks.add(() -> line(world, cell, syncs).stream()
                .<Measurement>map(point -> new Measurement.SimulatedDistance(now, "", "", cell.cell(), point))
                .toList()));
        long begun = System.nanoTime();
        try {
            new Workers("longhaul-distance", Runtime.getRuntime().availableProcessors(),
                    cause -> "a simulation failed: " + cause).run(tasks, line -> line.forEach(writer::accept));
            console.detail("Simulated other distances in " + Console.time(System.nanoTime() - begun) + ".");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasLine(World world, CellPlan cell) {
        if (!cell.share().primary() || !cell.system().hasElectionTimer() || !DistanceChoices.stretches(config, world)) {
            return false;
        }
        boolean failovers = FigureSet.LEADER_FAILURES.stream().anyMatch(cell.share().whole()::containsKey);
        boolean simulated = cell.cell().own() && config.get(Settings.TWIN) > 0 && cell.fill().isEmpty();
        return !cell.distances().isEmpty() || simulated && failovers;
    }

    private Collection<SimulatedCell> line(World world, CellPlan cell, List<Long> syncs) {
        boolean control = !cell.cell().protection().equals(config.protection()) && cell.cell().own();
        List<DisturbanceKind> disturbances = control ? List.of() : DisturbanceChoices.usual(world);
        DistanceSimulation simulation = new DistanceSimulation(world, cell.system(), cell.cell(), syncs,
                cell.workload(), disturbances, config.seed());
        Optional<List<Long>> given = config.find(Settings.DISTANCES);
        boolean searches = cell.distances().isEmpty() && given.isEmpty();
        SortedSet<Long> rtts = new TreeSet<>(searches
                ? RANGE.stream().map(TimeUnit.MILLISECONDS::toNanos).toList()
                : given.orElse(cell.distances()));
        long own = Distances.longest(world);
        rtts.add(own);
        Effort effort = cell.distances().isEmpty() ? SETTING : MEASURED;
        SortedMap<Long, SimulatedCell> points = new TreeMap<>();
        for (long rtt : rtts) {
            points.put(rtt, simulation.at(rtt, control ? CONTROL : effort));
            boolean hopeless = control ? rtt > simulation.timeouts().min() : breaks(world, points.get(rtt));
            if (searches && hopeless) {
                break;
            }
        }
        if (searches && !control) {
            bisect(simulation, points);
        }
        return points.values();
    }

    /** Narrows the gap before the last point, if that one breaks. */
    private void bisect(DistanceSimulation simulation, SortedMap<Long, SimulatedCell> points) {
        long broken = points.lastKey();
        if (points.size() == 1 || !breaks(simulation.own(), points.get(broken))) {
            return;
        }
        long holds = points.headMap(broken).lastKey();
        for (int step = 0; step < BISECTIONS; step++) {
            long middle = DistanceChoices.round(Math.sqrt((double) holds * broken));
            if (middle <= holds || middle >= broken) {
                return;
            }
            points.put(middle, simulation.at(middle, SETTING));
            if (breaks(simulation.own(), points.get(middle))) {
                broken = middle;
            } else {
                holds = middle;
            }
        }
    }

    private boolean breaks(World world, SimulatedCell point) {
        DistancePoint figures = DistancePoint.simulated(point, WorldRecords.of(world));
        return !DistanceRule.simulated(figures, config.objectives()).missed().isEmpty();
    }
}
