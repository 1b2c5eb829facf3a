package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.LoadReport.ClientReport;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.LoadStep;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Measurement.SustainedLoad.Attempt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;

/**
 * Finds the highest {@link LoadLevel} that a product sustains with its leader in the worst region. Any failover can put
 * the leader there, and an overload would then count as downtime.
 */
public final class LoadSearch {
    private static final long FIRST_WINDOW = 3 * Trials.SECOND;
    private static final long MIN_WINDOW = 6 * Trials.SECOND;
    private static final int MIN_REQUESTS_PER_REGION = 60;
    /**
     * An attempt sends this multiple of a level's rate. Trials also read writes back, and a failover can move the
     * database farther from the leader.
     */
    private static final double HEADROOM = 2;
    /** The first attempt can queue some 700 requests, which take minutes at the lowest level's rate. */
    private static final long MAX_DRAIN = 300 * Trials.SECOND;
    private static final double DRAIN_RATE = 0.1;
    private static final long MAX_MOVE = 120 * Trials.SECOND;
    /** Like those of the probes, the writes rarely meet on one key. */
    private static final int KEYS = 1000;
    /** Of each region. At a higher rate, a distant client's 64 connections could be the limit. */
    private static final double MAX_STATED_RATE = 100;
    /** A light load, the stated one, and that with two rates of probes. */
    private static final int RAMP_ATTEMPTS = 4;
    private static final String READ_PREFIX = "load-read-";

    private final Cluster cluster;
    private final Trials trials;
    private final Supplier<CpuTicks> cpu;
    private final List<Attempt> attempts = new ArrayList<>();
    private Optional<Attempt> stated = Optional.empty();
    /** The highest rate that the cluster has sustained, and the busy share of the host's CPUs at that rate. */
    private double sustainedRate;
    private double hostLoad;
    private Runnable lastAttempt = () -> {};

    public LoadSearch(Cluster cluster, Trials trials, Supplier<CpuTicks> cpu) {
        this.cluster = cluster;
        this.trials = trials;
        this.cpu = cpu;
    }

    /**
     * Returns the nanoseconds for which a search keeps the host to itself; 0 if there is no search. A Compose project
     * can be a whole application stack, which is not expected to sustain the default load.
     */
    public static long estimate(Trials trials) {
        if (!isNeeded(trials)) {
            return 0;
        }
        int briefAttempts = trials.settings().has(ObjectiveSettings.LOAD) ? RAMP_ATTEMPTS : 1;
        long windows = briefAttempts * FIRST_WINDOW;
        if (trials.traits().faultsServices()) {
            windows += LoadLevel.choices(trials).stream().mapToLong(LoadSearch::window).sum();
        }
        // Each window follows a warm-up of half its length.
        return Trials.SECOND + windows * 3 / 2;
    }

    /** Returns the nanoseconds to move the leader before a search. Other clusters can work meanwhile. */
    public static long estimateMove(Trials trials) {
        return isNeeded(trials) ? trials.leaderMove() : 0;
    }

    /** Returns whether Longhaul may lower the load, or must check the user's. */
    public static boolean isNeeded(Trials trials) {
        boolean checks = trials.settings().has(ObjectiveSettings.LOAD) && ClientChoices.mayAdapt(trials.settings())
                && !trials.isBuiltIn() && trials.probeRate() > 0;
        return checks || LoadLevel.choices(trials).size() > 1;
    }

    /**
     * Tries to move the leader to the worst region, and returns whether the cluster is still usable.
     *
     * @param needless whether another cluster has made the search in the meantime
     */
    public boolean placeLeader(BooleanSupplier needless) {
        return !trials.rotatesLeader() || LeaderPlacement.betweenTrials(cluster, trials, worstLeaders(),
                cluster.now() + MAX_MOVE, needless) != LeaderPlacement.Result.DAMAGED;
    }

    /** The worst region is the farthest from the database if Longhaul places one, and else from a quorum. */
    private List<Integer> worstLeaders() {
        World world = cluster.world();
        int database = cluster.placement().map(placed -> world.nodes().indexOf(placed.region())).orElse(-1);
        List<Integer> voters = world.nodesWith(NodeRole.VOTER);
        int worst = voters.stream().max(Comparator.comparingLong(node -> database < 0
                ? world.commitBound(node)
                : node == database ? 0 : world.roundTrip(LinkId.nodes(node, database)))).orElseThrow();
        return voters.stream().filter(node -> world.nodes().get(node).equals(world.nodes().get(worst))).toList();
    }

