package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.cluster.TcpBackoff;
import dev.longhaul.chaos.fault.DiskTrouble;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.figure.downtime.Timeline;
import dev.longhaul.results.figure.tolerance.Effects;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Measurement.Injection.Winner;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Injects single disturbances into a trial's cluster, and sees what each of them causes. */
final class Disturber {
    private static final long POLL = 20_000_000;
    /** A disturbance that causes no failover may prolong an outage by this much, apart from TCP's backoff. */
    private static final long USUAL_EXCESS = Trials.SECOND;
    /** The probes before the first disturbance show the normal latency. */
    private static final int BASELINE_PROBES = 10;
    private static final long MIN_LOSS_WINDOW = 10 * Trials.SECOND;
    private static final int LOSS_WINDOW_TIMEOUTS = 3;

    private final Cluster cluster;
    private final Trials trials;
    private final TrialSteps steps;
    private final String trial;
    private final RandomGenerator random;
    private final List<Probe> baseline;
    private boolean healthy = true;
    /** When the cluster last became ready for a disturbance. */
    private long calm;

    Disturber(Cluster cluster, Trials trials, TrialSteps steps, String trial, RandomGenerator random) {
        this.cluster = cluster;
        this.trials = trials;
        this.steps = steps;
        this.trial = trial;
        this.random = random;
        long begun = cluster.now();
        cluster.runningProbes().ifPresent(probes -> cluster.advanceTo(begun + BASELINE_PROBES * interval()));
        baseline = probes(begun).filter(probe -> probe.end() != Probes.OPEN).toList();
        calm = begun;
        healthy = settle(begun, view -> false);
        calm = cluster.now();
        steps.beginSearch();
    }

    /** Returns how long a disturbance lasts. */
    static long length(DisturbanceKind kind, long size, Trials trials) {
        return kind == DisturbanceKind.LOSS
                ? Math.max(MIN_LOSS_WINDOW, LOSS_WINDOW_TIMEOUTS * trials.timeouts().max())
                : size;
    }

    /** Returns whether another disturbance can follow. */
    boolean canContinue() {
        return healthy;
    }

    /** Disturbs the leader or a follower. If the leader is not visible, each node has its turn until one fails over. */
    Optional<Injection> inject(DisturbanceKind kind, long size) {
        if (leader(cluster.view()).isPresent() || !cluster.view().isLeaderless()) {
            return injectOnce(kind, size, Optional.empty());
        }
        if (kind.sparesLeader()) {
            steps.outcome().reason(Reason.own("no " + kind.label() + " was injected, because the leader is not known"));
            healthy = false;
        }
        Optional<Injection> worst = Optional.empty();
        for (int node = 0; node < cluster.world().nodes().size() && healthy; node++) {
            Optional<Injection> one = injectOnce(kind, size, Optional.of(Target.node(node)));
            if (one.isEmpty() || one.get().election()) {
                return one;
            }
            worst = worst.filter(earlier -> earlier.downtime() >= one.get().downtime()).or(() -> one);
        }
        return worst.filter(any -> healthy);
    }

    private Optional<Injection> injectOnce(DisturbanceKind kind, long size, Optional<Target> blind) {
        long cycle = trials.traits().timersRunOn() ? trials.timeouts().min() / 2 : trials.timeouts().heartbeat();
        cluster.advanceTo(cluster.now() + random.nextLong(Math.min(cycle, Trials.SECOND)));

        ClusterView before = cluster.view();
        if (blind.isEmpty() && !isWhole(before)) {
            // An election that no disturbance has caused says nothing about this one.
            healthy = settle(cluster.now(), view -> false);
            return Optional.empty();
        }
        int number = steps.apply(fault(kind, size, blind.orElseGet(() -> target(kind, before))), cluster.now());
        if (!steps.tookEffect(number)) {
            healthy = false;
            return Optional.empty();
        }
        // A link that the quorum needs makes a leader silence. That moves the leader to a site with a link to spare.
        return observe(kind, size, number, before, blind.isPresent()).filter(
                any -> kind != DisturbanceKind.LINK_SILENCE || !spareSites(leader(before).orElseThrow()).isEmpty());
    }

    /** Holds a fault that has just taken effect, heals it, and waits until the cluster has settled. */
    private Optional<Injection> observe(DisturbanceKind kind, long size, int number, ClusterView before,
            boolean blind) {
        AtomicBoolean replaced = new AtomicBoolean();
        Predicate<ClusterView> election = view -> {
            replaced.compareAndSet(false, !blind && replaces(view, before));
            return replaced.get();
        };
        Effect applied = steps.faults().effects().get(number);
        long begun = applied.inEffect();
        long end = begun + Math.max(0, length(kind, size, trials) - inFlight(applied));
        if (cluster.await(end, election) && kind != DisturbanceKind.LOSS) {
            cluster.advanceTo(end);
        }
        steps.heal(number);
        Effect effect = steps.faults().effects().get(number);
        long backoff = awaitBackoff(effect);
        healthy = (effect.healed() > 0 || !effect.tookEffect()) && steps.awaitRecovery()
                && settle(effect.healBegun(), election);
        long length = effect.healBegun() - begun + inFlight(effect);
        long downtime = downtime(effect);
        boolean prolonged = before.isLeaderless() && downtime > length + backoff + USUAL_EXCESS + 2 * interval();
        Injection seen = new Injection(begun, cluster.id(), trial, cluster.now() - begun, kind,
                kind == DisturbanceKind.LOSS ? size : length, replaced.get() || prolonged, blind, downtime,
                winner(before));
        if (healthy && seen.election()) {
            cluster.advanceTo(cluster.now() + trials.rest());
        }
        calm = cluster.now();
        // A cluster that has not recovered tolerated nothing, whether or not it elected a leader.
        return Optional.of(seen).filter(one -> effect.tookEffect() && (healthy || one.election()));
    }

