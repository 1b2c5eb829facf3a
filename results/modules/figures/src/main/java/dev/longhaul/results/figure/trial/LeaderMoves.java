package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.QuorumRtts;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;

/** Finds the elections that follow from Longhaul's choice of a trial's leader. */
record LeaderMoves(ClusterRun run) {

    /** Returns whether this is the first election of a trial's steady state, and a move of the leader explains it. */
    boolean explain(Election election, Span stretch) {
        int index = InOrder.before(run.trials, TrialRecord::t, stretch.from() + 1) - 1;
        if (run.leaderless || run.existing || index < 0 || election.previousLeader() < 0) {
            return false;
        }
        TrialRecord trial = run.trials.get(index);
        boolean afterFault = trial.phases().from() > 0 && stretch.from() > trial.phases().from();
        if (afterFault || !between(stretch.from(), election.from()).isEmpty()) {
            return false;
        }
        if (trial.kind() == TrialKind.WRITES && isBeyondLease(election.previousLeader())) {
            return true;
        }
        long lastTrialEnded = index == 0 ? 0 : run.trials.get(index - 1).phases().end();
        return !run.cell.yardstick() && undoes(election, between(lastTrialEnded, stretch.from()));
    }

    /** Each node leads for a write latency trial, even one that cannot reach a quorum in time. */
    private boolean isBeyondLease(int leader) {
        long toQuorum = new QuorumRtts(run.world).from(leader, List.of()).orElse(0);
        return toQuorum >= run.timer.quorumTimeout(run.cell.timeouts());
    }

    /** Some products return the role to a preferred node. Transfers leave no record, so any election may be one. */
    private static boolean undoes(Election election, List<Election> moves) {
        return moves.stream().anyMatch(move -> move.previousLeader() == election.campaigner());
    }

    private List<Election> between(long from, long to) {
        return InOrder.between(run.elections(), Election::from, Math.min(from, to), to);
    }
}
