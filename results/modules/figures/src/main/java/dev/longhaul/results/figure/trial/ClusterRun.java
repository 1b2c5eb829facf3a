package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Lateness;
import dev.longhaul.results.figure.downtime.Timeline;
import dev.longhaul.results.figure.downtime.Timelines;
import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.ElectionObserver;
import dev.longhaul.results.figure.election.Findings;
import dev.longhaul.results.figure.election.Fold;
import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ProbeWrites;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/** One cluster of a recorded run, or a part of it: its lines in order of time, and what the fold over them found. */
public final class ClusterRun {
    private static final Comparator<RunEvent> BY_EVENT = (a, b) -> a.t() == b.t()
            ? Integer.compare(a.node(), b.node())
            : Long.compare(a.t(), b.t());
    private static final Comparator<FaultRecord> BY_FAULT = (a, b) -> Long.compare(a.inEffect(), b.inEffect());
    private static final Comparator<DelayChange> BY_CHANGE = (a, b) -> Long.compare(a.t(), b.t());
    private static final Comparator<Operation> BY_OPERATION = (a, b) -> a.t() == b.t()
            ? Integer.compare(a.process(), b.process())
            : Long.compare(a.t(), b.t());
    private static final Comparator<Probe> BY_PROBE = Comparator.comparingLong(Probe::t);
    private static final Comparator<Step> BY_STEP = (a, b) -> Long.compare(a.t(), b.t());

    public final String cluster;
    public final Cell cell;
    public final WorldRecord world;
    /** Whether no node ever leads: all that is about leaders says nothing of it. */
    public final boolean leaderless;
    /** Whether the user's commands injected its faults. */
    final boolean existing;
    final FollowerTimer timer;
    public final List<TrialRecord> trials;
    public final List<RunEvent> events;
    /** Of its events. */
    final List<RunEvent.RoleChanged> roles = new ArrayList<>();
    final List<RunEvent.Stall> stalled = new ArrayList<>();
    final List<FaultRecord> faults;
    final List<DelayChange> links;
    /** By intended start. */
    public final List<Operation> operations;
    public final Findings found;
    /** Largest error of a node's clock, ns; empty where the nodes' clock is the harness's. */
    public final OptionalLong clockError;
    /** All that is known about the leaders of a Compose project; empty for other systems. */
    public final LeaderClaims claims;
    private final long longest;
    private final Map<String, FaultRecord> firstFaults = new HashMap<>();
    private final Map<String, Long> usualWrites = new HashMap<>();
    private Stalls stalls;
    private SteadyState steadyState;
    private ProbeWrites probeWrites;
    final Lateness lateness;
    /** By the time at which they were due. */
    public final List<Probe> probes;
    private final Run run;

    private ClusterRun(WorldRecord world, List<TrialRecord> trials, Lines lines, Lateness lateness,
            Run run, Fold fold) {
        this.run = run;
        this.probes = sorted(lines.probes(), BY_PROBE);
        this.lateness = lateness;
        this.cluster = trials.get(0).cluster();
        this.cell = trials.get(0).cell();
        this.world = world;
        this.leaderless = fold.leaderless;
        this.existing = run.header().existingCluster(cell);
        this.timer = fold.timer;
        this.trials = trials;
        this.faults = sorted(lines.faults(), BY_FAULT);
        this.faults.removeIf(f -> f.inEffect() <= 0 || f.nature() == FaultNature.RESTART);
        this.faults.forEach(fault -> firstFaults.putIfAbsent(fault.trial(), fault));
        this.links = sorted(lines.links(), BY_CHANGE);
        this.operations = sorted(lines.operations(), BY_OPERATION);
        this.longest = operations.isEmpty()
                ? 0
                : operations.stream().mapToLong(o -> o.end() - o.t()).max().orElseThrow();
        this.events = inOrder(lines.events()) ? lines.events() : sorted(lines.events(), BY_EVENT);
        this.clockError = clockError(events);
        this.claims = new LeaderClaims(leaderless ? events : List.of());
        this.found = fold.next();
        fold(events, fold.observer);
    }

    /** Largest error of a node's clock in these events, ns; empty where none was estimated. */
    public static OptionalLong clockError(List<RunEvent> events) {
        OptionalLong largest = OptionalLong.empty();
        for (RunEvent event : events) {
            if (event instanceof RunEvent.ClockOffset offset && offset.error() > largest.orElse(Long.MIN_VALUE)) {
                largest = OptionalLong.of(offset.error());
            }
        }
        return largest;
    }

