package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.cluster.SystemUnderTest;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.chaos.trial.Trial;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellAnalysis;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.run.JoinedCell;
import dev.longhaul.results.figure.run.Outages;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/**
 * Measures one cell in virtual time. Leaders are killed and cut off in turn, as in a real run: who leads next, and so how long it takes to replace it,
 * depends on how the one before was lost. The trials of each other kind run on clusters of their own. There is a fresh cluster every so often: logs
 * stay short, and the links are where real trials find them, near their base. Quiet operation runs on one cluster from beginning to end.
 */
public final class Twin {
    private static final long SECOND = 1_000_000_000L;
    /** Trials on one cluster. */
    static final int A_CLUSTER = 100;
    /** Every so many trials their precision is looked at. */
    private static final int LOOK = 50;
    /** After so many trials in a row without a leader the rest is left out. */
    private static final int HOPELESS = 20;
    /** Quiet operation is measured in pieces of this length, ns. */
    private static final long PIECE = 1800 * SECOND;
    /** A cell that was without a leader for so long, and for more than {@link Quiet#LEADERLESS_LIMIT}, is watched no more, ns. */
    private static final long LEADERLESS = 600 * SECOND;
    /** Attempts for each window of writes: one in three may find its leader in place. */
    private static final int ATTEMPTS = 3;

    private final World world;
    private final Cell cell;
    private final Extent extent;
    private final Streams random;
    private final Backend backend;
    private final Trials trials;
    private final RunHeader header;
    private final CellAnalysis analysis;
    private final CellAnalysis watched;
    private final List<Disturbance> disturbed = new ArrayList<>();
    private final List<String> broken = new ArrayList<>();
    private Outages outages = Outages.NONE;
    private final Stretch stretch;
    /** What stands in the nodes' place; empty: Longhaul's own nodes on Raft. */
    private final Optional<? extends SystemUnderTest> system;
    /** How many leaders were lost in each way: where nobody leads, each node has its turn. */
    private final Map<TrialKind, Integer> lost = new EnumMap<>(TrialKind.class);
    private int named;
    /** The most trials in a row without a leader. */
    private int mostInVain;
    /** The nodes that lead in turn before each fault; empty if elections alone choose the leader. */
    private List<Integer> rotation = List.of();

    private Twin(World world, Cell cell, Extent extent, long seed, Backend backend, Stretch stretch) {
        this(world, cell, extent, seed, backend, stretch, Optional.empty(),
                new Trials(cell.timeouts(), world, extent.clients()).timedBy(extent.timer()));
    }

    private Twin(World world, Cell cell, Extent extent, long seed, Backend backend, Stretch stretch,
            Optional<? extends SystemUnderTest> system, Trials trials) {
        this.system = system;
        this.trials = trials;
        this.world = world;
        this.cell = cell;
        this.extent = extent;
        this.random = new Streams(seed).named(cell.label());
        this.backend = backend;
        this.stretch = stretch;
        named = stretch.trials();
        header = header(seed, planned());
        analysis = new CellAnalysis(header, cell);
        watched = new CellAnalysis(header(seed, Map.of()), cell);
    }

    /**
     * Measures a cell on the caller's thread.
     *
     * @param cell of this world
     * @return the same for the same arguments, whatever runs beside it
     * @throws CancellationException if the thread is interrupted
     */
    public static SimulatedCell measure(World world, Cell cell, Extent extent, long seed) {
        return measure(world, Measured.NOTHING, cell, extent, seed);
    }

    /**
     * The same where links and disks are not just as usual.
     */
    public static SimulatedCell measure(World world, Measured measured, Cell cell, Extent extent, long seed) {
        return measure(world, measured, cell, extent, List.of(), seed);
    }

