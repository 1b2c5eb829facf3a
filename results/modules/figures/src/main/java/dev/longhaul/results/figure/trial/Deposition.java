package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.DualLeader.NodeTerm;
import dev.longhaul.results.figure.election.Observation.Recognised;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;

/**
 * A partition during which the leader was replaced, although it kept running.
 *
 * @param span from when the successor was recognized until the heal began
 */
record Deposition(ClusterRun run, FaultRecord fault, NodeTerm old, NodeTerm successor, Span span) {
    /** Returns the depositions of a trial. */
    static List<Deposition> of(ClusterRun run, TrialRecord trial) {
        return run.faults(trial).stream()
                .filter(fault -> fault.nature().partitionsTheLeader() && !fault.splitsItsNodes(run.world.nodes()))
                .flatMap(fault -> of(run, fault).stream()).toList();
    }

    private static Optional<Deposition> of(ClusterRun run, FaultRecord fault) {
        List<Recognised> leaders = run.leaders();
        int before = InOrder.before(leaders, Recognised::t, fault.t());
        if (before == 0 || !fault.nodes().contains(leaders.get(before - 1).leader())) {
            return Optional.empty();
        }
        Recognised old = leaders.get(before - 1);
        long heal = run.ends(fault);
        return InOrder.between(leaders, Recognised::t, fault.t(), heal).stream()
                .filter(next -> !fault.nodes().contains(next.leader())).findFirst()
                .map(next -> new Deposition(run, fault, new NodeTerm(old.leader(), old.term()),
                        new NodeTerm(next.leader(), next.term()),
                        new Span(Math.min(heal, Math.max(next.t(), fault.inEffect())), heal)));
    }

    /** Returns whether a request's client was on the old leader's side, and so could reach no other. */
    boolean isolates(Operation request) {
        // All clients of an existing cluster run on Longhaul's host.
        return !run.existing && fault.cutsOff(request.client(), run.world.nodes());
    }

    /** Returns whether a request went to the old leader, or to the endpoint of a client on its side. */
    boolean isAtOldSide(Operation request) {
        return request.node() == old.node() || isolates(request) && fault.nodes().contains(request.node());
    }

    /** Returns whether a request gave the old leader the chance to serve. */
    boolean tests(Operation request) {
        boolean underWay = request.t() < span.to() && request.end() > span.from();
        return underWay && (isolates(request) || request.node() == old.node() && isReachableFrom(request.client()));
    }

    private boolean isReachableFrom(String client) {
        if (run.existing) {
            return InOrder.between(run.events, RunEvent::t, fault.t(), span.from()).stream()
                    .noneMatch(event -> event instanceof RunEvent.Down && event.node() == old.node());
        }
        return fault.nature().leader() == FaultNature.Leader.CUT_OFF_ONE_WAY
                || run.world.nodes().get(old.node()).equals(client);
    }
}
