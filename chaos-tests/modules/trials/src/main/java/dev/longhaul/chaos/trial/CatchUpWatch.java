package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.DataStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/** Waits until nodes have the leader's data, while clients keep adding to it. */
record CatchUpWatch(Cluster cluster, DataStore store) {

    /** A follower always trails the leader. It has caught up once it has what the leader had this long ago. */
    private static final long LAG = Trials.SECOND;
    private static final long POLL = 50_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private record Position(long time, long index) {}

    /** Returns the nodes that have not caught up by the deadline. */
    List<Integer> await(List<Integer> nodes, long deadline) throws InterruptedException {
        List<Integer> behind = new ArrayList<>(nodes);
        Deque<Position> recent = new ArrayDeque<>();
        Position target = null;
        while (!behind.isEmpty() && cluster.now() < deadline) {
            int leader = cluster.view().leader();
            OptionalLong ahead = leader < 0 ? OptionalLong.empty() : applied(leader);
            if (ahead.isPresent()) {
                recent.add(new Position(cluster.now(), ahead.getAsLong()));
                while (target == null || !recent.isEmpty() && recent.peek().time() <= cluster.now() - LAG) {
                    target = recent.remove();
                }
                for (int node : List.copyOf(behind)) {
                    if (applied(node).orElse(-1) >= target.index()) {
                        behind.remove(Integer.valueOf(node));
                    }
                }
            }
            cluster.advanceTo(cluster.now() + (behind.isEmpty() ? 0 : POLL));
        }
        return behind;
    }

    private OptionalLong applied(int node) throws InterruptedException {
        try {
            return OptionalLong.of(store.applied(node, TIMEOUT));
        } catch (IOException busyOrStarting) {
            return OptionalLong.empty();
        }
    }
}