    /** Measures a cell, and moves the leader to the next node of {@code rotation} before each fault of a kind. */
    public static SimulatedCell measure(World world, Measured measured, Cell cell, Extent extent,
            List<Integer> rotation, long seed) {
        if (!cell.world().equals(world.name())) {
            throw new IllegalArgumentException(
                    "The configuration " + cell.label() + " does not belong to the topology " + world.name());
        }
        try (Backend backend = BackendFactory.simulated(Invariants::cheap, Map.of(world.name(), measured))) {
            Twin twin = new Twin(world, cell, extent, seed, backend, Stretch.WHOLE);
            twin.rotation = rotation;
            return twin.measure(seed);
        }
    }

    /** The totals of a cell, and its periods with two leaders as clients saw them, which the totals omit. */
    record Detailed(SimulatedCell totals, FigureSet.TwoLeaders twoLeaders) {}

    static Detailed inDetail(World world, Measured measured, Cell cell, Extent extent, List<Integer> rotation,
            long seed) {
        try (Backend backend = BackendFactory.simulated(Invariants::cheap, Map.of(world.name(), measured))) {
            Twin twin = new Twin(world, cell, extent, seed, backend, Stretch.WHOLE);
            twin.rotation = rotation;
            return new Detailed(twin.measure(seed), FigureSet.ofTotals(twin.analysis.result()).twoLeaders());
        }
    }

    /**
     * The same of a system that is described, and that virtual time has.
     *
     * @param plan of the cell; its clients do what they do there
     */
    public static SimulatedCell measure(World world, Measured measured, CellPlan plan, Extent extent, long seed) {
        try (Backend backend = BackendFactory.simulated(Invariants::cheap, Map.of(world.name(), measured))) {
            return new Twin(world, plan.cell(), extent, seed, backend, Stretch.WHOLE, plan.system().described(),
                    plan.in(world).withProbes(0)).measure(seed);
        }
    }

    /**
     * Measures a stretch of a cell: those of {@link Stretch#of} together, joined by {@link JoinedCell#of}, are what the whole cell is.
     *
     * @return empty if the trials before it may have ended the cell's measurement early, or it does: the cell has to be measured whole
     */
    public static Optional<SimulatedCell> measure(World world, Cell cell, Extent extent, long seed, Stretch stretch) {
        try (Backend backend = BackendFactory.simulated(Invariants::cheap, Map.of(), stretch.clusters())) {
            Twin twin = new Twin(world, cell, extent, seed, backend, stretch);
            SimulatedCell part = twin.measure(seed);
            // as many in vain as end it are at least half on one side of any cut
            return Optional.of(part).filter(p -> p.violations().isEmpty() && 2 * twin.mostInVain < HOPELESS);
        }
    }

    /** Runs one trial on a new cluster of built-in nodes, and returns the lines that it recorded. */
    public static Run record(Trials trials, ElectionTimer timer, Trial trial, Streams random) {
        Cell cell = new Cell(trials.world().name(), trials.timeouts(), "all");
        Extent extent = Extent.of(1, 0, trials.clients()).timedBy(timer);
        try (Backend backend = BackendFactory.simulated(Invariants::cheap)) {
            Twin twin = new Twin(trials.world(), cell, extent, random.seed(), backend, Stretch.WHOLE);
            try (TwinCluster cluster = twin.open(random)) {
                return cluster.record(TrialKind.SCHEDULE, twin.name(), trial, random, 0);
            }
        }
    }

    private Map<TrialKind, Integer> planned() {
        Map<TrialKind, Integer> planned = new EnumMap<>(TrialKind.class);
        extent.kinds().forEach(kind -> planned.put(kind, extent.most()));
        if (!extent.disturbances().isEmpty()) {
            planned.put(TrialKind.SCHEDULE, extent.most() * extent.disturbances().size());
        }
        if (extent.writes() > 0) {
            planned.put(TrialKind.WRITES, extent.writes() * world.nodesWith(NodeRole.VOTER).size());
        }
        return planned;
    }