    private Winner winner(ClusterView before) {
        OptionalInt now = leader(cluster.view());
        if (now.isEmpty() || leader(before).isEmpty()) {
            return Winner.UNKNOWN;
        }
        return now.equals(leader(before)) ? Winner.SAME : Winner.OTHER;
    }

    private List<String> spareSites(int leader) {
        return new Effects(WorldRecords.of(cluster.world())).spareSites(cluster.world().nodes().get(leader));
    }

    /** The router also drops the packets in flight, so a silence is longer than its partition by a one-way delay. */
    private long inFlight(Effect effect) {
        return cluster.dropsPackets() && effect.fault() instanceof Fault.CutOff && !effect.nodes().isEmpty()
                ? cluster.world().commitBound(effect.nodes().get(0)) / 2
                : 0;
    }

    /** Returns how long connections still waited for a retransmission after the heal, up to the fault's length. */
    private long awaitBackoff(Effect effect) {
        if (cluster.view().isLeaderless()) {
            TcpBackoff.await(cluster, 2 * effect.healBegun() - effect.inEffect());
        }
        return cluster.dropsPackets() ? cluster.now() - effect.healBegun() : 0;
    }

    private Target target(DisturbanceKind kind, ClusterView view) {
        int leader = leader(view).orElseThrow();
        if (kind == DisturbanceKind.FOLLOWER_SILENCE) {
            List<Integer> followers = cluster.world().votingNodes().stream().filter(node -> node != leader).toList();
            return Target.node(followers.get(random.nextInt(followers.size())));
        }
        if (kind == DisturbanceKind.LINK_SILENCE) {
            String own = cluster.world().nodes().get(leader);
            // Only clients at the far end can show what the silence costs.
            return Target.between(own, Stream.concat(spareSites(leader).stream()
                    .sorted(Comparator.comparing(site -> !cluster.world().clients().contains(site))),
                    cluster.world().sites().stream().filter(site -> !site.equals(own))).findFirst().orElseThrow());
        }
        return kind == DisturbanceKind.SILENCE && trials.traits().isCutByRegion()
                ? new Target.Region(cluster.world().nodes().get(leader))
                : Target.node(leader);
    }

    static Fault fault(DisturbanceKind kind, long size, Target target) {
        return switch (kind) {
            case SILENCE, FOLLOWER_SILENCE, LINK_SILENCE -> new Fault.CutOff(target);
            case PAUSE -> new Fault.Pause(target);
            case DISK_STALL -> new Fault.Disk(target, new DiskTrouble.Stall());
            case LOSS -> new Fault.OnLinks(Which.AROUND, target,
                    new Trouble.PacketLoss((double) size / DisturbanceKind.ALL_PACKETS));
        };
    }

    /** A Compose project has no terms, but may say which service leads. */
    private static OptionalInt leader(ClusterView view) {
        List<Integer> claims = view.leaders();
        return view.isLeaderless() && claims.size() == 1 ? OptionalInt.of(claims.get(0)) : view.recognisedLeader();
    }

    /** A poll of a disturbed service can fail, so only a successor shows an election in a Compose project. */
    private static boolean replaces(ClusterView now, ClusterView before) {
        int old = leader(before).orElseThrow();
        return now.leaders().stream().anyMatch(node -> node != old && !before.leaders().contains(node))
                || !now.isLeaderless()
                        && (!now.leaders().contains(old) || now.recognisedTerm() > before.recognisedTerm());
    }

    private boolean isWhole(ClusterView view) {
        return Service.of(cluster).isWhole(view)
                && (view.isLeaderless() || view.leaders().equals(List.of(view.leader())));
    }

    /** Waits until the cluster has been whole and serving for so long that no election can still follow. */
    private boolean settle(long healed, Predicate<ClusterView> observer) {
        long deadline = cluster.now() + trials.recoveryWait();
        long hold = Math.min(trials.timeouts().max(), Trials.SECOND);
        long steady = cluster.now();
        while (cluster.now() - steady < hold
                || probes(calm).anyMatch(one -> one.end() == Probes.OPEN && one.t() < healed)) {
            if (!steps.readiness().allRun()) {
                return false;
            }
            if (cluster.now() >= deadline) {
                steps.outcome().collapsed(
                        Reason.own("the cluster did not serve steadily within "
                                + TrialSteps.seconds(trials.recoveryWait())));
                return false;
            }
            cluster.await(cluster.now() + Math.max(POLL, interval() / 2), view -> {
                observer.test(view);
                return false;
            });
            if (!isWhole(cluster.view()) || !isServing(healed)) {
                steady = cluster.now();
            }
        }
        return true;
    }

    private boolean isServing(long since) {
        return interval() == 0 || new LiveProbes(probes(since).filter(Probe::writes), List.of(), Optional.empty())
                .lastSucceeded() == cluster.world().clients().stream().distinct().count();
    }

    private long downtime(Effect effect) {
        if (interval() == 0) {
            return -1;
        }
        World world = cluster.world();
        return Timeline.live(Stream.concat(baseline.stream(), probes(calm).filter(one -> one.end() != Probes.OPEN))
                .toList(), List.of(TrialResult.fault(effect, cluster, trial)), world.nodes(), trials.longestRtt())
                .longestSince(effect.inEffect());
    }

    private Stream<Probe> probes(long since) {
        return cluster.runningProbes().stream().flatMap(probes -> probes.since(since).stream());
    }

    private long interval() {
        return cluster.runningProbes().map(probes -> probes.plan().interval()).orElse(0L);
    }
}
