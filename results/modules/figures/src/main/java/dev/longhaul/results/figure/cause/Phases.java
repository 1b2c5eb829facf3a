package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.cause.ClusterRecord.Tenure;
import dev.longhaul.results.figure.cause.Phase.Stage;
import dev.longhaul.results.figure.cause.Stretch.State;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.ServiceInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives each stretch of an outage its cause. {@link LedStretch} judges those in which the cluster had a leader. */
final class Phases {
    /** A failover that only the timeouts delay takes at most this many of the longest timeout. */
    private static final double USUAL_FAILOVER = 1.5;
    /** A lease is at least half the election timeout, and must cover a heartbeat interval beside the RTT. */
    private static final int RTTS_IN_TIMEOUT = 4;
    /** Brief tenures belong together if no more than this many timeouts lie between them. */
    private static final int TIMEOUTS_APART = 10;

    private final Episode episode;
    private final Layers layers;
    private final ClusterRecord cluster;
    private final List<Phase> found = new ArrayList<>();
    private final List<Phase> hidden = new ArrayList<>();

    Phases(Episode episode) {
        this.episode = episode;
        layers = episode.layers();
        cluster = episode.cluster();
        List<Stretch> stretches = Stretches.of(episode);
        for (Stretch stretch : stretches) {
            List<Phase> phases = judge(stretch);
            for (int at = 0; at < phases.size(); at++) {
                add(phases.get(at), stretch == stretches.getLast() && at == phases.size() - 1);
            }
        }
        if (found.isEmpty()) {
            found.add(Phase.unknown(0));
        }
    }

    /** Returns the phases in order. They add up to the outage. */
    List<Phase> inOrder() {
        return found;
    }

    /** Returns the causes that would have kept the clients waiting if the visible ones had not. */
    List<Phase> hidden() {
        return hidden;
    }

    private void add(Phase phase, boolean isLast) {
        if (phase.nanos() == 0) {
            return;
        }
        if (found.isEmpty()) {
            found.add(phase);
            return;
        }
        Phase last = found.getLast();
        boolean same = last.cause() == phase.cause() && last.stage() == phase.stage();
        // One probe can fail before its client has learned of the recovery, and the next is due an interval later.
        boolean brief = (isLast || phase.untilHeal()) && phase.nanos() <= episode.resolution() + episode.interval();
        boolean unresolved = brief && last.known() && (!phase.known() || phase.cause() == OutageCause.STALE_ROUTE);
        boolean inFlight = found.size() == 1 && !last.known() && last.nanos() <= episode.resolution();
        if (unresolved && last.cause() == OutageCause.ELECTION && !last.untilHeal()) {
            found.add(afterElection(last, phase));
        } else if (same || unresolved) {
            found.add(found.removeLast().through(phase));
        } else if (inFlight) {
            found.add(phase.through(found.removeLast()));
        } else {
            found.add(phase);
        }
    }

    /** The election had a winner, so it is over, whatever the heal then ended. */
    private static Phase afterElection(Phase election, Phase brief) {
        if (brief.untilHeal()) {
            return new Phase(OutageCause.UNKNOWN, Stage.WHOLE, brief.nanos(), true, "", "");
        }
        return new Phase(election.cause(), Stage.RESUMPTION, brief.nanos(), false, election.site(), election.process());
    }

    private List<Phase> judge(Stretch stretch) {
        Optional<Tenure> tenure = stretch.state() == State.LEADERLESS
                ? cluster.tenureBefore(stretch.span().to())
                : stretch.leader();
        boolean endsInOutage = tenure.isPresent() && tenure.get().span().to() <= episode.span().to();
        if (endsInOutage && isBrief(tenure.get())) {
            return List.of(ofBriefTenure(stretch, tenure.get()));
        }
        return switch (stretch.state()) {
            case ATTENDED -> List.of(stretch.as(OutageCause.OPERATOR));
            case OBSCURE -> List.of(stretch.as(OutageCause.UNKNOWN));
            case HEALING -> List.of(stretch.as(OutageCause.UNKNOWN).in(Stage.AFTER_HEAL));
            case NO_QUORUM -> List.of(withoutQuorum(stretch));
            case LEADERLESS -> withoutLeader(stretch, tenure.orElseThrow());
            case PROMOTING -> List.of(election(stretch).in(Stage.PROMOTION));
            case LED -> withLeader(stretch);
        };
    }

    private List<Phase> withLeader(Stretch stretch) {
        LedStretch led = new LedStretch(episode, stretch);
        List<Phase> phases = led.phases();
        if (!episode.over() && phases.getFirst().cause() == OutageCause.REPLICA && !led.hasPath()) {
            hidden.add(new Phase(OutageCause.ROUTING, Stage.WHOLE, episode.span().to() - stretch.span().from(), true,
                    episode.client(), ""));
        }
        boolean unexplained = phases.stream().noneMatch(Phase::known);
        return unexplained && lostItsDatabase(stretch) ? List.of(election(stretch).in(Stage.DETECTION)) : phases;
    }

    /** Returns whether the leader served no write until it gave up, although the database below it was whole. */
    private boolean lostItsDatabase(Stretch stretch) {
        if (layers.primary.isEmpty() || stretch.leader().isEmpty() || lacksReplica(stretch)) {
            return false;
        }
        Tenure tenure = stretch.leader().get();
        boolean gaveUp = tenure.resigned() && tenure.span().to() == stretch.span().to();
        boolean inFault = !cluster.faultsAt(stretch.span().to()).isEmpty();
        return gaveUp && inFault && stretch.span().length() <= layers.timeouts.max()
                && episode.answers().served(stretch.span()).noneMatch(one -> one.kind() == Probe.Kind.WRITE);
    }

