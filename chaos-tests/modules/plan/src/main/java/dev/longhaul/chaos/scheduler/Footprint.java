package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;

/**
 * What one cluster of a configuration needs of the host.
 *
 * @param cores how many it keeps busy during a trial; a guess, unless it is reserved
 * @param reserved whether it needs them as headroom, however few it uses
 * @param warmsUp whether each restart takes a whole core, so that it runs after the products
 * @param replaceable whether a new cluster costs little. Loading data takes long, and an existing one is unique.
 * @param maxFailovers so that no single cluster shapes the configuration's figures
 */
record Footprint(double cores, boolean reserved, boolean warmsUp, boolean replaceable, int maxFailovers) {
    /** Measured with OpenBao on Raft and on PostgreSQL, at 42 requests a second and the default probes. */
    private static final double PRODUCT = 0.37;
    private static final double WITH_SUPPORTING_PROCESSES = 0.75;
    private static final double COMPOSE_PROJECT = 0.7;
    private static final double BUILT_IN = 0.46;
    private static final double SENSITIVE = 1.05;
    /** A product's shorter election timeouts could expire while another cluster starts. */
    private static final long MIN_SHARED_TIMEOUT = 500_000_000;
    private static final int FAILOVERS_PER_CLUSTER = 15;

    /** @param sensitiveRun whether some product of the run {@linkplain #isSensitive suffers from neighbors} */
    static Footprint of(CellPlan plan, Trials trials, boolean sensitiveRun) {
        boolean replaceable = plan.fill().isEmpty() && !plan.settings().has(Settings.INSTALLATION);
        // A Compose project's faults differ, so they make no common figure.
        int targets = trials.traits().faultsServices()
                ? plan.types(Stage.FAILOVER).stream().mapToInt(type -> trials.targets(type.kind())).sum()
                : 0;
        int failovers = replaceable ? Math.max(FAILOVERS_PER_CLUSTER, targets) : Integer.MAX_VALUE;
        if (trials.traits().warmsUpOnRestart()) {
            return new Footprint(BUILT_IN, true, true, replaceable, failovers);
        }
        return new Footprint(sensitiveRun ? SENSITIVE : guess(plan, trials), sensitiveRun || plan.rounds().endless(),
                false, replaceable, failovers);
    }

    static boolean isSensitive(CellPlan plan, Trials trials) {
        return !trials.traits().warmsUpOnRestart()
                && (trials.hasMaintenance() || plan.cell().timeouts().least() < MIN_SHARED_TIMEOUT);
    }

    private static double guess(CellPlan plan, Trials trials) {
        if (trials.traits().faultsServices()) {
            return COMPOSE_PROJECT;
        }
        boolean several = plan.system().running().map(DescribedSystem::descriptor)
                .filter(system -> system.processes().size() > 1 || system.program().isPresent()).isPresent();
        return several ? WITH_SUPPORTING_PROCESSES : PRODUCT;
    }
}
