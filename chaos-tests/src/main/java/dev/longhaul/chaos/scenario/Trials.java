package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.decision.Withdrawn.Meanwhile;
import dev.longhaul.results.measure.RaftTheory;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the trials of one cell, and knows how long they take: the lengths are orientation for the default run on two cores.
 *
 * @param timeouts of the cell
 * @param world where it is
 * @param clients whether they work while the leader is lost
 * @param workload what they do then, and under schedules that do not say it
 * @param traits of the system
 */
public record Trials(Timeouts timeouts, World world, Clients clients, Workload workload, Traits traits) {
    private static final long SECOND = 1_000_000_000L;
    /** Kinds after which products start again. */
    private static final long QUIET_LENGTH = 15 * SECOND;
    /** Less quiet time would decide nothing. */
    public static final long LEAST_QUIET = 6 * SECOND;
    /** Longest election timeouts that the first election may take. */
    private static final long FIRST_ELECTIONS = 10;
    private static final long WRITES_LENGTH = 10 * SECOND;
    /** A schedule says itself how long it is; this is one of the usual ones. */
    private static final long SCHEDULE_LENGTH = 10 * SECOND;
    /** On the average of one in quiet, which ends when all refuse, and one with a region cut off. */
    private static final long WITHDRAWAL_LENGTH = 20 * SECOND;
    /** How long writes run before they count: a process just started is slow for reasons that are not distance. */
    private static final long WARM_UP = SECOND;
    /** Operations a second of all clients together while warming up. */
    private static final double WARM_UP_RATE = 300;
    /** So few that most of them have been written when the warm-up ends. */
    private static final int KEYS_OF_A_REGION = 10;
    /** Share of the reads of a cut that ask the believed leader without the log: what local reads would have told. */
    private static final double LOCAL_READS = 0.5;
    /** Calibration, warm-up, restart of a JVM and liveness, without the election itself. */
    private static final long FRAME = 3 * SECOND / 2;
    /** A round trip between the zones of a region takes less. */
    private static final long NEAR = 5_000_000;
    /** Start of a cell's nodes. */
    private static final long OPENING = 5 * SECOND;

    public Trials {
        clients = world.clients().isEmpty() ? Clients.NONE : clients;
        if (traits.leaderless() && clients == Clients.RESTING) {
            // nothing but their clients tells when such a system serves again
            clients = Clients.WORKING;
        }
    }

    /** @param underLoad whether clients work while the leader is lost, or rest */
    public Trials(Timeouts timeouts, World world, boolean underLoad) {
        this(timeouts, world, underLoad ? Clients.WORKING : Clients.RESTING);
    }

    /** Clients that write and read. */
    public Trials(Timeouts timeouts, World world, Clients clients) {
        this(timeouts, world, clients, ClientChoices.USUAL, Traits.OWN);
    }

    /** @deprecated {@link #withWorkload(Workload)} says all that clients do */
    @Deprecated
    public Trials(Timeouts timeouts, World world, Clients clients, Workload.Kind workload) {
        this(timeouts, world, clients, ClientChoices.usual(workload), Traits.OWN);
    }

    /** The same with clients that do something else. */
    public Trials withWorkload(Workload another) {
        return new Trials(timeouts, world, clients, another, traits);
    }

    /** @deprecated {@link #withWorkload(Workload)} says all that clients do */
    @Deprecated
    public Trials withWorkload(Workload.Kind kind) {
        return withWorkload(ClientChoices.usual(kind));
    }

    /** The same with another system. */
    Trials of(Traits another) {
        return new Trials(timeouts, world, clients, workload, another);
    }

    /** The same of Longhaul's own nodes with these timers. */
    public Trials timedBy(ElectionTimer timer) {
        return timer == ElectionTimer.RESET ? this : of(Traits.OWN_BY_LAST_CONTACT);
    }

    /** Some of the reads ask the believed leader without the log, if the system can do that. */
    private Workload withLocalReads(Workload load) {
        return traits.readsLocally() ? load.withStaleReads(LOCAL_READS) : load;
    }

