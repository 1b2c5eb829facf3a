package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.cause.ClusterRecord.Tenure;
import dev.longhaul.results.figure.cause.Stretch.State;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Divides an outage by the state of the cluster. It looks at no request. */
final class Stretches {
    private final Episode episode;
    private final Layers layers;
    private final ClusterRecord cluster;
    private final List<Stretch> found = new ArrayList<>();

    private Stretches(Episode episode) {
        this.episode = episode;
        layers = episode.layers();
        cluster = episode.cluster();
    }

    static List<Stretch> of(Episode episode) {
        Stretches stretches = new Stretches(episode);
        List<Long> times = List.copyOf(episode.cluster().changes(episode.span()));
        for (int at = 1; at < times.size(); at++) {
            stretches.add(new Span(times.get(at - 1), times.get(at)));
        }
        return stretches.found;
    }

    private void add(Span slice) {
        long time = slice.from();
        Reach reach = episode.reachAt(time);
        Optional<Tenure> leader = leader(time, reach);
        State state = state(time, reach, leader);
        boolean hasLeader = state == State.LED || state == State.PROMOTING;
        boolean endsByItself = followsHeal(time) ? episode.ended() : episode.over();
        boolean unfinished = slice.to() == episode.span().to() ? !endsByItself : cluster.healsAt(slice.to());
        Stretch next = new Stretch(state, slice, reach, hasLeader ? leader : Optional.empty(), unfinished);
        if (!found.isEmpty() && continues(found.getLast(), next)) {
            next = next.from(found.removeLast().span().from());
        }
        found.add(next);
    }

    private static boolean continues(Stretch last, Stretch next) {
        boolean sameReach = next.state() == State.HEALING || last.reach().equals(next.reach());
        return last.state() == next.state() && last.leader().equals(next.leader()) && sameReach;
    }

    private State state(long time, Reach reach, Optional<Tenure> leader) {
        if (cluster.steps.stream().anyMatch(step -> isDue(step, time, reach))) {
            return State.ATTENDED;
        }
        if (followsHeal(time)) {
            return State.HEALING;
        }
        if (!reach.isKnown() || cluster.steps.stream().anyMatch(step -> isMaintenance(step, time))) {
            return State.OBSCURE;
        }
        if (leader.isPresent()) {
            return time < leader.get().ready() ? State.PROMOTING : State.LED;
        }
        if (wasRescued(time)) {
            return State.OBSCURE;
        }
        if (reach.missingLayer().isPresent()) {
            return State.NO_QUORUM;
        }
        boolean seesLeaders = cluster.tenureBefore(time).isPresent();
        return seesLeaders ? State.LEADERLESS : State.LED;
    }

    /** Returns whether the outage has outlasted a heal, and no fault has begun since. */
    private boolean followsHeal(long time) {
        long latestFault = cluster.faultsAt(time).stream().mapToLong(FaultRecord::t).max().orElse(0);
        return found.stream().anyMatch(earlier -> earlier.unfinished() && earlier.span().to() > latestFault);
    }

    /** Returns whether the service waited for this step at an instant. */
    private boolean isDue(ManualStep step, long time, Reach reach) {
        if (time >= step.end() || step.t() >= episode.span().to()) {
            return false;
        }
        if (step.purpose() == ManualStep.Purpose.RETURN) {
            // Such a step only brings nodes back. Clients wait for it only if there is no quorum without them.
            boolean healed = cluster.faultsAt(time).isEmpty();
            return healed && found.stream().anyMatch(earlier -> earlier.state() == State.NO_QUORUM);
        }
        boolean electsFirst = cluster.tenures.stream()
                .anyMatch(tenure -> time < tenure.ready() && tenure.ready() < step.t());
        boolean hasQuorum = layers.nodesVote() && reach.missingLayer().isEmpty();
        boolean outlastsOutage = episode.over() && step.end() > episode.span().to() + episode.resolution();
        return step.purpose() == ManualStep.Purpose.RECOVERY && !electsFirst && !(hasQuorum && outlastsOutage);
    }

    /** A procedure can stop nodes or change the voters in ways that the record does not show. */
    private static boolean isMaintenance(ManualStep step, long time) {
        return step.purpose() == ManualStep.Purpose.PLANNED && step.t() <= time;
    }

    /** Returns whether an operator has acted on the current fault, and so may have changed the voters. */
    private boolean wasRescued(long time) {
        long onset = episode.onset(time);
        return cluster.steps.stream().anyMatch(
                step -> step.purpose() == ManualStep.Purpose.RECOVERY && onset <= step.t() && step.t() <= time);
    }

    /** Returns the latest tenure whose node was able to lead. */
    private Optional<Tenure> leader(long time, Reach reach) {
        for (Tenure tenure : cluster.tenures.reversed()) {
            if (tenure.span().contains(time) && isAble(tenure, time, reach)) {
                return Optional.of(tenure);
            }
        }
        return Optional.empty();
    }

    private boolean isAble(Tenure tenure, long time, Reach reach) {
        ServiceInstance node = layers.node(tenure.node());
        // A node that took the lead during the fault has shown that it reaches all that it needs.
        if (tenure.span().from() > episode.onset(time) + Wait.IN_FLIGHT || wasRescued(time)) {
            return !reach.isLost(node);
        }
        if (layers.primary.isPresent()) {
            ServiceInstance primary = layers.primary.get();
            return reach.canLead(node) && reach.canLead(primary) && reach.connects(node, primary);
        }
        return reach.canLead(node);
    }
}
