package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.List;
import java.util.Optional;

/** What the other nodes did when a leader lost its quorum. A node that runs without a leader soon times out. */
final class Followers {
    /** A busy host delays a timer by up to this much. */
    private static final long LATE = Event.SECOND / 2;

    private final RaftCluster cluster;
    private final Place end;
    private final List<NodeLog> others;
    private final long timeout;
    /** The silence began no earlier. */
    private final long silence;
    /** Every running node has timed out by then, unless it has a new leader. */
    private final long deadline;
    /** There was no known leader until then. */
    private final long until;

    Followers(RaftCluster cluster, Handover handover) {
        this.cluster = cluster;
        end = handover.end();
        others = cluster.nodes.stream().filter(node -> node != end.node() && !Members.hasLeft(node, end.time()))
                .toList();
        RaftCluster.Delays delays = cluster.delays(end);
        timeout = delays.timeout();
        silence = end.time() - end.event().error() - delays.leader().longest() - LATE;
        deadline = end.time() + end.event().error() + delays.follower().longest() + LATE;
        until = handover.win().map(Place::time).orElseGet(this::endOfCampaign);
    }

    private long endOfCampaign() {
        int next = end.node().next(end.index() + 1, Kind.WON, Kind.START, cluster.etcd ? Kind.LEADER : Kind.FOLLOWER);
        return next < end.node().events.size() ? end.node().events.get(next).time() : end.node().last;
    }

    /** Empty unless the nodes that were down explain the loss of the quorum. */
    Optional<Finding> lostQuorum() {
        List<NodeLog> down = others.stream().filter(this::isDown).toList();
        // Nodes that had all stopped long before may have been retired.
        if (down.size() < cluster.blocking(end.time()) || down.stream().allMatch(node -> node.isStoppedAt(silence))) {
            return Optional.empty();
        }
        return Optional
                .of(new Finding(Cause.QUORUM, Bounds.NONE, down.stream().map(node -> node.name).sorted().toList()));
    }

    /** Whether every node has a log of that time, and none shows that its node was down. */
    boolean areAllUp() {
        boolean logged = others.size() >= Math.max(2, cluster.members.countAt(end.time()) - 1)
                && others.stream().allMatch(node -> node.first <= deadline);
        return logged && others.stream().noneMatch(this::isDown) && !sawExit();
    }

    /** Whether enough nodes for a quorum ran, and yet found no leader for a long time. */
    boolean campaignedWithoutWin() {
        long running = others.stream().filter(node -> node.showsRoles).flatMap(node -> reaction(node).stream())
                .filter(event -> event.is(Kind.LOST, Kind.CAMPAIGN, Kind.CANDIDATE, Kind.TIMED_OUT))
                .filter(event -> event.time() <= deadline && event.time() < until - 2 * timeout).count();
        return running > 0 && running >= cluster.quorum(end.time()) - 1;
    }

    /** Whether the leader logged errors that a process which has ended causes. */
    boolean sawExit() {
        return end.before(2 * timeout).anyMatch(event -> event.is(Kind.PEER_DOWN));
    }

    private Optional<Event> reaction(NodeLog node) {
        return node.earliest(silence, Kind.STOPPING, Kind.START, Kind.BREAK, Kind.LOST, Kind.TIMED_OUT, Kind.CAMPAIGN,
                Kind.CANDIDATE, Kind.FOLLOWER, Kind.LEADER, Kind.WON);
    }

    private boolean isDown(NodeLog node) {
        if (node.isStoppedAt(silence)) {
            return true;
        }
        if (!node.showsRoles || node.first > end.time() || cluster.campaign(node, silence).isPresent()) {
            return false;
        }
        Optional<Event> reaction = reaction(node);
        boolean stopped = reaction
                .filter(event -> event.is(Kind.STOPPING) && event.time() <= end.time() + Clocks.WINDOW)
                .isPresent();
        boolean restarted = reaction.filter(event -> event.is(Kind.START) && event.time() <= until + Clocks.WINDOW)
                .isPresent();
        return stopped || restarted || isSilent(node, reaction);
    }

    private boolean isSilent(NodeLog node, Optional<Event> reaction) {
        // A node without a log may have won with this node's vote.
        if (until <= deadline || !cluster.members.haveLogsFrom(end.time())) {
            return false;
        }
        // A log that just ends may have been collected earlier.
        return reaction.map(event -> event.time() > deadline).orElse(node.last > deadline || sawExit());
    }
}