    /** A trial that breaks the leader; {@code name} keeps its keys apart from those of other trials. */
    public Trial fault(TrialKind kind, String name) {
        return fault(kind, name, 0);
    }

    /**
     * The same, and of a system without a leader each time at another node.
     *
     * @param before how many trials of this kind have counted
     */
    public Trial fault(TrialKind kind, String name, int before) {
        Workload load = clients == Clients.NONE ? workload : workload.withKeyPrefix(name + "-");
        return new FaultTrial(kind, target(kind, before), TrialLimits.of(timeouts),
                kind == TrialKind.KILL ? load : withLocalReads(load), clients, traits);
    }

    /** Where nobody leads the node, or region, that hurts most is known only when each was hit. */
    Target target(TrialKind kind, int before) {
        if (!traits.leaderless()) {
            return Target.LEADER;
        }
        List<String> regions = world.nodes().stream().distinct().toList();
        return Target.node(kind == TrialKind.REGION_LOSS
                ? world.nodes().indexOf(regions.get(before % regions.size()))
                : before % world.nodes().size());
    }

    /** A trial of several faults; {@code name} as of {@link #fault}. Its clients work throughout, unless there are none. */
    public Trial schedule(Schedule schedule, String name) {
        Workload load = schedule.workload()
                .orElseGet(() -> withLocalReads(workload));
        return new ScheduleTrial(schedule, TrialLimits.of(timeouts),
                clients == Clients.NONE ? Optional.empty() : Optional.of(load.withKeyPrefix(name + "-")));
    }

    /**
     * A trial that withdraws what every region uses.
     *
     * @param meanwhile what happens to the regions
     * @param length nanoseconds for which it goes on at most
     */
    public Trial withdrawal(String name, Meanwhile meanwhile, long length) {
        return new WithdrawalTrial(TrialLimits.of(timeouts), name, meanwhile, length);
    }

    /** A trial that watches. */
    public Trial quiet() {
        return quietUntil(0, Long.MAX_VALUE);
    }

    /** A trial that watches: for the usual time, or for less where {@code deadline} is near, but for long enough to decide something. */
    public Trial quietUntil(long now, long deadline) {
        long left = deadline - now - SECOND;
        return new QuietTrial(TrialLimits.of(timeouts), FIRST_ELECTIONS * timeouts.max(),
                Math.min(QUIET_LENGTH, Math.max(LEAST_QUIET - SECOND, left)), 0);
    }

    /** A trial that watches for {@code length} nanoseconds, and on until somebody leads: one of many that make a long watch. */
    public Trial quiet(long length) {
        TrialLimits limits = TrialLimits.of(timeouts);
        return new QuietTrial(limits, 0, length, limits.cap());
    }

    /** One window of writes while {@code leader} leads. */
    public Trial writes(int leader, String name) {
        return writes(leader, name, Long.MAX_VALUE);
    }

    /** The same; {@code until} that, ns since the run's origin, it may be tried to make the node leader. */
    public Trial writes(int leader, String name, long until) {
        Workload usual = writes(workload.rate(), name + "-");
        Workload counted = usual.withOpTimeout(Math.max(usual.opTimeout(), workload.opTimeout()));
        // what is set up has been at work already, and may take minutes for what it cannot stand in a second
        double warming = traits.isSetUp() ? workload.rate() : WARM_UP_RATE / world.clients().size();
        Workload warmUp = writes(warming, name + (workload.distribution().isOwn() ? "-" : "-warm-"));
        return new WritesTrial(TrialLimits.of(timeouts), warmUp, WARM_UP, counted, writesLength(),
                leader, until);
    }

    /** The voters share the time for writes: each is leader once. */
    private long writesLength() {
        return WRITES_LENGTH / world.nodesWith(NodeRole.VOTER).size();
    }

    /** Keys that a region has for itself are those that it has written before: where nobody leads the first write of a key takes longer. */
    private Workload writes(double rate, String prefix) {
        Workload writes = Workload.writes(rate, prefix);
        return workload.distribution().isOwn()
                ? writes.onKeys(KEYS_OF_A_REGION).spread(workload.distribution())
                : writes;
    }

