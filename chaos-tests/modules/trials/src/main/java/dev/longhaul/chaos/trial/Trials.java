package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.Maintenance;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.Traits;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.trial.TrialType.Request;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.election.RaftTheory;
import dev.longhaul.results.record.FillRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Goals;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What all trials of one configuration share. Each {@link TrialType} creates its trials and estimates their duration
 * from these values. The estimates are for the default run on two cores.
 *
 * @param timeouts of the cell
 * @param world where it is
 * @param clients whether they work while the leader is lost
 * @param workload what they do then, and under schedules that do not say it
 * @param traits of the system
 * @param settings the settings of the run; outside a planned run, their defaults
 */
public record Trials(Timeouts timeouts, World world, Clients clients, Workload workload, Traits traits,
        SettingValues settings) {
    public static final long SECOND = 1_000_000_000L;
    /** Less quiet time would decide nothing. */
    public static final long LEAST_QUIET = 6 * SECOND;
    /** Share of the reads of a cut that ask the believed leader without the log: what local reads would have told. */
    private static final double LOCAL_READS = 0.5;
    /** Calibration, warm-up, restart of a JVM and liveness, without the election itself. */
    static final long OVERHEAD = 3 * SECOND / 2;
    /** A round trip between the zones of a region takes less. */
    private static final long NEAR = 5_000_000;
    /** Start of a cell's nodes, or of each service of a Compose project. */
    private static final long OPENING = 5 * SECOND;
    /** Fitted to real runs at 0.25, 2 and 5 probes per second. */
    private static final int PROBES_PER_FAULT = 35;
    private static final long MAX_PROBE_LEAD = 30 * SECOND;
    /** A product that does not recover fails, so a slow one must get the time to merely miss its RTO. */
    private static final long MIN_RECOVERY_WAIT = 60 * SECOND;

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
        this(timeouts, world, clients, ClientChoices.USUAL, Traits.ofBuiltInRaft(ElectionTimer.RESET),
                SettingValues.DEFAULTS);
    }

    /** The same with clients that do something else. */
    public Trials withWorkload(Workload another) {
        return new Trials(timeouts, world, clients, another, traits, settings);
    }

    /** The same with another system. */
    Trials of(Traits another) {
        return new Trials(timeouts, world, clients, workload, another, settings);
    }

    /** The same of Longhaul's own nodes with these timers. */
    public Trials timedBy(ElectionTimer timer) {
        return timer == ElectionTimer.RESET ? this : of(Traits.ofBuiltInRaft(timer));
    }

    /** Some of the reads ask the believed leader without the log, if the system can do that. */
    Workload withLocalReads(Workload load) {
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
        return TrialTypes.of(kind)
                .create(new Request(this, name, before, 0, 0, 0, Optional.empty()));
    }

    /** A trial of several faults; {@code name} as of {@link #fault}. Its clients work throughout, unless there are none. */
    public Trial schedule(Schedule schedule, String name) {
        return new ScheduleTrial(this, schedule, name, 0);
    }

    /** A trial that watches for {@code length} nanoseconds, and on until somebody leads: one of many that make a long watch. */
    public Trial quiet(long length) {
        return new QuietTrial(this, 0, length, leaderWait());
    }

    /** One window of writes while {@code leader} leads. */
    public Trial writes(int leader, String name) {
        return new WritesTrial(this, name, leader, Long.MAX_VALUE);
    }

    /** Returns the longest wait for a leader, and for recovery after healing, in nanoseconds. */
    public long leaderWait() {
        return Math.max(10 * SECOND, traits.faultsServices() ? 3 * traits.failover() : 10 * timeouts.max());
    }

    /** Returns how long a trial waits for all nodes to follow a new leader, or for the old one to step down. */
    long settle() {
        return 2 * timeouts.max();
    }

    /** Returns the pause in which a Compose project's replicas can catch up, which no client can see. */
    long rest() {
        return traits.failover() / 2;
    }

    /** Returns these trials with probes. Bulk simulations have none, because probes would slow them down. */
    public Trials withProbes(double rate) {
        return new Trials(timeouts, world, clients, workload, traits, settings.with(Settings.PROBE_RATE, rate));
    }

    /** Returns the probe writes per second of each region; 0 without probes. */
    public double probeRate() {
        return clients == Clients.WORKING ? settings.find(Settings.PROBE_RATE).orElse(0.0) : 0;
    }

    /** Returns how long probes write before a fault. A loss beyond the RPO needs writes that are older than it. */
    long probeLead() {
        long rpo = objective(Goals.RPO).orElse(0L);
        return traits.servesFromOneLog() ? 0 : Math.min(rpo, MAX_PROBE_LEAD) + SECOND / 2;
    }

    private Optional<Long> objective(String name) {
        return Settings.named(Settings.OBJECTIVE_PREFIX + name).flatMap(settings::find).map(Long.class::cast);
    }

    boolean limitsDegradedLatency() {
        return objective(Criterion.DEGRADED.key()).isPresent();
    }

    /** Returns the nanoseconds that a product's probes add to a fault, to confirm the recovery and to read back. */
    long probing() {
        return isRealProduct() ? PROBES_PER_FAULT * probeInterval() : 0;
    }

    /** Returns the nanoseconds between two probe writes of a region; 0 without probes. */
    long probeInterval() {
        return probeRate() > 0 ? Math.round(SECOND / probeRate()) : 0;
    }

    /** Built-in nodes, real or simulated, are compared in many short trials. */
    boolean isRealProduct() {
        return !isBuiltInRaft() && !settings.isIn(Mode.SIMULATED) && settings.find(Settings.PROBE_RATE).isPresent();
    }

    /** Returns the user's RTO, or else the default, in nanoseconds. */
    long rto() {
        return objective(Goals.RTO).orElse(Goals.of(Map.of()).service());
    }

    /** Returns how long an outage must be observed to show that it misses the RTO; 0 if no RTO applies. */
    long rtoWait() {
        boolean applies = isRealProduct() || objective(Goals.RTO).isPresent()
                || objective(Goals.ENFORCE).orElse(0L) > 0;

        return applies && clients == Clients.WORKING
                ? rto() + SECOND + 2 * probeInterval()
                : 0;
    }

    /** Returns what the probes of a trial send. Only a product's faults get all of an application's requests. */
    Probes.Plan probes(Workload load, boolean writes, boolean faults) {
        return new Probes.Plan(probeRate(), load.opTimeout(), writes, faults && isRealProduct(),
                isRealProduct() ? Math.max(rtoWait(), MIN_RECOVERY_WAIT) : 0);
    }

    /** Returns how long a trial waits after a heal before it says that the cluster did not recover. */
    long recoveryWait() {
        return isRealProduct() ? Math.max(faultLimit(), MIN_RECOVERY_WAIT) : faultLimit();
    }

    /** Returns how long a fault lasts if writes do not resume. */
    long faultLimit() {
        return Math.max(leaderWait(), rtoWait());
    }

    /** Returns whether the probes go on after a heal and between trials. */
    boolean watches() {
        return probeRate() > 0 && (isRealProduct() || settings.has(Settings.WATCH));
    }

    /** Returns for how long the probes watch after the rejoin in a full watch. */
    long watch() {
        return watches() ? settings.find(Settings.WATCH).orElse(HealWatch.DEFAULT) : 0;
    }

    /** Returns how long the trial with this index watches after the rejoin, unless an outage prolongs that. */
    public long watch(TrialKind kind, int index) {
        int faults = kind == TrialKind.ROLE_FAULT || traits.faultsServices() && kind.takesTheLeader()
                ? targets(kind)
                : 1;
        return index < faults && (Downtime.measures(kind) || kind == TrialKind.RECOVERY) ? watch() : 0;
    }

    /** Most nanoseconds from the fault until a leader must be recognised; 0 for kinds that wait for none. */
    public long cap(TrialKind kind) {
        return kind.awaitsWrites() ? faultLimit() : TrialTypes.of(kind).stage() == Stage.START ? leaderWait() : 0;
    }

    /** How many of {@code planned} trials of this kind are likely to run: where no round can succeed, the first of each kind show it. */
    public int likely(TrialKind kind, int planned) {
        return !traits.faultsServices() && cap(kind) > 0 && kind != TrialKind.ROLE_FAULT && election() >= leaderWait()
                ? Math.min(1, planned)
                : planned;
    }

    /** What it takes until a new cluster can be used, in nanoseconds; a guess to plan by. */
    public long opening() {
        return OPENING * (traits.faultsServices() ? world.nodes().size() : 1)
                + (traits.isSetUp() ? 2 * timeouts.max() : 0) + fill().map(Fill::estimate).orElse(0L)
                + Math.min(watch(), HealWatch.CLOSING);
    }

    /** Returns the configuration's fill. The plan gives each configuration settings with its own fill alone. */
    Optional<FillRecord> fill() {
        return settings.find(Settings.FILL).map(fills -> fills.get(0));
    }

    /** What a trial of {@code schedule} takes when all goes well, in nanoseconds. */
    public long estimate(Schedule schedule) {
        return OVERHEAD + Math.max(schedule.length(), schedule.procedure().estimate());
    }

    /** Returns the nanoseconds that the recovery trial with this ordinal takes if all goes well. */
    public long estimateRecovery(int index) {
        return RecoveryTrial.estimate(this, index);
    }

    /** Whether the run has a time budget. */
    public boolean hasBudget() {
        return settings.find(Settings.BUDGET).isPresent();
    }

    /** Whether each write latency trial takes a full sample, which can last minutes. */
    public boolean hasLongLatencyWindows() {
        return settings.isIn(Mode.DEPLOYMENTS) && !hasBudget() && !isBuiltInRaft();
    }

    /** Whether the run is a decision run, in which the built-in node is only a reference. */
    public boolean isDecision() {
        return settings.isIn(Mode.DECISION);
    }

    /** Whether the run includes a rolling restart or upgrade, whose downtime is short and often measured once. */
    public boolean hasMaintenance() {
        return Maintenance.isChosen(settings);
    }

    /** Whether the leader's region matters, and Longhaul may choose it. Some deployments and settings fix it. */
    public boolean rotatesLeader() {
        return !nodesAreNear() && !traits.leaderless() && !traits.isCutByRegion()
                && Stream.of(Settings.INSTALLATION, Settings.NODE_PREFERRED_LEADERS, Settings.NODE_TIMEOUTS)
                        .noneMatch(settings::has);
    }

    /** Returns the mean nanoseconds to move the leader before a trial. Most trials find it in place. */
    public long move() {
        // A placement moves a database's primary back, and then waits for the leader to notice.
        return rotatesLeader() && traits.processes().placed() ? election() + settle() : leaderMove();
    }

    /** Returns the mean nanoseconds to move the leader alone. */
    long leaderMove() {
        return !rotatesLeader() ? 0 : traits.movesLeaderCheaply() ? longestRtt() : 2 * election();
    }

    /** Returns how many targets of a {@link FaultPlan} the trials of a kind fail in turn. */
    public int targets(TrialKind kind) {
        return new FaultPlan(this).targets(kind).size();
    }

    /** Whether the built-in Raft node runs, which has shorter trials and simpler rules than other systems. */
    boolean isBuiltInRaft() {
        return traits.nodes() == Traits.Nodes.BUILT_IN_RAFT;
    }

    /** Whether writes take much the same time whoever leads. */
    public boolean nodesAreNear() {
        return nodesAreNear(world);
    }

    static boolean nodesAreNear(World world) {
        return votingLinks(world).allMatch(link -> world.roundTrip(link) < NEAR);
    }

    long longestRtt() {
        return votingLinks(world).mapToLong(world::roundTrip).max().orElse(0);
    }

    private static Stream<LinkId> votingLinks(World world) {
        return world.nodeLinks().stream().filter(
                link -> world.roles().get(link.from().index()).votes() && world.roles().get(link.to().index()).votes());
    }

    /** By the closed formula, as if all links were like the mean one; at most the cap, which one of two nodes reaches: it is no majority. */
    long election() {
        int n = world.votingNodes().size();
        if (n == 2) {
            // A lock in a database needs no majority of the nodes.
            boolean byLock = traits.processes().instances().stream().anyMatch(ServiceInstance::isSupporting);
            return byLock ? timeouts.max() : leaderWait();
        }
        double oneWay = votingLinks(world).mapToLong(world::delay).average().orElse(0);
        return (long) Math.min(leaderWait(),
                RaftTheory.timeToLeader(n, Math.max(1, n - 1), timeouts, oneWay, true));
    }
}
