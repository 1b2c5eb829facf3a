package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The logs of a Raft cluster, joined by term, with its size and its timers. */
final class RaftCluster {
    /**
     * How long after a fault the nodes notice it.
     *
     * @param follower until a follower times out
     * @param leader until a running leader steps down
     */
    record Delays(long timeout, Bounds follower, Bounds leader) {}

    final List<NodeLog> nodes;
    final boolean etcd;
    final ProductLogs.Timers timers;
    final Members members;
    /** The end of the latest log. */
    final long last;

    private final NavigableMap<Long, List<Place>> byTerm = new TreeMap<>();
    private final Map<NodeLog, NavigableMap<Integer, Long>> timeouts = new HashMap<>();

    RaftCluster(Members members, boolean etcd, ProductLogs.Timers timers) {
        this.members = members;
        this.etcd = etcd;
        this.timers = timers;
        nodes = members.nodes;
        last = nodes.stream().mapToLong(node -> node.last).max().orElseThrow();
        for (NodeLog node : nodes) {
            timeouts.put(node, new TreeMap<>());
            for (int at = 0; at < node.events.size(); at++) {
                Event event = node.events.get(at);
                if (event.is(Kind.WON, Kind.LEADER, Kind.CANDIDATE, Kind.LOST) && event.term() > 0) {
                    byTerm.computeIfAbsent(event.term(), _ -> new ArrayList<>()).add(new Place(node, at));
                } else if (event.is(Kind.TIMEOUT_SETTING, Kind.LEASE_SETTING)) {
                    timeouts.get(node).put(at, event.is(Kind.LEASE_SETTING) ? 2 * event.length() : event.length());
                }
            }
        }
    }

    Set<Long> terms() {
        return byTerm.keySet();
    }

    /** The events of one kind in a range of terms, including both ends. */
    Stream<Place> places(long from, long to, Kind kind) {
        return byTerm.subMap(from, true, to, true).values().stream().flatMap(List::stream)
                .filter(place -> place.event().kind() == kind);
    }

    /** The election timeout with which a node had last started. */
    Optional<Long> statedTimeout(Place place) {
        return Optional.ofNullable(timeouts.get(place.node()).floorEntry(place.index())).map(Map.Entry::getValue);
    }

    /** A fault can begin up to one heartbeat after the last contact. */
    Delays delays(Place place) {
        long timeout = statedTimeout(place).orElse(timers.timeout());
        if (etcd) {
            Bounds ticks = Bounds.between(timeout - 2 * timers.heartbeat(), 2 * timeout);
            return new Delays(timeout, ticks, ticks);
        }
        long heartbeat = timeout / 5;
        return new Delays(timeout, Bounds.between(timeout - heartbeat, 3 * timeout),
                Bounds.between(timeout / 2 - heartbeat, timeout / 2 + HashicorpCauses.ON_TIME));
    }

    int quorum(long time) {
        return members.countAt(time) / 2 + 1;
    }

    /** Without this many nodes, the others are no quorum. */
    int blocking(long time) {
        return members.countAt(time) - quorum(time) + 1;
    }

    /** The latest event up to a time, if it shows that a node was looking for a leader. */
    Optional<Event> campaign(NodeLog node, long time) {
        // A follower of hashicorp/raft does not log its leader. One of etcd also logs its role when it only votes.
        Kind following = etcd ? Kind.LEADER : Kind.FOLLOWER;
        return node.latest(time, following, Kind.WON, Kind.START, Kind.BREAK, Kind.LOST, Kind.TIMED_OUT, Kind.CAMPAIGN,
                Kind.CANDIDATE)
                .filter(event -> node.showsRoles && !event.is(following, Kind.WON, Kind.START, Kind.BREAK));
    }
}