    /** The start of the cluster itself; {@code begun} is when its first node was started, {@code lastUp} when its last one answered. */
    public Trial coldStart(long begun, long lastUp) {
        return new ColdStartTrial(TrialLimits.of(timeouts), begun, lastUp);
    }

    /** Most nanoseconds from the fault until a leader must be recognised; 0 for kinds that wait for none. */
    public long cap(TrialKind kind) {
        return kind == TrialKind.COLD_START || kind.takesTheLeader() ? TrialLimits.of(timeouts).cap() : 0;
    }

    /** How many of {@code planned} trials of this kind are likely to run: where no round can succeed, the first of each kind show it. */
    public int likely(TrialKind kind, int planned) {
        return cap(kind) > 0 && election() >= cap(kind) ? Math.min(1, planned) : planned;
    }

    /** What a trial of this kind takes when all goes well, in nanoseconds; a guess to plan by, never a measure. */
    public long estimate(TrialKind kind) {
        return switch (kind) {
            case COLD_START -> 3 * SECOND + timeouts.max();
            case QUIET -> QUIET_LENGTH + SECOND;
            case WRITES -> writesLength() + WARM_UP + SECOND;
            case SCHEDULE -> FRAME + SCHEDULE_LENGTH;
            case WITHDRAWAL -> FRAME + WITHDRAWAL_LENGTH;
            case KILL, CUT_OFF, DEAF, MUTE, PAUSE, POWER_CUT, REGION_LOSS, REFUSE, BRIDGE ->
                FRAME + TrialLimits.of(timeouts).measures() + phase() + 8 * furthest()
                        + (kind == TrialKind.KILL && losesQuorum() ? cap(kind) : Math.min(cap(kind), 2 * election()))
                        + (kind.nature().leader() == FaultNature.Leader.ENDS ? restart() : 0);
        };
    }

    /** What it takes beyond a heartbeat until the moment of the fault. */
    private long phase() {
        return traits.timersRunOn() ? timeouts.max() / 2 : 0;
    }

    /** What a killed node takes beyond its start until it counts as before. */
    private long restart() {
        return traits.steadiesLate() ? 2 * timeouts.max() : 0;
    }

    /** What it takes until a new cluster can be used, in nanoseconds; a guess, as {@link #estimate}. */
    public long opening() {
        return OPENING + (traits.isSetUp() ? 2 * timeouts.max() : 0);
    }

    /** What a trial of {@code schedule} takes when all goes well, in nanoseconds. */
    public long estimate(Schedule schedule) {
        return FRAME + schedule.length();
    }

    /** Whether the two nodes furthest apart cannot keep a leader between them: after a kill their clients are waited for in vain. */
    private boolean losesQuorum() {
        return traits.equals(Traits.OWN) && clients == Clients.WORKING && world.votingNodes().size() == 3
                && furthest() > timeouts.min();
    }

    /** Whether writes take much the same time whoever leads. */
    public boolean nodesAreNear() {
        return furthest() < NEAR;
    }

    private long furthest() {
        return votingLinks().mapToLong(world::roundTrip).max().orElse(0);
    }

    private Stream<LinkId> votingLinks() {
        return world.nodeLinks().stream().filter(
                link -> world.roles().get(link.from().index()).votes() && world.roles().get(link.to().index()).votes());
    }

    /** By the closed formula, as if all links were like the mean one; at most the cap, which one of two nodes reaches: it is no majority. */
    private long election() {
        int n = world.votingNodes().size();
        if (n == 2) {
            return TrialLimits.of(timeouts).cap();
        }
        double oneWay = votingLinks().mapToLong(world::delay).average().orElse(0);
        return (long) Math.min(TrialLimits.of(timeouts).cap(),
                RaftTheory.timeToLeader(n, Math.max(1, n - 1), timeouts, oneWay, true));
    }
}