    /** The lines of one cluster by their kind. */
    private record Lines(List<RunEvent> events, List<FaultRecord> faults, List<DelayChange> links,
            List<Operation> operations, List<Probe> probes) {
        Lines() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /**
     * The clusters of a run that completed a trial, in order of their first trial.
     *
     * @throws IllegalArgumentException if a trial names a world that the header has not, or a line a node that the world has not
     */
    public static List<ClusterRun> of(Run run) {
        Map<String, List<TrialRecord>> trials = new LinkedHashMap<>();
        run.trials().stream().sorted(Comparator.comparingLong(TrialRecord::t))
                .forEach(t -> trials.computeIfAbsent(t.cluster(), c -> new ArrayList<>()).add(t));
        Map<String, Lines> lines = new LinkedHashMap<>();
        trials.keySet().forEach(cluster -> lines.put(cluster, new Lines()));
        add(lines, run.events(), Lines::events);
        add(lines, run.faults(), Lines::faults);
        add(lines, run.links(), Lines::links);
        add(lines, run.operations(), Lines::operations);
        add(lines, run.probes(), Lines::probes);
        Lateness lateness = Lateness.of(run);

        return trials.values().stream().map(list -> {
            TrialRecord first = list.get(0);
            WorldRecord world = world(run, first);
            return new ClusterRun(world, list, lines.get(first.cluster()), lateness, run,
                    new Fold(run.header(), first.cluster(), world, first.cell()));
        }).toList();
    }

    private static <T extends RunLine> void add(Map<String, Lines> lines, List<T> from, Function<Lines, List<T>> to) {
        for (T line : from) {
            Lines own = lines.get(line.cluster());
            if (own != null) {
                to.apply(own).add(line);
            }
        }
    }

    /**
     * A part of one cluster: a trial and the lines since the part before, all of this cluster.
     *
     * @param fold that of the parts before
     * @throws IllegalArgumentException as {@link #of}, and if the part is older than what was folded before
     */
    public static ClusterRun part(Run part, Fold fold) {
        return new ClusterRun(world(part, part.trials().get(0)), part.trials(),
                new Lines(part.events(), part.faults(), part.links(), part.operations(), part.probes()),
                Lateness.of(part), part, fold);
    }

    /** The fault of a trial: the first that took effect in it. The cuts that place the leader of a window of writes are over before that. */
    public Optional<FaultRecord> fault(TrialRecord trial) {
        return trial.kind() == TrialKind.WRITES
                ? Optional.empty()
                : Optional.ofNullable(firstFaults.get(trial.trial()));
    }

    List<FaultRecord> faults(TrialRecord trial) {
        return faults.stream().filter(fault -> fault.trial().equals(trial.trial())).toList();
    }

    /** Returns when each leader was recognized, or when a Compose service claimed to be one. */
    List<Observation.Recognised> leaders() {
        return leaderless ? claims.leaders() : found.recognised;
    }

    List<Election> elections() {
        return leaderless ? claims.elections(cluster) : found.elections;
    }

    /** Returns the periods in which several nodes had the role of leader. */
    List<DualLeader> overlaps() {
        return leaderless ? claims.overlaps(cluster, trials.get(trials.size() - 1).phases().end()) : found.duals;
    }

    Timeline timeline() {
        return Timelines.of(run).timeline(trials.get(0));
    }

    /** Operations that were meant to start in the span. */
    public List<Operation> operations(Span span) {
        return InOrder.between(operations, Operation::t, span.from(), span.to());
    }

    /** Operations that were under way in the span. */
    List<Operation> underWay(Span span) {
        return InOrder.between(operations, Operation::t, span.from() - longest, span.to());
    }

    /** {@link ServedWindows#usual} of a client, in all that is here. */
    long usualWrite(String client) {
        return usualWrites.computeIfAbsent(client,
                c -> ServedWindows.usual(operations.stream().filter(o -> o.client().equals(c)).toList()));
    }

    public Downtime downtime(TrialRecord trial) {
        return Timelines.of(run).of(trial);
    }

    public ProbeWrites probeWrites() {
        probeWrites = probeWrites == null ? new ProbeWrites(probes, faults) : probeWrites;
        return probeWrites;
    }

    boolean simulated() {
        return run.header().backendDescription().simulated();
    }

    Stalls stalls() {
        if (stalls == null) {
            stalls = new Stalls(this);
        }
        return stalls;
    }

    public SteadyState steadyState() {
        if (steadyState == null) {
            steadyState = new SteadyState(this);
        }
        return steadyState;
    }

    /** A change of a link, or the begin or end of a fault, at its time. */
    private record Step(long t, RunLine line, boolean ends) {}

    private void fold(List<RunEvent> events, ElectionObserver observer) {
        List<Step> steps = new ArrayList<>(links.size() + 2 * faults.size());
        for (DelayChange change : links) {
            steps.add(new Step(change.t(), change, false));
        }
        for (FaultRecord recorded : faults) {
            FaultRecord fault = recorded.splitsItsNodes(world.nodes()) ? withoutNodes(recorded) : recorded;
            steps.add(new Step(fault.inEffect(), fault, false));
            steps.add(new Step(Math.max(fault.inEffect(), ends(fault)), fault, true));
        }
        steps.sort(BY_STEP);
        long end = events.isEmpty() ? 0 : events.get(events.size() - 1).t();
        for (TrialRecord trial : trials) {
            end = Math.max(end, trial.phases().end());
        }
        int next = 0;
        for (RunEvent event : events) {
            next = next == steps.size() ? next : take(observer, steps, next, event.t());
            observer.accept(event);
            if (event instanceof RunEvent.RoleChanged change) {
                roles.add(change);
            } else if (event instanceof RunEvent.Stall stall) {
                stalled.add(stall);
            }
        }
        take(observer, steps, next, end);
        observer.cut(end);
        found.sort();
    }

    /** The observer would take the nodes at both ends of a link for one isolated group, and depose a leader there. */
    private static FaultRecord withoutNodes(FaultRecord fault) {
        return new FaultRecord(fault.t(), fault.cluster(), fault.trial(), fault.kind(), fault.target(), List.of(),
                fault.planned(), fault.inEffect(), fault.healBegun(), fault.healed(), fault.proof());
    }

    /** Hands over those from {@code next} on that are not after {@code t}; returns which is next then. */
    private static int take(ElectionObserver observer, List<Step> steps, int next, long t) {
        int at = next;
        while (at < steps.size() && steps.get(at).t() <= t) {
            take(observer, steps.get(at++));
        }
        return at;
    }

    private static void take(ElectionObserver observer, Step step) {
        if (step.line() instanceof DelayChange change) {
            observer.accept(change);
        } else if (!(step.line() instanceof FaultRecord fault)) {
            throw new AssertionError(step.line());
        } else if (step.ends()) {
            observer.faultEnds(fault, step.t());
        } else {
            observer.faultBegins(fault);
        }
    }

    /** A fault is in force until its healing begins; one with no healing of its own, such as a kill of all, until its trial ends. */
    long ends(FaultRecord fault) {
        if (fault.healBegun() > 0 || fault.healed() > 0) {
            return fault.healBegun() > 0 ? fault.healBegun() : fault.healed();
        }
        return trials.stream().filter(t -> t.trial().equals(fault.trial())).mapToLong(t -> t.phases().end()).max()
                .orElse(Long.MAX_VALUE);
    }

    /** @throws IllegalArgumentException if the header has no such world */
    public static WorldRecord world(Run run, TrialRecord trial) {
        for (WorldRecord world : run.header().worlds()) {
            if (world.name().equals(trial.cell().world())) {
                return world;
            }
        }
        throw new IllegalArgumentException("trial " + trial.trial() + " uses the topology '" + trial.cell().world()
                + "', which run.json does not list");
    }

    /** As those of a simulation mostly are; this asks each for its time once, where a sort does several times. */
    private static boolean inOrder(List<RunEvent> events) {
        RunEvent last = null;
        long before = Long.MIN_VALUE;
        for (RunEvent event : events) {
            long t = event.t();
            if (t < before || t == before && last != null && event.node() < last.node()) {
                return false;
            }
            last = event;
            before = t;
        }
        return true;
    }

    private static <T> List<T> sorted(List<T> lines, Comparator<T> order) {
        List<T> sorted = new ArrayList<>(lines);
        sorted.sort(order);
        return sorted;
    }

    /** Returns whether a request failed after Longhaul had sent it late. */
    public boolean excuses(Operation request) {
        return lateness.excuses(request);
    }
}
