package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.CompanionPlacement;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Reason;
import java.util.List;
import java.util.Optional;

/** Waits between trials for a cluster's {@link CompanionPlacement}, so that a move is part of no figure. */
public final class PlacementWait {
    private static final long POLL = 2 * Trials.SECOND;
    private static final long TIMEOUT = 120 * Trials.SECOND;

    private PlacementWait() {
    }

    /** Returns whether the cluster is fit for a trial. A new cluster always is, because another would do no better. */
    public static boolean await(Cluster cluster, Trials trials, boolean isNew) {
        return cluster.placement().map(placement -> {
            HealWatch.pause(cluster);
            Optional<Reason> failure = place(cluster, trials, placement)
                    .or(() -> moveLeader(cluster, trials, placement.region()));
            failure.filter(any -> isNew).ifPresent(placement::giveUp);
            return isNew || failure.isEmpty();
        }).orElse(true);
    }

    /** Far from its database, a leader may be overloaded before the fault, which would be Longhaul's doing. */
    private static Optional<Reason> moveLeader(Cluster cluster, Trials trials, String region) {
        List<Integer> near = cluster.world().nodesWith(NodeRole.VOTER).stream()
                .filter(node -> cluster.world().nodes().get(node).equals(region)).toList();
        boolean placed = near.isEmpty() || !trials.rotatesLeader()
                || LeaderPlacement.betweenTrials(cluster, trials, near, Long.MAX_VALUE) == LeaderPlacement.Result.MOVED;
        return placed ? Optional.empty() : Optional.of(Reason.own("no node in " + region + " became leader"));
    }

    /** Places only the supporting processes, and describes a failure. */
    static Optional<Reason> place(Cluster cluster, Trials trials, CompanionPlacement placement) {
        long deadline = cluster.now() + TIMEOUT;
        cluster.activity().awaits("the primary to return to " + placement.region(), deadline);
        Optional<Reason> missing = placement.attempt();
        if (missing.isEmpty()) {
            return missing;
        }
        while (missing.isPresent() && cluster.now() < deadline) {
            cluster.advanceTo(cluster.now() + POLL);
            missing = placement.attempt();
        }
        return missing.or(() -> settle(cluster, trials));
    }

    /** The leader may lose its role only when it notices the move. */
    private static Optional<Reason> settle(Cluster cluster, Trials trials) {
        cluster.advanceTo(cluster.now() + trials.settle());
        long deadline = cluster.now() + trials.leaderWait();
        return cluster.await(deadline, Service.of(cluster)::isWhole)
                ? cluster.awaitHealthy(deadline)
                : Optional.of(Reason.own("the cluster did not recover from the move"));
    }
}
