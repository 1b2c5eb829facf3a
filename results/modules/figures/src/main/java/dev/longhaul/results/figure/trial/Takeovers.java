package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** From a fault, or a cold start, to the next recognised leader. */
final class Takeovers {
    private Takeovers() {
    }

    /**
     * Empty for trials that take no leader away, or not for certain (quiet, writes, bridge, schedules, faults that never took effect), and where
     * nobody ever leads.
     */
    static Optional<Takeover> of(ClusterRun run, TrialRecord trial) {
        boolean cold = trial.kind() == TrialKind.COLD_START;
        Optional<FaultRecord> fault = run.fault(trial);
        boolean timed = cold
                ? trial.phases().from() > 0
                : trial.kind().takesTheLeader() && fault.isPresent();
        if (!timed || run.leaderless) {
            return Optional.empty();
        }
        long inEffect = cold ? trial.phases().from() : fault.get().inEffect();
        long since = cold ? trial.t() : inEffect;
        List<Integer> targets = cold ? List.of() : fault.get().nodes();
        Optional<Takeover> early = cold || !run.existing ? Optional.empty() : duringCommand(run, fault.get());
        if (early.isPresent()) {
            return early;
        }
        long oldTerm = termBefore(run, since);
        long limit = limit(trial, inEffect);
        Observation.Recognised next = next(run.found.recognised, since, oldTerm, limit);
        if (next == null) {
            return Optional.of(new Takeover(inEffect, 0, 0, 0, limit, RunEvent.NO_LEADER, 0));
        }
        long end = Math.max(inEffect, next.t());
        List<RoleChanged> roles = roles(run, trial.t(), next.t(), targets);
        long firstLeader = firstLeader(roles, oldTerm, end);
        long candidacy = chain(roles, since, firstLeader);
        return Optional.of(new Takeover(inEffect, Math.max(inEffect, candidacy), Math.max(inEffect, firstLeader), end,
                0, next.leader(), next.term()));
    }

    /**
     * A user's command may stop a leader in an orderly way, and polls notice a stop only with the first missing reply.
     * So the successor can be known before the fault is in effect.
     */
    private static Optional<Takeover> duringCommand(ClusterRun run, FaultRecord fault) {
        long inEffect = fault.inEffect();
        long oldTerm = termBefore(run, fault.planned());
        return InOrder.between(run.found.recognised, Observation.Recognised::t, fault.planned(), inEffect).stream()
                .reduce((earlier, later) -> later)
                .filter(next -> next.term() > oldTerm && !fault.nodes().contains(next.leader()))
                .map(next -> new Takeover(inEffect, inEffect, inEffect, inEffect, 0, next.leader(), next.term(),
                        next.t() < fault.t() && !fault.nature().onLinks()));
    }

    private static long termBefore(ClusterRun run, long time) {
        long term = 0;
        for (Observation.Recognised leader : run.found.recognised) {
            term = leader.t() < time ? Math.max(term, leader.term()) : term;
        }
        return term;
    }

    /** Null if there is none. */
    private static Observation.Recognised next(List<Observation.Recognised> leaders, long since, long oldTerm,
            long limit) {
        for (Observation.Recognised leader : leaders) {
            if (leader.t() >= since && leader.term() > oldTerm && leader.t() <= limit) {
                return leader;
            }
        }
        return null;
    }

    private static long firstLeader(List<RoleChanged> roles, long oldTerm, long otherwise) {
        long first = Long.MAX_VALUE;
        for (RoleChanged change : roles) {
            first = change.role() == Role.Leader && change.term() > oldTerm ? Math.min(first, change.t()) : first;
        }
        return first == Long.MAX_VALUE ? otherwise : first;
    }

    /** Where observation ends: the cap or the end of the window, whichever is first. */
    private static long limit(TrialRecord trial, long inEffect) {
        long to = trial.phases().to() > 0 ? trial.phases().to() : trial.phases().end();
        long cap = trial.cap() > 0 ? inEffect + trial.cap() : Long.MAX_VALUE;
        return Math.max(inEffect, Math.min(cap, to > 0 ? to : cap));
    }

    private static List<RoleChanged> roles(ClusterRun run, long from, long to, List<Integer> without) {
        List<RoleChanged> roles = new ArrayList<>();
        for (RoleChanged change : InOrder.between(run.roles, RoleChanged::t, from, to + 1)) {
            if (!without.contains(change.node())) {
                roles.add(change);
            }
        }
        return roles;
    }

    /**
     * Begin of the chain of (pre-)candidacies that led to the leader: it breaks where all are back to Follower and no term has risen since
     * the fault.
     */
    private static long chain(List<RoleChanged> roles, long since, long firstLeader) {
        BitSet running = new BitSet();
        boolean rose = false;
        long start = firstLeader;
        for (RoleChanged change : roles) {
            if (change.t() > firstLeader) {
                break;
            }
            if (change.role() == Role.PreCandidate || change.role() == Role.Candidate) {
                start = running.isEmpty() && !rose ? Math.max(since, change.t()) : start;
                running.set(change.node());
                rose |= change.role() == Role.Candidate && change.t() >= since;
            } else if (change.t() < firstLeader) {
                running.clear(change.node());
            }
        }
        return Math.min(start, firstLeader);
    }
}