    private RunHeader header(long seed, Map<TrialKind, Integer> planned) {
        return new RunHeader(RunHeader.FORMAT, "twin", "", "", seed, backend.name(), backend.reason(),
                backend.facts(), List.of(WorldRecords.of(world)),
                system.map(one -> record(one.name())).stream().toList(),
                List.of(new PlannedCell(cell, planned, List.of())), Map.of(), Map.of(), Map.of(), "running", -1, 0, 0,
                List.of(), List.of(), backend.description(), Map.of());
    }

    /** What its measures ask: whether anybody ever leads. */
    private SystemRecord record(String name) {
        return new SystemRecord(name, name, "", "", "", "", cell.timeouts(), false, FollowerTimer.RESET, Map.of(),
                trials.traits().leaderless());
    }

    private SimulatedCell measure(long seed) {
        int series = 0;
        for (List<TrialKind> kinds : extent.rounds()) {
            if (stretch.isOf(series++)) {
                unlessBroken(Extent.IN_TURN.containsAll(kinds) ? "leader failures" : kinds.get(0).toString(),
                        () -> lose(kinds));
            }
        }
        for (NamedSchedule disturbance : extent.disturbances()) {
            if (stretch.isOf(series++)) {
                unlessBroken(disturbance.name(), () -> disturb(disturbance));
            }
        }
        if (extent.quiet() > 0 && stretch.isOf(series)) {
            unlessBroken(TrialKind.QUIET.toString(), this::watch);
        }
        if (extent.writes() > 0 && stretch.isOf(series)) {
            unlessBroken(TrialKind.WRITES.toString(), this::write);
        }
        List.of(analysis, watched).forEach(part -> part.violations().forEach(found -> broken.add(found.detail())));
        return SimulatedCells.record(analysis.result(), disturbed, watched.result(), outages, trials::cap, seed,
                backend.now(),
                backend.events(), broken);
    }

    /** What an invariant of the simulator finds is the result of the cell, not a failure of the harness. */
    private void unlessBroken(String what, Runnable part) {
        try {
            part.run();
        } catch (Violation violation) {
            broken.add(what + ": " + violation.getMessage());
        }
    }

    /** One trial of each kind after the other, each until all have run, or they are precise enough, or hopeless. */
    private void lose(List<TrialKind> kinds) {
        List<TrialKind> left = new ArrayList<>(kinds);
        Map<TrialKind, Integer> inVain = new EnumMap<>(TrialKind.class);
        repeat(random.named(kinds.toString()), A_CLUSTER / kinds.size(), (cluster, draws) -> {
            boolean any = false;
            for (TrialKind kind : List.copyOf(left)) {
                String name = name();
                int before = lost.merge(kind, 1, Integer::sum) - 1;
                if (!rotation.isEmpty()) {
                    cluster.moveLeader(trials, rotation.get(before % rotation.size()));
                }
                boolean found = foundLeader(cluster.run(kind, name, trials.fault(kind, name, before),
                        draws.named(kind.name()), trials.cap(kind)));
                any |= found;
                inVain.put(kind, found ? 0 : inVain.getOrDefault(kind, 0) + 1);
                mostInVain = Math.max(mostInVain, inVain.get(kind));
                left.removeIf(one -> inVain.getOrDefault(one, 0) == HOPELESS);
            }
            return any;
        }, () -> {
            left.removeIf(this::precise);
            return left.isEmpty();
        });
    }

    private void disturb(NamedSchedule disturbance) {
        Streams streams = random.named("disturbance " + disturbance.name());
        Schedule schedule = disturbance.schedule().schedule(world, cell.timeouts(), streams, backend.name());
        DisturbanceTally tally = new DisturbanceTally(disturbance.name(), extent.most());
        try {
            repeat(streams, A_CLUSTER, (cluster, draws) -> {
                String name = name();
                TrialResult result = cluster.run(TrialKind.SCHEDULE, name, trials.schedule(schedule, name), draws, 0);
                tally.accept(result);
                return foundLeader(result);
            }, () -> tally.precise(extent.precision()));
        } finally {
            disturbed.add(tally.result());
        }
    }