    /**
     * Runs the search.
     *
     * @param clusters how many clusters will share the host during the trials
     */
    public SustainedLoad run(Cell cell, int clusters) {
        long begun = cluster.now();
        cluster.activity().awaits("the check of the load");
        new TrialSteps(cluster, trials, begun).readiness().warm();
        // The probes read keys that exist, which can cost far more than reading an absent one.
        writeKeyToRead(1, trials.leaderWait());
        OptionalInt leader = cluster.view().recognisedLeader();
        List<LoadLevel> levels = LoadLevel.choices(trials);
        Optional<Long> objective = trials.settings().find(ObjectiveSettings.LOAD)
                .filter(rate -> rate <= MAX_STATED_RATE * cluster.world().clients().size());
        LoadLevel passed = objective.map(rate -> rampUp(rate, levels)).orElseGet(() -> fromDefault(levels));
        Optional<Attempt> limit = SustainedLoad.limit(attempts);
        LoadLevel carried = limit.isPresent() ? passed : levels.getLast();
        boolean keepsWorkload = stated.filter(Attempt::sustained).isPresent()
                && limit.filter(Attempt::hostBusy).isEmpty();
        if (limit.isEmpty() && clusters * hostLoad(carried) > LoadStep.SATURATED) {
            // Longhaul's own code is still being compiled during the first attempts of a run.
            lastAttempt.run();
        }
        LoadLevel chosen = withRoomFor(clusters, carried, levels, keepsWorkload);
        return new SustainedLoad(begun, cluster.id(), "", cell,
                leader.isPresent() ? cluster.world().nodes().get(leader.getAsInt()) : "", chosen.probeRate(),
                chosen.clientRate(), List.copyOf(attempts), stated.stream().toList());
    }

    /**
     * The search runs alone, so it must leave room for the other clusters. Returns the highest level up to
     * {@code carried} at which all of them together do not saturate the host, or else the lowest.
     *
     * @param keepsWorkload whether only the probes may yield
     */
    private LoadLevel withRoomFor(int clusters, LoadLevel carried, List<LoadLevel> levels, boolean keepsWorkload) {
        List<LoadLevel> choices = new ArrayList<>(keepsWorkload ? List.of() : levels);
        if (stated.filter(Attempt::sustained).isPresent()) {
            choices.add(new LoadLevel(light(levels).probeRate(), carried.clientRate()));
        }
        choices.add(carried);
        choices.removeIf(level -> level.requestRate() > carried.requestRate());
        choices.sort(Comparator.comparingDouble(LoadLevel::requestRate));
        return choices.reversed().stream().filter(level -> clusters * hostLoad(level) <= LoadStep.SATURATED)
                .findFirst().orElse(choices.getFirst());
    }

    /** Predicts the share of the host's CPUs that one cluster needs at a level; 0 if nothing was measured. */
    private double hostLoad(LoadLevel level) {
        double rate = level.requestRate() * cluster.world().clients().size();
        return sustainedRate == 0 ? 0 : hostLoad * rate / sustainedRate;
    }

    private static LoadLevel light(List<LoadLevel> levels) {
        return levels.get(Math.max(0, levels.size() - 2));
    }

    private static LoadLevel sparse(List<LoadLevel> levels) {
        return levels.get(Math.min(1, levels.size() - 1));
    }

    /** Tries the default load. Only if that fails does it work upward from the lowest level. */
    private LoadLevel fromDefault(List<LoadLevel> levels) {
        LoadLevel usual = levels.get(levels.size() - 1);
        if (sustains(usual, FIRST_WINDOW)) {
            return usual;
        }
        // A server that is still warming up saturates the host for some seconds, and the ascent takes minutes.
        boolean worthRepeating = attempts.getLast().hostBusy() && writeKeyToRead(DRAIN_RATE, MAX_DRAIN);
        return worthRepeating && sustains(usual, FIRST_WINDOW) ? usual : fromLowest(levels);
    }

    /** A load near the capacity would never clear the backlog, and would fail because of it. */
    private LoadLevel fromLowest(List<LoadLevel> levels) {
        return writeKeyToRead(DRAIN_RATE, MAX_DRAIN) ? ascend(levels) : levels.get(0);
    }

    /**
     * Works up to the user's load, and then adds the probes. A sudden multiple of that load can hang a product that
     * carries it. Only the probes get headroom, because an overload by the user's own load is a true result.
     */
    private LoadLevel rampUp(long rate, List<LoadLevel> levels) {
        LoadLevel usual = levels.get(levels.size() - 1);
        LoadLevel light = light(levels);
        if (!sustains(light, FIRST_WINDOW)) {
            LoadLevel lower = fromLowest(levels);
            if (writeKeyToRead(DRAIN_RATE, MAX_DRAIN)) {
                stated = Optional.of(tryStated(rate));
            }
            return lower;
        }
        stated = Optional.of(tryStated(rate));
        if (!stated.get().sustained()) {
            attempts.add(stated.get());
            return light;
        }
        LoadLevel passed = light;
        for (double probeRate : DoubleStream.of(light.probeRate(), usual.probeRate()).distinct().toArray()) {
            attempts.add(attemptMix(usual.clientRate(), HEADROOM * probeRate, FIRST_WINDOW));
            if (!attempts.get(attempts.size() - 1).sustained()) {
                break;
            }
            passed = new LoadLevel(probeRate, usual.clientRate());
        }
        // Unless the leader was in its worst region, a failover can use up the probes' headroom.
        boolean nearLimit = !attempts.getLast().sustained() && passed.clientRate() == usual.clientRate();
        return nearLimit && !trials.rotatesLeader()
                ? new LoadLevel(Math.min(passed.probeRate(), sparse(levels).probeRate()), passed.clientRate())
                : passed;
    }

