package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.place.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** The end of a cluster whose processes go on to be the nodes of the next: a new one takes a second of processor time until it is as fast. */
final class Retirement {
    private static final long WITHIN = 1_000_000_000;
    private static final long LOOK = 5_000_000;

    private Retirement() {
    }

    /**
     * Ends the lives of those that answer, all at one moment: what the others do when the first stops is nothing that happened to the cluster. A process
     * that does not rest in time is killed.
     */
    static void of(List<ClusterNode> nodes, ClusterView view) {
        nodes.forEach(ClusterNode::closing);
        List<NodeProcess> bodies = new ArrayList<>();
        for (ClusterNode node : nodes) {
            if (view.node(node.id()).up() && !view.node(node.id()).paused()) {
                node.life().ifPresent(life -> {
                    life.leave();
                    node.dead(life, System.nanoTime());
                    bodies.add(life.body());
                });
            }
        }
        List<NodeProcess> told = bodies.stream().filter(NodeProcess::retire).toList();
        long begun = System.nanoTime();
        while (!told.stream().allMatch(NodeProcess::rests) && System.nanoTime() - begun < WITHIN) {
            LockSupport.parkNanos(LOOK);
        }
        bodies.stream().filter(body -> !body.rests()).forEach(NodeProcess::kill);
    }
}