    /** One trial on a cluster, or some. */
    private interface Attempt {
        /** Whether a leader was found. */
        boolean run(TwinCluster cluster, Streams draws);
    }

    /**
     * Goes on until there were as many as may be, or they are precise enough, or hopeless.
     *
     * @param each how many there are on one cluster
     */
    private void repeat(Streams streams, int each, Attempt attempt, BooleanSupplier precise) {
        int inVain = 0;
        int end = Math.min(stretch.to(), extent.most());
        for (int begun = stretch.from(); begun < end && inVain < HOPELESS && !enough(begun, precise);) {
            try (TwinCluster cluster = open(streams.named("cluster " + begun))) {
                do {
                    inVain = attempt.run(cluster, streams.named("trial " + begun)) ? 0 : inVain + 1;
                    mostInVain = Math.max(mostInVain, inVain);
                    begun++;
                } while (begun < end && begun % each != 0 && inVain < HOPELESS
                        && !enough(begun, precise));
            }
        }
    }

    private boolean enough(int begun, BooleanSupplier precise) {
        return extent.precision() > 0 && begun >= extent.least() && (begun - extent.least()) % LOOK == 0
                && precise.getAsBoolean();
    }

    private static boolean foundLeader(TrialResult result) {
        Outcome outcome = result.trial().outcome();
        return outcome != Outcome.CENSORED && outcome != Outcome.FAILED_TO_START;
    }

    private boolean precise(TrialKind kind) {
        Sample sample = analysis.timeToLeader(kind);
        Optional<Quantile> quantile = extent.quantile() == 0.5 ? sample.median() : sample.p99();
        return quantile.filter(q -> !q.beyond() && q.interval().bounded())
                .filter(q -> q.interval().high() - q.interval().low() <= 2 * extent.precision() * q.value())
                .isPresent();
    }

    private void watch() {
        Streams streams = random.named(TrialKind.QUIET.name());
        try (TwinCluster cluster = new TwinCluster(backend, world, cell, system, extent.timer(), header, watched,
                streams.named("cluster"))) {
            // the first election is no quiet operation
            cluster.awaitLeader(trials.cap(TrialKind.COLD_START));
            long watched = 0;
            long leaderless = 0;
            int elections = 0;
            int pieces = 0;
            while (watched < extent.quiet() && elections < extent.elections()
                    && (leaderless < LEADERLESS || leaderless <= Quiet.LEADERLESS_LIMIT * watched)) {
                TrialResult seen = cluster.run(TrialKind.QUIET, name(),
                        trials.quiet(Math.min(PIECE, extent.quiet() - watched)), streams.named("trial " + pieces++),
                        0);
                Span window = new Span(seen.trial().phases().from(), seen.trial().phases().to());
                watched += window.length();
                for (Span span : seen.leaderless()) {
                    long outage = window.overlap(span);
                    leaderless += outage;
                    outages = outage > 0 ? outages.with(outage) : outages;
                }
                elections += seen.elections().size();
            }
        }
    }

    private void write() {
        Streams streams = random.named(TrialKind.WRITES.name());
        try (TwinCluster cluster = open(streams.named("cluster"))) {
            for (int leader : world.nodesWith(NodeRole.VOTER)) {
                int valid = 0;
                for (int i = 0; i < ATTEMPTS * extent.writes() && valid < extent.writes(); i++) {
                    String name = name();
                    TrialResult result = cluster.run(TrialKind.WRITES, name, trials.writes(leader, name),
                            streams.named("trial " + leader + "." + i), 0);
                    if (!foundLeader(result)) {
                        return;
                    }
                    valid += result.trial().valid() && result.trial().phases().from() > 0 ? 1 : 0;
                }
            }
        }
    }

    private TwinCluster open(Streams streams) {
        return new TwinCluster(backend, world, cell, system, extent.timer(), header, analysis, streams);
    }

    private String name() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("Interrupted while simulating " + cell.label());
        }
        return "t" + ++named;
    }
}
