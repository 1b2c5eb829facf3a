package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.experiment.Allowance.Priority;
import dev.longhaul.chaos.experiment.TimeBudget.Demand;
import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Rounds;
import dev.longhaul.chaos.scenario.TrialType;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.TrialTypes;
import dev.longhaul.chaos.scenario.Trials;
import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The trials that one configuration has yet to run. Several clusters can take trials from one queue at once.
 * The order is cold start, faults in rotation, steady state, operations, schedules, write latency, recovery and
 * tolerance. A write latency trial moves up when a fault has produced a new leader, which saves moving it there later.
 */
final class TrialQueue {
    /** The built-in node runs its asymmetric partitions after this many rounds of failovers; products run them last. */
    private static final int ROUNDS_BEFORE_ASYMMETRIC = 3;
    /** How many faults, and how many operations of each type, run even without time. */
    private static final int REQUIRED = 2;
    /** A median needs this many samples for its confidence interval. */
    static final int SAMPLES_FOR_INTERVAL = 6;

    /**
     * A trial that a cluster has taken.
     *
     * @param index see {@link TrialType.Request}
     * @param leader the leader whose region counts this failover
     * @param duration the expected nanoseconds
     */
    record Entry(TrialType type, int index, Optional<Schedule> schedule, OptionalInt leader, long duration) {}

    private final CellPlan plan;
    private final World topology;
    private final Trials trials;
    private final List<Lane> lanes;
    private final Set<Integer> measuredLeaders = new HashSet<>();
    private final Set<Integer> repeatedLeaders = new HashSet<>();
    private final LeaderRegions regions;
    final SharedLoad load;
    private int finished;
    private int clusters;

    TrialQueue(CellPlan plan, World topology) {
        this.plan = plan;
        this.topology = topology;
        this.trials = plan.in(topology);
        this.regions = new LeaderRegions(topology);
        this.load = new SharedLoad(trials);
        this.lanes = TrialTypes.all().stream().filter(type -> plan.trials().containsKey(type.kind()))
                .map(type -> new Lane(type, plan, trials)).toList();
        lanes.stream().filter(lane -> lane.elsewhere > 0).forEach(this::leaveToOtherShards);
    }

    private void leaveToOtherShards(Lane lane) {
        if (lane.is(Stage.FAILOVER)) {
            regions.assign(lane.type.kind(), lane.first, lane.planned);
        } else if (lane.is(Stage.WRITE_LATENCY)) {
            List<Integer> voters = topology.nodesWith(NodeRole.VOTER);
            measuredLeaders.addAll(voters);
            measuredLeaders.removeAll(voters.subList(lane.first, lane.first + lane.planned));
        }
    }

    CellPlan plan() {
        return plan;
    }

    World topology() {
        return topology;
    }

    /** Returns the number of this configuration's next cluster, from 1. */
    synchronized int nextCluster() {
        return ++clusters;
    }

    /**
     * Takes the next trial that fits the allowance.
     *
     * @param newLeader the leader, if the cluster's previous trial elected one and it serves clients
     * @param leader the leader, if the failovers are to be spread over the leader's regions
     */
    synchronized Optional<Entry> poll(Allowance time, OptionalInt newLeader, OptionalInt leader) {
        Optional<Lane> next = next(time, leader);
        boolean urgent = next.filter(lane -> lane.is(Stage.START) || lane.isFault())
                .filter(lane -> priority(lane) == Priority.REQUIRED).isPresent();
        if (!urgent && newLeader.isPresent() && !measuredLeaders.contains(newLeader.getAsInt())) {
            // Between nearby nodes, any leader will do, so the faults go first.
            boolean faultsWait = next.filter(Lane::isFault).isPresent();
            Optional<Lane> writes = pending(Stage.WRITE_LATENCY).findFirst().filter(lane -> fits(lane, time))
                    .filter(lane -> !faultsWait || !lane.isExtra() || time.fits(Priority.EXTRA, lane.duration));
            if (writes.isPresent()) {
                return Optional.of(take(writes.get(), newLeader.getAsInt(), leader));
            }
        }
        return next.map(lane -> take(lane, index(lane), leader));
    }

