package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.List;

/** Whether a Raft cluster has a leader when its logs end. */
final class RaftEnd {
    private final RaftCluster cluster;
    private final List<NodeLog> campaigning;
    /** The nodes that campaign or have stopped. */
    private final List<NodeLog> without;

    /** @param won the time of the last known election. A node whose log ends before it may have left the cluster. */
    RaftEnd(RaftCluster cluster, long won) {
        this.cluster = cluster;
        List<NodeLog> current = cluster.nodes.stream()
                .filter(node -> node.last >= won && !Members.hasLeft(node, cluster.last)).toList();
        campaigning = current.stream().filter(node -> !node.isStoppedAt(Long.MAX_VALUE))
                .filter(node -> cluster.campaign(node, Long.MAX_VALUE).isPresent()).toList();
        without = current.stream().filter(node -> campaigning.contains(node) || node.isStoppedAt(Long.MAX_VALUE))
                .toList();
    }

    /** @param lost whether the last known leader's own log shows that it no longer leads */
    boolean isLeaderless(boolean lost) {
        if (without.isEmpty() || isFollowed()) {
            return false;
        }
        if (without.size() >= cluster.blocking(cluster.last) && cluster.members.count > 1) {
            return lost || !campaigning.isEmpty();
        }
        return lost && cluster.members.haveLogs() && !campaigning.isEmpty();
    }

    boolean isLed() {
        boolean running = cluster.nodes.stream().anyMatch(node -> node.showsRoles && !without.contains(node));
        return running && (campaigning.isEmpty() || isFollowed());
    }

    /** Some event of a node without a leader. */
    Place place() {
        NodeLog node = without.getFirst();
        return new Place(node, node.events.size() - 1);
    }

    /** Whether some node ran on without a timeout, long after the others had lost their leader. */
    private boolean isFollowed() {
        long since = without.stream()
                .mapToLong(
                        node -> node.latest(Long.MAX_VALUE, Kind.LOST, Kind.TIMED_OUT, Kind.STOPPING).map(Event::time)
                                .orElse(node.first))
                .max().orElseThrow();
        long deadline = since + 2 * cluster.delays(place()).follower().longest();
        return cluster.nodes.stream().anyMatch(node -> !without.contains(node) && node.last > deadline);
    }
}
