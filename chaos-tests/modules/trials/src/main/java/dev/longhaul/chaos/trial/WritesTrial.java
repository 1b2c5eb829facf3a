package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Set;

/**
 * Makes one node the leader, and then measures open-loop writes from a client in each region.
 *
 * @param leader the node that should lead; where it cannot be placed nothing is measured. {@link TrialType#ON_LEADER} takes the current leader, if any, and never moves it
 * @param until when attempts to place it end, ns since the run's origin
 * @param window the measured nanoseconds
 */
record WritesTrial(Trials trials, String name, int leader, long until, long window) implements Trial {
    /** The measured time of all windows together. Each voter leads for an equal share. */
    private static final long ALL_WINDOWS = 10 * Trials.SECOND;
    /** A product's window lasts until each client has sent this many writes, up to {@link #MAX_WINDOW}. */
    private static final int MIN_WRITES = 12;
    /** A decision run has slower clients, so its windows are longer. */
    private static final int DECISION_WRITES = 40;
    /** For a comparison of deployments without a time limit. */
    private static final int FULL_WRITES = 100;
    private static final long MAX_WINDOW = 30 * Trials.SECOND;
    /** How long writes run before they count: a process just started is slow for reasons that are not distance. */
    private static final long WARM_UP = Trials.SECOND;
    /** Operations a second of all clients together while warming up. */
    private static final double WARM_UP_RATE = 300;
    /** So few that most of them have been written when the warm-up ends. */
    private static final int KEYS_OF_A_REGION = 10;

    static final TrialType TYPE = new TrialType(TrialKind.WRITES, Stage.WRITE_LATENCY, Set.of(Need.CLIENTS),
            WritesTrial::count, trials -> estimate(trials),
            request -> new WritesTrial(request.trials(), request.name(), request.index(), Long.MAX_VALUE));

    WritesTrial(Trials trials, String name, int leader, long until) {
        this(trials, name, leader, until, window(trials));
    }

    /** Returns a trial with just enough writes for a median. */
    static WritesTrial brief(Trials trials, String name, int leader) {
        long enough = (long) (MIN_WRITES * Trials.SECOND / rate(trials));
        return new WritesTrial(trials, name, leader, Long.MAX_VALUE, Math.clamp(enough, 2 * WARM_UP, ALL_WINDOWS));
    }

    long estimate() {
        return window + WARM_UP + Trials.SECOND;
    }

    /**
     * Each voter gets a window, unless Longhaul cannot move the leader, the system has none, or the nodes are so near
     * that any leader will do. Latency does not depend on the election timeout, so of the default timeouts only the
     * longest is measured. A simulation measures all, because its windows are cheap.
     */
    private static int count(Configuration configuration) {
        SettingValues values = configuration.config().values();
        boolean real = !values.isIn(Mode.SIMULATED);
        if (real && configuration.system().isBuiltInRaft() && !values.has(Settings.TIMEOUTS)
                && !configuration.longest()) {
            return 0;
        }
        boolean writesWithoutLeader = Need.CLIENTS.isMet(configuration) && !Need.LEADER.isMet(configuration);
        if (configuration.config().installation().isPresent() || writesWithoutLeader
                || real && Trials.nodesAreNear(configuration.world())) {
            return 1;
        }
        // Outside the primary region, a node leads only after an operator has promoted it.
        List<String> regions = configuration.world().nodesWith(NodeRole.VOTER).stream()
                .map(configuration.world().nodes()::get).toList();
        return configuration.system().traits().isCutByRegion()
                ? (int) regions.stream().takeWhile(regions.get(0)::equals).count()
                : regions.size();
    }

    private static long estimate(Trials trials) {
        return new WritesTrial(trials, "", TrialType.ON_LEADER, Long.MAX_VALUE).estimate();
    }

    private static double rate(Trials trials) {
        return trials.settings().find(Settings.LATENCY_RATE).orElse(trials.workload().rate());
    }

    private static long window(Trials trials) {
        long share = ALL_WINDOWS
                / (trials.traits().faultsServices() ? 1 : trials.world().nodesWith(NodeRole.VOTER).size());
        if (trials.isDecision() && !trials.isBuiltInRaft() && !trials.settings().isIn(Mode.SIMULATED)) {
            long wanted = (long) (DECISION_WRITES * Trials.SECOND / rate(trials));
            share = Math.max(share, Math.min(ALL_WINDOWS, wanted));
        }
        if (trials.hasLongLatencyWindows()) {
            // A rate that Longhaul has lowered does not prolong the pause of all other clusters.
            boolean given = trials.settings().has(Settings.LATENCY_RATE) || trials.settings().has(Settings.CLIENT_RATE);
            return Math.max(share, (long) ((FULL_WRITES + 1) * Trials.SECOND / Math.max(given ? 0 : 1, rate(trials))));
        }
        // Deployments are tested with slow clients, which would send only three writes in that time.
        long enough = (long) Math.min(MAX_WINDOW, MIN_WRITES * Trials.SECOND / rate(trials));
        return trials.traits().isSetUp() ? Math.max(share, enough) : share;
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = TrialSteps.start(cluster, trials);
        if (!course.readiness().stillServes()) {
            return course.result();
        }
        int node = leader == TrialType.ON_LEADER ? cluster.view().leader() : leader;
        if (leader == TrialType.ON_LEADER
                || new LeaderPlacement(cluster, trials, course, List.of(node), until).place()) {
            cluster.suspendSpares(estimate());
            warmUp(cluster);
            write(cluster, course, node);
        }
        return course.finish();
    }

    private void warmUp(Cluster cluster) {
        Workload chosen = trials.workload();
        // A product is warm after its setup, and could need minutes to recover from the high warm-up rate.
        double rate = trials.traits().isSetUp() || trials.traits().faultsServices()
                ? rate(trials)
                : WARM_UP_RATE / trials.world().clients().size();
        Load warming = cluster.start(writes(rate, name + (chosen.distribution().isOwn() ? "-" : "-warm-")));
        cluster.advanceTo(cluster.now() + WARM_UP);
        warming.stop();
    }

    private void write(Cluster cluster, TrialSteps course, int node) {
        Workload chosen = trials.workload();
        // The fault trials of a Compose project have no calm period in which to measure reads.
        Workload measured = trials.traits().faultsServices()
                ? chosen.withRate(rate(trials)).withKeyPrefix(name + "-")
                : writes(rate(trials), name + "-");
        Load running = cluster.start(measured.withOpTimeout(Math.max(measured.opTimeout(), chosen.opTimeout())));
        try {
            if (course.readiness().warm(running)) {
                course.begin();
                cluster.advanceTo(cluster.now() + window);
                course.end();
                if (cluster.view().leader() != node) {
                    course.outcome().invalid(TrialCause.LEADER_CHANGED,
                            Reason.own("node " + node + " lost leadership during the measurement"));
                }
            }
        } finally {
            running.stop();
        }
    }

    /** A region reuses a few keys of its own, because a leaderless system is slower on the first write of a key. */
    private Workload writes(double rate, String prefix) {
        Workload writes = Workload.writes(rate, prefix);
        return trials.workload().distribution().isOwn()
                ? writes.onKeys(KEYS_OF_A_REGION).spread(trials.workload().distribution())
                : writes;
    }
}
