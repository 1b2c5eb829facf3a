package dev.longhaul.chaos.tool.distance;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.DisturbanceChoices;
import dev.longhaul.chaos.input.SystemChoice;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.input.schedule.Schedule.Step;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.product.descriptor.Timing;
import dev.longhaul.chaos.runner.simulation.DistanceSimulation;
import dev.longhaul.chaos.runner.simulation.NamedSchedule;
import dev.longhaul.chaos.runner.simulation.Workers;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.RoundTripPage;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.study.DistancePage;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SimulatedCell.DisturbanceTotals;
import dev.longhaul.results.record.SweepHeader;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/** Measures each system at each round trip in virtual time, with the system's own rule of timers. */
public final class SimulatedDistances {
    /** The worlds, in the directory. */
    public static final String WORLDS = "worlds";
    private static final long SECOND = 1_000_000_000L;
    private static final int MOST_ELECTIONS = 400;

    private final DistancePlan plan;
    private final Effort effort;
    private final PrintStream out;

    /**
     * How much is simulated at each round trip.
     *
     * @param losses partitions of the leader, and as many pauses
     * @param heartbeats of operation without a fault, for a month at most: they are what takes time
     * @param writes windows of writes under each leader
     * @param minutes of each kind and share of bad links, where these are simulated
     */
    public record Effort(int losses, long heartbeats, int writes, int minutes) {
        /** A minute or two for a system. */
        public static final Effort USUAL = new Effort(300, 8_000_000, 3, 100);
    }

    /** @param out told of each round trip */
    public SimulatedDistances(DistancePlan plan, Effort effort, PrintStream out) {
        this.plan = plan;
        this.effort = effort;
        this.out = out;
    }

    private record Task(long rtt, World world, Cell cell, SystemChoice system) {}

    /**
     * Measures them, many at a time, and keeps them in the directory.
     *
     * @param version of this program
     * @param command the line that repeats it
     * @throws IOException if the directory cannot be written to
     * @throws InterruptedException if this thread is interrupted; what was finished is kept
     */
    public void run(Path directory, String version, String command) throws IOException, InterruptedException {
        World own = plan.topology().isPresent()
                ? plan.topology().get()
                : EvenWorld.write(directory.resolve(WORLDS), plan.evenRtt());
        SortedMap<Long, World> worlds = new TreeMap<>();
        plan.distances().forEach(rtt -> worlds.put(rtt, named(Distances.at(own, rtt), EvenWorld.name(rtt))));
        List<Task> tasks = new ArrayList<>();
        TreeMap<String, String> settings = new TreeMap<>();
        plan.topology().ifPresent(world -> settings.put(DistancePage.TOPOLOGY, world.name()));
        for (SystemChoice system : plan.systems()) {
            for (Timeouts set : system.timeouts()) {
                settings.put(system.name() + " " + set.label(), told(system, set));
                worlds.forEach((rtt, world) -> tasks
                        .add(new Task(rtt, world, new Cell(world.name(), system.name(), set, "all"), system)));
            }
        }
        tasks.forEach(task -> settings.put(DistancePage.timerKey(task.cell),
                timer(task.system).name().toLowerCase(Locale.ROOT)));
        SweepHeader header = new SweepHeader(SweepHeader.FORMAT, "Effect of inter-region RTT",
                RoundTripPage.FILE,
                command, version, plan.seed(), command, settings,
                worlds.values().stream().map(WorldRecords::of).toList(),
                tasks.stream().map(Task::cell).toList());
        try (SweepDirectory kept = SweepDirectory.open(directory, header)) {
            measure(own, tasks, kept);
        }
        out.println(Words.SIMULATED_RATES);
    }

    private void measure(World own, List<Task> tasks, SweepDirectory kept) throws IOException, InterruptedException {
        int threads = Math.min(tasks.size(), Runtime.getRuntime().availableProcessors());
        AtomicInteger done = new AtomicInteger();
        new Workers("longhaul-distance", threads, cause -> "The simulation of an RTT failed: " + cause)
                .run(tasks.stream().<Callable<SimulatedCell>>map(task -> () -> measured(own, task)).toList(), cell -> {
                    kept.accept(cell);
                    out.println("[" + done.incrementAndGet() + "/" + tasks.size() + " simulated] " + told(cell));
                    out.flush();
                });
    }

    /** A sweep's directory tells its topologies apart by name. */
    private static World named(World world, String name) {
        return new World(name, world.title(), world.nodes(), world.clients(), world.oneWay(), world.jitterShare(),
                world.drift(), world.episodes(), world.sources(), world.roles(), world.loss(), world.packets(),
                world.exposure(), world.spare(), world.processes());
    }

    private SimulatedCell measured(World own, Task task) {
        NamedSchedule pause = new NamedSchedule("pause", new ScheduleChoice.Once("pause",
                Step.at(SECOND, new Fault.Pause(Target.LEADER), Pauses.USUAL)));
        DistanceSimulation simulation = new DistanceSimulation(own, task.system, task.cell, List.of(),
                ClientChoices.USUAL, DisturbanceChoices.usual(own), plan.seed());
        SimulatedCell cell = simulation.at(task.rtt, new DistanceSimulation.Effort(FigureSet.LEADER_FAILURES,
                List.of(pause), effort.losses, effort.heartbeats, MOST_ELECTIONS, effort.writes, false));
        List<DisturbanceTotals> disturbed = new ArrayList<>(cell.disturbances());
        if (plan.withBadLinks().contains(task.rtt)) {
            Cell played = new Cell(task.world.name(), simulation.timeouts(), "all");
            disturbed.addAll(new BadMinutes(task.world, played, task.system.simulated().timer(), effort.minutes,
                    plan.seed()).measure());
        }
        return new SimulatedCell(task.cell, cell.seed(), cell.span(), cell.events(), cell.kinds(), cell.lostRegions(),
                disturbed, cell.quiet(), cell.writes(), cell.violations(), cell.distance());
    }

    private static Optional<Timing> timing(SystemChoice system) {
        return system.described().flatMap(described -> described.descriptor().timing());
    }

    private static FollowerTimer timer(SystemChoice system) {
        FollowerTimer builtIn = system.timer() == ElectionTimer.RESET
                ? FollowerTimer.RESET
                : FollowerTimer.LAST_CONTACT;
        return timing(system).map(Timing::timer).orElse(builtIn);
    }

    private static String told(SystemChoice system, Timeouts set) {
        String name = system.described().map(described -> described.name() + " " + described.descriptor().version()
                + ", " + timing(system).orElseThrow().words(set)).orElse("Built-in node, " + set.label() + " ms");
        return name + ": " + timer(system).text(set);
    }

    private static String told(SimulatedCell cell) {
        return cell.cell().system() + " " + cell.cell().timeouts().label() + ", RTT " + cell.cell().world() + ": "
                + (cell.quiet().elections() == 0 ? "no election" : cell.quiet().elections() + " elections") + " in "
                + Numbers.duration(cell.quiet().nanos()) + " of steady state"
                + (cell.violations().isEmpty() ? "" : "; UNSAFE: " + String.join("; ", cell.violations()));
    }
}