    /** One stall can fail a brief attempt, so a longer one must confirm a miss. */
    private Attempt tryStated(long rate) {
        double each = (double) rate / cluster.world().clients().size();
        Attempt brief = attemptMix(each, 0, FIRST_WINDOW);
        long window = Math.max(2 * MIN_WINDOW, (long) (MIN_REQUESTS_PER_REGION * Trials.SECOND / each));
        Attempt last = brief.sustained() ? brief : attemptMix(each, 0, window);
        return new Attempt(rate, last.sent(), last.served(), last.hostBusy(), last.lagging());
    }

    /** Sends the workload's mix from each region, and a write and a read for each probe. */
    private Attempt attemptMix(double clientRate, double probeRate, long window) {
        double writes = clientRate * trials.workload().mix().writeShare();
        return attempt((clientRate + 2 * probeRate) * cluster.world().clients().size(),
                Math.max(DRAIN_RATE, writes + probeRate), Math.max(DRAIN_RATE, clientRate - writes + probeRate),
                window);
    }

    /** Returns whether a write was acknowledged within {@code limit} nanoseconds. */
    private boolean writeKeyToRead(double rate, long limit) {
        try (Load load = cluster.start(requests(rate, true, 1, READ_PREFIX))) {
            return cluster.await(cluster.now() + limit, view -> load.acknowledgedSince(0));
        }
    }

    private Workload requests(double rate, boolean writes, int keys, String prefix) {
        return new Workload(rate, writes ? 1 : 0, 0, keys, 0, trials.workload().opTimeout(), prefix);
    }

    private LoadLevel ascend(List<LoadLevel> levels) {
        LoadLevel passed = levels.get(0);
        for (LoadLevel level : levels) {
            if (!sustains(level, window(level))) {
                break;
            }
            passed = level;
        }
        return passed;
    }

    private static long window(LoadLevel level) {
        return Math.max(MIN_WINDOW,
                (long) (MIN_REQUESTS_PER_REGION * Trials.SECOND / (HEADROOM * level.requestRate())));
    }

    private double total(LoadLevel level) {
        return HEADROOM * level.requestRate() * cluster.world().clients().size();
    }

    private boolean sustains(LoadLevel level, long window) {
        double rate = HEADROOM * level.requestRate() / 2;
        attempts.add(attempt(total(level), rate, rate, window));
        return attempts.get(attempts.size() - 1).sustained();
    }

    /**
     * After the warm-up, a system that keeps up answers as many requests as arrive, however long each takes.
     *
     * @param writeRate of each region, like {@code readRate}
     */
    private Attempt attempt(double total, double writeRate, double readRate, long window) {
        lastAttempt = () -> attempt(total, writeRate, readRate, window);
        try (Load writes = cluster.start(requests(writeRate, true, KEYS, "load" + attempts.size() + "-"));
                Load reads = cluster.start(requests(readRate, false, 1, READ_PREFIX))) {
            cluster.await(cluster.now() + window, view -> writes.everyClientAcknowledgedSince(0));
            cluster.advanceTo(cluster.now() + window / 2);
            List<LoadReport> before = List.of(writes.report(), reads.report());
            CpuTicks ticks = cpu.get();
            cluster.advanceTo(cluster.now() + window);
            List<LoadReport> after = List.of(writes.report(), reads.report());
            CpuTicks spent = cpu.get().since(ticks);
            // Without /proc, there are no ticks.
            double busy = spent.total() > 0 ? spent.busy() : 0;
            Attempt attempt = attempt(total, before, after, busy > LoadStep.SATURATED);
            if (attempt.sustained() && total >= sustainedRate) {
                sustainedRate = total;
                hostLoad = busy;
            }
            return attempt;
        }
    }

    /** A region's own server can be overloaded while the total looks healthy. */
    private Attempt attempt(double total, List<LoadReport> before, List<LoadReport> after, boolean busy) {
        long allSent = 0;
        long allServed = 0;
        List<String> lagging = new ArrayList<>();
        for (String region : after.get(0).clients().stream().map(ClientReport::region).distinct().toList()) {
            long sent = sum(after, region, ClientReport::started) - sum(before, region, ClientReport::started);
            long served = sum(after, region, ClientReport::acknowledged)
                    - sum(before, region, ClientReport::acknowledged);
            if (!Attempt.keepsUp(sent, served)) {
                lagging.add(region);
            }
            allSent += sent;
            allServed += served;
        }
        return new Attempt(total, allSent, allServed, busy, lagging);
    }

    private static long sum(List<LoadReport> reports, String region, ToLongFunction<ClientReport> count) {
        return reports.stream().flatMap(report -> report.clients().stream())
                .filter(client -> client.region().equals(region)).mapToLong(count).sum();
    }
}