    /** If a kill is next and can wait, takes a trial that restarts no node instead. */
    synchronized Optional<Entry> pollBeforeKill(Allowance time, OptionalInt leader) {
        return next(time, leader).filter(kill -> kill.restartsNode() && priority(kill) != Priority.REQUIRED)
                .flatMap(kill -> Stream.of(Stage.ASYMMETRIC, Stage.FAILOVER, Stage.TOLERANCE).flatMap(this::pending)
                        .filter(lane -> !lane.restartsNode() && fits(lane, time) && hasRoom(lane, leader)).findFirst())
                .map(lane -> take(lane, index(lane), leader));
    }

    private boolean hasRoom(Lane lane, OptionalInt leader) {
        return leader.isEmpty() || !lane.is(Stage.FAILOVER)
                || regions.hasRoom(lane.type.kind(), lane.pending, leader.getAsInt());
    }

    /** Takes the write latency trial of the current leader ahead of its turn. */
    synchronized Optional<Entry> pollWrites(Allowance time, OptionalInt leader) {
        return pending(Stage.WRITE_LATENCY)
                .filter(lane -> leader.isPresent() && !measuredLeaders.contains(leader.getAsInt()) && fits(lane, time))
                .findFirst().map(lane -> take(lane, leader.getAsInt(), leader));
    }

    /** Takes a steady-state trial ahead of its turn. */
    synchronized Optional<Entry> pollSteadyState(Allowance time) {
        return pending(Stage.STEADY_STATE).filter(lane -> fits(lane, time)).findFirst()
                .map(lane -> take(lane, index(lane), OptionalInt.empty()));
    }

    /** Returns the expected nanoseconds of the next trial, or 0 if none fits. */
    synchronized long nextDuration(Allowance time, boolean onlyLong) {
        return (onlyLong ? nextLong(time) : next(time, OptionalInt.empty())).map(Lane::nextDuration).orElse(0L);
    }

    synchronized boolean awaitsColdStart() {
        return pending(Stage.START).findAny().isPresent();
    }

    /** Takes the next operation, long partition or tolerance search that fits the allowance. */
    synchronized Optional<Entry> pollLong(Allowance time) {
        return nextLong(time).map(lane -> take(lane, index(lane), OptionalInt.empty()));
    }

    synchronized boolean hasLongTrial(Allowance time) {
        return nextLong(time).isPresent();
    }

    private Optional<Lane> nextLong(Allowance time) {
        return Stream.of(Stage.OPERATION, Stage.RECOVERY, Stage.TOLERANCE).flatMap(this::pending)
                .filter(lane -> fits(lane, time)).findFirst();
    }

    /** Returns where the leader should move before the next trial; empty if it may stay, or if time is short. */
    synchronized List<Integer> wantedLeaders(Allowance time, int leader) {
        return next(time, OptionalInt.of(leader))
                .filter(lane -> lane.is(Stage.FAILOVER) && !regions.hasRoom(lane.type.kind(), lane.pending, leader)
                        && time.fits(Priority.REGULAR, 2 * lane.duration + demand().required()))
                .stream().flatMap(any -> pending(Stage.FAILOVER))
                .flatMap(lane -> regions.withRoom(lane.type.kind(), lane.pending).stream()).distinct().toList();
    }

    /** Stops asking for a leader in this node's region. */
    synchronized void cannotLead(int node) {
        regions.giveUp(node);
    }

    /** Returns whether {@link #poll} would return a trial. */
    synchronized boolean hasTrial(Allowance time) {
        return next(time, OptionalInt.empty()).isPresent();
    }

    private Optional<Lane> next(Allowance time, OptionalInt leader) {
        List<Lane> order = new ArrayList<>(pending(Stage.START).toList());
        if (trials.hasLongLatencyWindows() || time.latency() == Allowance.Latency.NOW) {
            // Between faults, each window would wait minutes for the other clusters' trials to end.
            pending(Stage.WRITE_LATENCY).forEach(order::add);
        }
        nextFault(leader).ifPresent(order::add);
        Stream.of(Stage.STEADY_STATE, Stage.OPERATION, Stage.SCHEDULE, Stage.WRITE_LATENCY, Stage.RECOVERY,
                Stage.TOLERANCE).forEach(stage -> pending(stage).forEach(order::add));
        return order.stream().filter(lane -> fits(lane, time)).findFirst();
    }