    /** A cluster that recovers without the lost processes did not need them. */
    private Phase withoutQuorum(Stretch stretch) {
        if (!stretch.unfinished()) {
            return stretch.as(OutageCause.UNKNOWN);
        }
        List<ServiceInstance> members = stretch.reach().missingLayer().orElseThrow().members();
        String site = members.stream().filter(stretch.reach()::isLost).map(ServiceInstance::region).findFirst()
                .orElse("");
        return stretch.as(OutageCause.LAYOUT).at(site, Layers.name(members.getFirst()));
    }

    private List<Phase> withoutLeader(Stretch stretch, Tenure previous) {
        boolean commitsWait = !found.isEmpty() && found.getLast().cause() == OutageCause.REPLICA;
        if (commitsWait && layers.primary.isPresent() && stretch.reach().canLead(layers.primary.get())) {
            // The nodes cannot renew or take their lock while the database below them commits nothing.
            return List.of(stretch.as(OutageCause.REPLICA));
        }
        if (!isFailover(stretch, previous)) {
            return List.of(stretch.as(OutageCause.UNKNOWN));
        }
        for (RunEvent.RoleChanged candidacy : cluster.candidacies) {
            if (stretch.span().contains(candidacy.t()) && stretch.reach().canLead(layers.node(candidacy.node()))) {
                return List.of(election(stretch.until(candidacy.t())).in(Stage.DETECTION),
                        election(stretch.from(candidacy.t())).in(Stage.VOTE));
            }
        }
        return List.of(layers.nodesVote() && stretch.unfinished()
                ? election(stretch).in(Stage.DETECTION)
                : election(stretch));
    }

    /** Returns whether a failover, and nothing else, explains a stretch without a leader. */
    private boolean isFailover(Stretch stretch, Tenure previous) {
        Span ending = new Span(stretch.span().to(), stretch.span().to() + episode.resolution());
        boolean succeeded = !stretch.unfinished()
                && cluster.tenures.stream().anyMatch(tenure -> ending.contains(tenure.span().from()));
        if (layers.nodesVote()) {
            return succeeded || stretch.unfinished();
        }
        if (layers.opaque) {
            return succeeded;
        }
        boolean withinTimeouts = stretch.span().length() <= USUAL_FAILOVER * layers.timeouts.max();
        boolean hasLowerLayer = layers.all.stream().anyMatch(layer -> !layer.votes() && !layer.leads());
        if (!hasLowerLayer) {
            return succeeded || stretch.unfinished() && withinTimeouts;
        }
        // The record does not show the layers below the nodes. Whatever they do delays the next leader too.
        boolean leaderFailed = !stretch.reach().canLead(layers.node(previous.node()));
        return withinTimeouts && (leaderFailed || primaryFailed(stretch) || succeeded && !lacksReplica(stretch));
    }

    private boolean primaryFailed(Stretch stretch) {
        return layers.primary.isPresent() && !stretch.reach().canLead(layers.primary.get());
    }

    /** Returns whether a database below the nodes may have waited for a replica. */
    private boolean lacksReplica(Stretch stretch) {
        if (layers.primary.isPresent()) {
            return !stretch.reach().missingPeers(layers.primary.get()).isEmpty();
        }
        return layers.processes.stream()
                .anyMatch(process -> process.isSupporting() && !stretch.reach().missingPeers(process).isEmpty());
    }

    private Phase election(Stretch stretch) {
        Optional<ServiceInstance> failed = primaryFailed(stretch)
                ? layers.primary
                : cluster.tenureBefore(episode.onset(stretch.span().from())).map(tenure -> layers.node(tenure.node()));
        return stretch.as(OutageCause.ELECTION).at(failed.map(ServiceInstance::region).orElse(""),
                failed.map(Layers::name).orElse(""));
    }

    /** Returns whether a leader gave up so soon after its election that no fault can have been the reason. */
    private boolean isBrief(Tenure tenure) {
        Span span = tenure.span();
        if (!tenure.resigned() || span.length() > layers.timeouts.max()) {
            return false;
        }
        boolean disturbed = cluster.faults.stream().anyMatch(fault -> span.contains(fault.t()));
        return !disturbed && layers.primary.isEmpty();
    }

    /** Judges a brief tenure, or the time without a leader that follows it. */
    private Phase ofBriefTenure(Stretch stretch, Tenure tenure) {
        long margin = TIMEOUTS_APART * layers.timeouts.max();
        Span around = new Span(tenure.span().from() - margin, tenure.span().to() + margin);
        boolean repeated = cluster.tenures.stream()
                .anyMatch(other -> !other.equals(tenure) && around.contains(other.span().from()) && isBrief(other));
        if (!layers.nodesVote()) {
            return stretch.as(OutageCause.UNKNOWN);
        }
        ServiceInstance node = layers.node(tenure.node());
        boolean farFromQuorum = RTTS_IN_TIMEOUT * stretch.reach().quorumRtt(node) >= layers.timeouts.least();
        if (repeated && farFromQuorum && episode.calmHost()) {
            return stretch.as(OutageCause.LEASE).at(node.region(), "");
        }
        // A rival with a higher term can depose one winner in any election.
        return repeated || farFromQuorum ? stretch.as(OutageCause.UNKNOWN) : election(stretch).in(Stage.VOTE);
    }
}
