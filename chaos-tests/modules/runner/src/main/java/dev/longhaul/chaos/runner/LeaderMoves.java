package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.trial.FaultPlan;
import dev.longhaul.chaos.trial.HealWatch;
import dev.longhaul.chaos.trial.LeaderPlacement;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Puts the leader where a step needs it, and prefers an equally urgent step that saves the move. The state of a cluster
 * may change the order of the trials, but never which ones run.
 */
final class LeaderMoves {
    private final Cluster cluster;
    private final ScheduledCluster scheduled;
    private final CellPlan plan;
    /** The kinds of trial that have been aimed at a Compose project's leader. */
    private final Set<TrialKind> aimed = EnumSet.noneOf(TrialKind.class);

    LeaderMoves(Cluster cluster, ScheduledCluster scheduled) {
        this.cluster = cluster;
        this.scheduled = scheduled;
        plan = scheduled.plan();
    }

    /** Settles the step that the cluster runs next, and returns the index of its trial. */
    int choose(Trials trials) {
        Predicate<Step> ready = preferWithoutWait();
        Step step = scheduled.step();
        if (!region(step).isEmpty()) {
            awaitLeader(trials).ifPresent(leader -> scheduled
                    .prefer(ready.and(other -> other.region().equals(cluster.world().nodes().get(leader)))));
        } else if (step.is(Stage.FAILOVER) && trials.traits().faultsServices() && !step.isRetest()
                && seeksLeader(step.kind(), trials)) {
            return aimAtLeader(step.kind(), trials);
        } else if (step.is(Stage.WRITE_LATENCY) && !trials.traits().movesLeaderCheaply()) {
            int leader = cluster.view().leader();
            scheduled.prefer(other -> other.is(Stage.WRITE_LATENCY) && other.index() == leader);
        }
        return scheduled.step().index();
    }

    /** The JVMs for restarts warm up one at a time, so a kill that would wait yields to the trials that need none. */
    private Predicate<Step> preferWithoutWait() {
        Predicate<Step> needsNone = step -> step.isFault() && !step.restartsNode() || step.is(Stage.TOLERANCE);
        boolean wouldWait = scheduled.step().is(Stage.FAILOVER) && leader().stream().anyMatch(cluster::lacksSpare);
        return wouldWait && scheduled.prefer(needsNone) ? needsNone : _ -> true;
    }

    /** Returns where a trial needs the leader. A system that places its supporting processes also places its leader. */
    String region(Step step) {
        return cluster.placement().isPresent() ? "" : step.region();
    }

    /** Whether a Compose project's next trial of this kind must be one that hits the leader. */
    private boolean seeksLeader(TrialKind kind, Trials trials) {
        return plan.hitsOnlyLeaders(scheduled.topology())
                || (isPartial(kind, trials) || !new FaultPlan(trials).hasLeaderTrial(kind)) && aimed.add(kind);
    }

    private boolean isPartial(TrialKind kind, Trials trials) {
        return plan.share().whole().get(kind) < trials.targets(kind) || plan.hitsOnlyLeaders(scheduled.topology());
    }

    /** Takes the trial whose target leads. A short run may have none, and then changes the target of another. */
    private int aimAtLeader(TrialKind kind, Trials trials) {
        int targets = trials.targets(kind);
        Optional<Integer> ofLeader = cluster.view().leaders().stream().findFirst()
                .map(node -> new FaultPlan(trials).ordinalOfLeader(kind, node));
        boolean found = ofLeader.isPresent()
                && scheduled.prefer(step -> step.kind() == kind && step.index() % targets == ofLeader.get());
        return ofLeader.filter(_ -> !found && isPartial(kind, trials)).orElse(scheduled.step().index());
    }

    /** Moves the leader for the cluster's step if necessary. Only {@code MOVED} lets the trial start. */
    LeaderPlacement.Result place(Trials trials) {
        Step step = scheduled.step();
        if (step.is(Stage.WRITE_LATENCY)) {
            return placeForLatency(step, trials);
        }
        List<Integer> voters = cluster.world().nodesWith(NodeRole.VOTER).stream()
                .filter(node -> cluster.world().nodes().get(node).equals(region(step))).toList();
        // If the cluster keeps no leader at all, the trial records that.
        if (region(step).isEmpty() || leader().stream().allMatch(voters::contains)) {
            return LeaderPlacement.Result.MOVED;
        }
        LeaderPlacement.Result result = move(trials, voters);
        if (result == LeaderPlacement.Result.NOT_MOVED && awaitLeader(trials).isEmpty()) {
            return LeaderPlacement.Result.MOVED;
        }
        return result;
    }

    /** A write latency trial would move the leader itself, but all other clusters would have to wait for that. */
    private LeaderPlacement.Result placeForLatency(Step step, Trials trials) {
        boolean moves = step.move() > 0 && !trials.traits().movesLeaderCheaply()
                && step.index() != TrialType.ON_LEADER && step.index() != cluster.view().leader();
        return moves && move(trials, List.of(step.index())) == LeaderPlacement.Result.DAMAGED
                ? LeaderPlacement.Result.DAMAGED
                : LeaderPlacement.Result.MOVED;
    }

    private LeaderPlacement.Result move(Trials trials, List<Integer> wanted) {
        HealWatch.pause(cluster);
        scheduled.rest();
        return LeaderPlacement.betweenTrials(cluster, trials, wanted, Long.MAX_VALUE);
    }

    private OptionalInt awaitLeader(Trials trials) {
        if (leader().isEmpty()) {
            cluster.await(cluster.now() + trials.leaderWait(), view -> leader().isPresent());
        }
        return leader();
    }

    private OptionalInt leader() {
        ClusterView view = cluster.view();
        return Service.of(cluster).isThere(view, Optional.empty(), cluster.now())
                ? OptionalInt.of(view.leader())
                : OptionalInt.empty();
    }
}