    private Optional<Lane> nextFault(OptionalInt leader) {
        // If one kind of fault visits all services without interruption, one of its trials must hit the leader.
        boolean byKind = trials.traits().faultsServices() && !trials.hasBudget();
        Optional<Lane> failover = pending(Stage.FAILOVER).min(Comparator
                .comparing((Lane lane) -> !hasRoom(lane, leader))
                .thenComparingInt(lane -> byKind ? 0 : lane.taken));
        return failover.filter(lane -> !plan.cell().own() || lane.taken < ROUNDS_BEFORE_ASYMMETRIC)
                .or(() -> pending(Stage.ASYMMETRIC).findFirst()).or(() -> failover);
    }

    private boolean fits(Lane lane, Allowance time) {
        if (lane.is(Stage.WRITE_LATENCY) && time.latency() == Allowance.Latency.LATER) {
            return false;
        }
        Priority priority = priority(lane);
        return time.fits(priority, lane.nextDuration() + (priority == Priority.REQUIRED ? 0 : demand().required()));
    }

    private Priority priority(Lane lane) {
        boolean firstFaults = lane.isFault()
                && sum(Lane::isFault, fault -> fault.taken) < Math.max(REQUIRED, failoverTypes());
        if (firstFaults || required(lane) > 0) {
            return Priority.REQUIRED;
        }
        return lane.isExtra() ? Priority.EXTRA : Priority.REGULAR;
    }

    /** Returns how many of a lane's pending trials a verdict needs. */
    private int required(Lane lane) {
        int quota = switch (lane.type.stage()) {
            case START, FAILOVER, STEADY_STATE, WRITE_LATENCY, RECOVERY -> 1;
            case ASYMMETRIC -> 0;
            case TOLERANCE -> lane.planned;
            case OPERATION -> REQUIRED;
            case SCHEDULE -> plan.rounds().isNamed(0) || failoverTypes() == 0 ? 1 : 0;
        };
        // Write latency stays required until one leader has a valid trial.
        int done = lane.is(Stage.WRITE_LATENCY) ? lane.valid + lane.running : lane.taken;
        return Math.max(0, Math.min(lane.pending, quota - done));
    }

    /** Returns how many types of failover are planned. */
    int failoverTypes() {
        return sum(lane -> lane.is(Stage.FAILOVER), lane -> 1);
    }

    private int index(Lane lane) {
        if (lane.is(Stage.WRITE_LATENCY)) {
            return topology.nodesWith(NodeRole.VOTER).stream().filter(node -> !measuredLeaders.contains(node))
                    .findFirst().orElseThrow();
        }
        return lane.nextIndex();
    }

    private Entry take(Lane lane, int index, OptionalInt leader) {
        Entry entry = new Entry(lane.type, index, lane.nextSchedule(),
                lane.is(Stage.FAILOVER) ? leader : OptionalInt.empty(), lane.nextDuration());
        count(entry, 1);
        lane.take(index);
        if (lane.is(Stage.WRITE_LATENCY)) {
            measuredLeaders.add(index);
        }
        return entry;
    }

    private void count(Entry entry, int change) {
        entry.leader().ifPresent(leader -> regions.count(entry.type().kind(), leader, change));
    }

    /** Returns a trial that produced no result to the head of its lane. */
    synchronized void putBack(Entry entry) {
        laneOf(entry).cancel(entry.index());
        count(entry, -1);
        requeue(laneOf(entry), entry, true);
    }

    /**
     * Records the end of a trial.
     *
     * @param precise whether the measurement error is small enough for the trial's timing to be used
     */
    synchronized void finish(Entry entry, long nanos, boolean valid, boolean precise) {
        finished++;
        count(entry, valid ? 0 : -1);
        laneOf(entry).finish(entry.index(), nanos, valid, precise);
    }

