package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.CpuTicks;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.ObjectiveSettings;
import dev.longhaul.chaos.trial.LoadAttempt.Rates;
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
import java.util.function.Supplier;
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
    /** The stated load runs for this long, so that a queue has time to grow. */
    private static final long STATED_WINDOW = 12 * Trials.SECOND;
    /** A light load, and the stated one with two rates of probes. */
    private static final int BRIEF_RAMP_ATTEMPTS = 3;

    private final Cluster cluster;
    private final Trials trials;
    private final LoadAttempt sender;
    private final List<Attempt> attempts = new ArrayList<>();
    private Optional<Attempt> stated = Optional.empty();
    /** The highest rate that the cluster has sustained, and the busy share of the host's CPUs at that rate. */
    private double sustainedRate;
    private double hostLoad;
    private Runnable lastAttempt = () -> {};

    public LoadSearch(Cluster cluster, Trials trials, Supplier<CpuTicks> cpu) {
        this.cluster = cluster;
        this.trials = trials;
        sender = new LoadAttempt(cluster, trials, cpu);
    }

    /**
     * Returns the nanoseconds for which a search keeps the host to itself; 0 if there is no search. A Compose project
     * can be a whole application stack, which is not expected to sustain the default load.
     */
    public static long estimate(Trials trials) {
        if (!isNeeded(trials)) {
            return 0;
        }
        long brief = LoadAttempt.estimate(FIRST_WINDOW, false);
        long attempts = trials.settings().has(ObjectiveSettings.LOAD)
                ? BRIEF_RAMP_ATTEMPTS * brief + LoadAttempt.estimate(STATED_WINDOW, true)
                : brief;
        if (trials.traits().faultsServices()) {
            attempts += LoadLevel.choices(trials).stream()
                    .mapToLong(level -> LoadAttempt.estimate(window(level), false)).sum();
        }
        return Trials.SECOND + attempts;
    }

    /** Returns the nanoseconds to move the leader before a search. Other clusters can work meanwhile. */
    public static long estimateMove(Trials trials) {
        return isNeeded(trials) ? trials.leaderMove() : 0;
    }

    /** Returns whether Longhaul may lower the load, or must check the user's. */
    public static boolean isNeeded(Trials trials) {
        boolean checks = trials.settings().has(ObjectiveSettings.LOAD) && LoadLevel.mayAdapt(trials);
        return checks || LoadLevel.choices(trials).size() > 1;
    }

    /** Tries to move the leader to the worst region, and returns whether the cluster is still usable. */
    public boolean placeLeader() {
        return !trials.rotatesLeader() || LeaderPlacement.betweenTrials(cluster, trials, worstLeaders(),
                cluster.now() + MAX_MOVE) != LeaderPlacement.Result.DAMAGED;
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
        sender.writeKeyToRead(1, trials.leaderWait());
        OptionalInt leader = cluster.view().recognisedLeader();
        List<LoadLevel> levels = LoadLevel.choices(trials);
        Optional<Long> objective = trials.settings().find(ObjectiveSettings.LOAD)
                .filter(rate -> rate <= ClientChoices.MAX_RATE * cluster.world().clients().size());
        LoadLevel passed = objective.map(rate -> rampUp(rate, levels)).orElseGet(() -> fromDefault(levels));
        Optional<Attempt> limit = SustainedLoad.limit(attempts);
        LoadLevel carried = limit.isPresent() ? passed : levels.getLast();
        if (limit.isEmpty() && clusters * hostLoad(carried) > LoadStep.SATURATED) {
            // Longhaul's own code is still being compiled during the first attempts of a run.
            lastAttempt.run();
        }
        LoadLevel chosen = withRoomFor(clusters, carried, levels);
        return new SustainedLoad(begun, cluster.id(), "", cell,
                leader.isPresent() ? cluster.world().nodes().get(leader.getAsInt()) : "", chosen.probeRate(),
                chosen.clientRate(), List.copyOf(attempts), stated.stream().toList(), chosen.probesStandIn());
    }

    /**
     * The search runs alone, so it must leave room for the other clusters. Returns the highest level up to
     * {@code carried} at which all of them together do not saturate the host, or else the lowest.
     * Only the probes yield if the product carries the stated load.
     */
    private LoadLevel withRoomFor(int clusters, LoadLevel carried, List<LoadLevel> levels) {
        boolean keepsWorkload = stated.filter(Attempt::sustained).isPresent();
        List<LoadLevel> choices = new ArrayList<>(
                keepsWorkload ? List.of(new LoadLevel(light(levels).probeRate(), carried.clientRate())) : levels);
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

    /** Tries the default load. Only if that fails does it work upward from the lowest level. */
    private LoadLevel fromDefault(List<LoadLevel> levels) {
        LoadLevel usual = levels.get(levels.size() - 1);
        if (sustains(usual, FIRST_WINDOW)) {
            return usual;
        }
        // A server that is still warming up saturates the host for some seconds, and the ascent takes minutes.
        boolean worthRepeating = attempts.getLast().hostBusy() && drain();
        return worthRepeating && sustains(usual, FIRST_WINDOW) ? usual : fromLowest(levels);
    }

    private LoadLevel fromLowest(List<LoadLevel> levels) {
        return drain() ? ascend(levels) : levels.getFirst();
    }

    /** A load near the capacity would never clear the backlog, and would fail because of it. */
    private boolean drain() {
        return sender.writeKeyToRead(DRAIN_RATE, MAX_DRAIN);
    }

    /**
     * Works up to the user's load, and then adds the probes. A sudden multiple of that load can hang a product that
     * carries it. Only the probes get headroom, because an overload by the user's own load is a true result.
     */
    private LoadLevel rampUp(long rate, List<LoadLevel> levels) {
        LoadLevel light = light(levels);
        boolean triesLight = total(light) < rate;
        Optional<LoadLevel> lower = Optional.empty();
        if (triesLight) {
            lower = Optional.of(sustains(light, FIRST_WINDOW) ? light : fromLowest(levels));
        }
        if (!attempts.isEmpty() && !attempts.getLast().sustained() && !drain()) {
            return lower.orElseThrow();
        }
        stated = Optional.of(tryStated(rate));
        if (stated.get().sustained()) {
            // Without a sustained attempt before it, an overload by the probes would pass for steady errors.
            if (attempts.stream().noneMatch(Attempt::sustained)) {
                attempts.add(stated.get());
            }
            return addProbes(light, levels.getLast());
        }
        LoadLevel passed = lower.orElseGet(() -> fromLowest(levelsBelow(rate, levels)));
        if (attempts.isEmpty() || attempts.getLast().sustained()) {
            attempts.add(stated.get());
        }
        return passed;
    }

    /** With its headroom, a higher level would fail as the stated load did. */
    private List<LoadLevel> levelsBelow(long rate, List<LoadLevel> levels) {
        List<LoadLevel> below = levels.stream().filter(level -> total(level) < rate).toList();
        return below.isEmpty() ? List.of(levels.getFirst()) : below;
    }

    /** Returns the most probes that fit beside the stated load. If none do, they stand in for part of it. */
    private LoadLevel addProbes(LoadLevel light, LoadLevel usual) {
        LoadLevel passed = LoadLevel.standingIn(trials);
        for (double probeRate : DoubleStream.of(light.probeRate(), usual.probeRate()).distinct().toArray()) {
            attempts.add(attemptMix(usual.clientRate(), HEADROOM * probeRate, FIRST_WINDOW, false));
            if (!attempts.getLast().sustained()) {
                // Unless the leader was in its worst region, a failover can use up the probes' headroom.
                return trials.rotatesLeader() ? passed : LoadLevel.standingIn(trials);
            }
            passed = new LoadLevel(probeRate, usual.clientRate());
        }
        return passed;
    }

    /** A product can be slow while it warms up, so a longer attempt must confirm a miss. */
    private Attempt tryStated(long rate) {
        double each = (double) rate / cluster.world().clients().size();
        Attempt first = attemptMix(each, 0, STATED_WINDOW, true);
        Attempt deciding = first;
        if (!first.sustained() && drain()) {
            Attempt second = attemptMix(each, 0, 2 * STATED_WINDOW, true);
            // A longer overload ends in timeouts, which say less about the capacity.
            deciding = second.sustained() || second.hostBusy() || first.doubtful() ? second : first;
        }
        return new Attempt(rate, deciding.sent(), deciding.served(), deciding.hostBusy(), deciding.lagging(),
                deciding.growth(), deciding.clientLimited());
    }

    /** Sends the workload's mix from each region, and a write and a read for each probe. */
    private Attempt attemptMix(double clientRate, double probeRate, long window, boolean strict) {
        double writes = clientRate * trials.workload().mix().writeShare();
        double logins = clientRate * trials.workload().mix().loginShare();
        Rates rates = new Rates(Math.max(DRAIN_RATE, writes - logins + probeRate),
                Math.max(DRAIN_RATE, clientRate - writes + probeRate), logins);
        return attempt((clientRate + 2 * probeRate) * cluster.world().clients().size(), rates, window, strict);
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
        double logins = HEADROOM * level.clientRate() * trials.workload().mix().loginShare();
        double rate = (HEADROOM * level.requestRate() - logins) / 2;
        attempts.add(attempt(total(level), new Rates(rate, rate, logins), window, false));
        return attempts.get(attempts.size() - 1).sustained();
    }

    private Attempt attempt(double total, Rates rates, long window, boolean strict) {
        lastAttempt = () -> attempt(total, rates, window, strict);
        LoadAttempt.Result result = sender.run(total, rates, window, strict);
        if (result.attempt().sustained() && total >= sustainedRate) {
            sustainedRate = total;
            hostLoad = result.hostLoad();
        }
        return result.attempt();
    }
}
