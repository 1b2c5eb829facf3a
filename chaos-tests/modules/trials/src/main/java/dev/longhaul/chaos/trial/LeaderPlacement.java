package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.util.List;

/** Moves the leader to one of the wanted nodes: by a transfer if possible, and otherwise by partitioning the leader. */
public final class LeaderPlacement {
    /** The number of partitions for each node that may win in place of a wanted one. */
    private static final int ATTEMPTS_PER_RIVAL = 3;

    private final Cluster cluster;
    private final Trials trials;
    private final TrialSteps steps;
    private final List<Integer> wanted;
    private final long deadline;
    private int attempts;

    /** How a move between two trials ended. */
    public enum Result {
        MOVED,
        NOT_MOVED,
        /** The cluster did not recover from a partition, so it is unfit for further trials. */
        DAMAGED
    }

    /** @param deadline when the attempts end, in nanoseconds since the run's origin */
    LeaderPlacement(Cluster cluster, Trials trials, TrialSteps steps, List<Integer> wanted, long deadline) {
        this.cluster = cluster;
        this.trials = trials;
        this.steps = steps;
        this.wanted = wanted;
        this.deadline = deadline;
    }

    /** Moves the leader outside any trial, so that the move is part of no figure. */
    public static Result betweenTrials(Cluster cluster, Trials trials, List<Integer> wanted, long deadline) {
        LeaderPlacement placement = new LeaderPlacement(cluster, trials,
                new TrialSteps(cluster, trials, cluster.now()), wanted, deadline);
        HealWatch.pause(cluster);
        cluster.activity().awaits("the leader to move to " + cluster.world().nodes().get(wanted.get(0)));
        placement.transfer(trials.settle());
        // Where transfers are reliable, a node that cannot take over by one would not win an election either.
        if (!trials.traits().movesLeaderCheaply() && !placement.elect()) {
            return Result.DAMAGED;
        }
        // If its RTT to a quorum is near the election timeout, a new leader may fail its first quorum check.
        if (trials.isBuiltInRaft() && 2 * trials.longestRtt() > trials.timeouts().least()) {
            cluster.advanceTo(cluster.now() + trials.settle());
        }
        return placement.leads() ? Result.MOVED : Result.NOT_MOVED;
    }

    /** Moves the leader within a trial, and returns whether a wanted node leads. If not, the trial says why. */
    boolean place() {
        transfer(trials.leaderWait());
        if (!elect()) {
            return false;
        }
        if (!leads()) {
            steps.outcome()
                    .reason(Reason.own(
                            "not measured: node " + wanted.get(0) + " could not be made leader in " + attempts + " of "
                                    + maxAttempts() + " attempts"
                                    + (attempts < maxAttempts() ? " before the time ran out" : "")));
        }
        return leads();
    }

    private boolean leads() {
        return wanted.contains(cluster.view().leader());
    }

    /** Returns whether the leader agreed to a transfer. */
    private boolean transfer(long patience) {
        long term = cluster.view().recognisedTerm();
        boolean agreed = !leads() && cluster.handOver(wanted.get(0));
        if (agreed) {
            // Some products choose the successor themselves.
            cluster.await(Math.min(deadline, cluster.now() + patience), view -> leads()
                    || !trials.traits().movesLeaderCheaply() && view.recognisedLeader().isPresent()
                            && view.recognisedTerm() > term);
        }
        return agreed;
    }

    /** Partitions each unwanted leader in turn. Returns false if a partition failed, or the cluster did not recover. */
    private boolean elect() {
        while (attempts < maxAttempts() && cluster.now() < deadline && !leads()) {
            attempts++;
            if (awaitLeader(0) && !leads() && !replaceLeader()) {
                return false;
            }
        }
        return true;
    }

    private int maxAttempts() {
        return ATTEMPTS_PER_RIVAL * (cluster.world().nodesWith(NodeRole.VOTER).size() - 1);
    }

    private boolean replaceLeader() {
        // A partition could also move the supporting processes' roles.
        if (cluster.placement().isPresent() && transfer(trials.leaderWait())) {
            return true;
        }
        int present = cluster.view().leader();
        long term = cluster.view().recognisedTerm();
        if (present == RunEvent.NO_LEADER) {
            return true;
        }
        boolean cut = steps.tookEffect(steps.apply(new Fault.CutOff(Target.node(present)), cluster.now()));
        if (cut) {
            awaitLeader(term);
        }
        return steps.healing().heal() && steps.awaitRecovery() && cut
                && cluster.placement().flatMap(roles -> PlacementWait.place(cluster, trials, roles)).isEmpty();
    }

    private boolean awaitLeader(long afterTerm) {
        return cluster.await(Math.min(deadline, cluster.now() + trials.leaderWait()),
                view -> view.recognisedLeader().isPresent() && view.recognisedTerm() > afterTerm);
    }
}