    /**
     * Queues a replacement for an invalid or imprecise trial, if the report needs one. A fault, recovery or revocation
     * type gets at most as many replacements as it has planned trials, and each leader's write latency gets one.
     *
     * @param injected whether the trial injected a fault
     */
    synchronized void replace(Entry entry, boolean valid, boolean injected) {
        Lane lane = laneOf(entry);
        if (lane.is(Stage.WRITE_LATENCY) && !valid && repeatedLeaders.add(entry.index())) {
            requeue(lane, entry, true);
        }
        boolean onlyTestOfItsFault = lane.is(Stage.RECOVERY) || lane.type.kind() == TrialKind.WITHDRAWAL && injected;
        if (onlyTestOfItsFault && !valid && lane.repeats++ < lane.planned) {
            requeue(lane, entry, true);
        }
        if (lane.isFault() && (!valid || lane.lacksPreciseTrials()) && entry.index() != TrialType.ON_LEADER
                && lane.repeats++ < lane.planned) {
            // A type without any result goes first, because the time may end before its next turn.
            requeue(lane, entry, lane.repeats == 1 && lane.precise == 0);
        }
    }

    /** The usual replacement hits the same service, which no longer leads. So this queues another for the leader. */
    synchronized void repeatOnLeader(Entry discarded) {
        Lane lane = laneOf(discarded);
        if (lane.leaderRepeats++ < REQUIRED) {
            lane.requeue(TrialType.ON_LEADER, true);
        }
    }

    private void requeue(Lane lane, Entry entry, boolean atHead) {
        lane.requeue(entry.index(), atHead);
        if (lane.is(Stage.WRITE_LATENCY)) {
            measuredLeaders.remove(entry.index());
        }
    }

    /** Removes the pending trials of some types, and returns their counts as {@link #pending()} does. */
    synchronized Map<TrialKind, Integer> remove(Predicate<TrialType> types) {
        Map<TrialKind, Integer> removed = pending();
        removed.keySet().removeIf(kind -> !types.test(TrialTypes.of(kind)));
        for (Lane lane : lanes) {
            if (types.test(lane.type)) {
                lane.abandoned |= lane.pending > 0;
                lane.pending = 0;
            }
        }
        return removed;
    }

    /** Changes the number of pending trials of a kind, unless trials of that kind have been skipped. */
    synchronized void setPending(TrialKind kind, int count) {
        lanes.stream().filter(lane -> lane.type.kind() == kind && !lane.abandoned).forEach(lane -> {
            lane.planned += count - lane.pending;
            lane.pending = count;
        });
    }

    /** Returns the number of pending trials of each kind that has any. Endless schedules have the number 0. */
    synchronized Map<TrialKind, Integer> pending() {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        lanes.stream().filter(lane -> lane.pending > 0)
                .forEach(lane -> counts.put(lane.type.kind(), lane.planned == Rounds.ENDLESS ? 0 : lane.pending));
        return counts;
    }

    /** Returns the estimated duration of the pending trials, without extra trials. */
    synchronized Demand demand() {
        long required = 0;
        long regular = 0;
        for (Lane lane : lanes) {
            required += lane.next(required(lane));
            regular += lane.isExtra() ? 0 : lane.beyond(required(lane));
        }
        return new Demand(required, regular);
    }

    /** Notes when a trial began, in {@link System#nanoTime()}. */
    synchronized void begin(Entry entry, long now) {
        laneOf(entry).starts.put(entry.index(), now);
    }

    synchronized Work work(long now) {
        return Work.of(lanes, load.latest(), now);
    }

    synchronized int finished() {
        return finished;
    }

    /** Returns the number of trials that are finished, running or pending. */
    synchronized int total() {
        return finished + sum(lane -> true, lane -> lane.running) + TrialWords.total(pending());
    }

    /** Returns whether any fault of these kinds has a usable timing. */
    synchronized boolean hasTimedFault(Predicate<TrialKind> kinds) {
        return sum(lane -> lane.isFault() && kinds.test(lane.type.kind()), lane -> lane.precise) > 0;
    }

    private int sum(Predicate<Lane> which, ToIntFunction<Lane> counter) {
        return lanes.stream().filter(which).mapToInt(counter).sum();
    }

    private Stream<Lane> pending(Stage stage) {
        return lanes.stream().filter(lane -> lane.is(stage) && lane.pending > 0);
    }

    private Lane laneOf(Entry entry) {
        return lanes.stream().filter(lane -> lane.type.kind() == entry.type().kind()).findFirst().orElseThrow();
    }
}
