package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.workload.Answer;
import dev.longhaul.chaos.workload.Transport;
import dev.longhaul.chaos.workload.Transport.Call;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Finds out when each node serves its region again after a heal, and when it has rejoined the cluster. The trial's
 * clients cannot show either, because they move to a node that works.
 *
 * <p>The probe runs on the clients' thread, so it keeps time while the trial's thread is busy with the heal. It writes
 * one key for each node, and its requests stay out of the history.
 */
final class RecoveryProbe {
    private static final int KEYS = 32;
    private static final long SHORTEST_INTERVAL = 50_000_000;
    /** The interval grows with the wait, up to this length, so that the probe does not overload a struggling system. */
    private static final long LONGEST_INTERVAL = 250_000_000;
    private static final int WAIT_PER_INTERVAL = 10;
    /** A slower client's interval would otherwise be reported as the recovery time. */
    private static final long RESOLUTION = Trials.SECOND;
    /** A node that the fault did not hit gets this long to answer before the next attempt. */
    private static final long PATIENCE = Trials.SECOND;

    private final Cluster cluster;
    private final List<Integer> hit;
    private final boolean followersReport;
    private final boolean readsLocally;
    private final List<NodeCheck> nodes;
    /** Whether a follower has accepted a write. */
    private boolean forwards;
    private volatile boolean stopped;

    /**
     * @param hit the nodes that return from the fault
     * @param followersReport whether the system's followers name their leader
     */
    RecoveryProbe(Cluster cluster, List<Integer> hit, boolean followersReport, boolean readsLocally) {
        this.cluster = cluster;
        this.hit = hit;
        this.followersReport = followersReport;
        this.readsLocally = readsLocally;
        nodes = IntStream.range(0, cluster.world().nodes().size()).mapToObj(NodeCheck::new).toList();
    }

    /**
     * Starts probing. Call this on the clients' thread.
     *
     * @param name keeps the keys apart from those of other probes of the same workload
     */
    void start(String name, Workload workload, IntFunction<Transport> transports) {
        nodes.forEach(node -> node.start(name, workload, transports.apply(nearestClient(node.id))));
    }

    private int nearestClient(int node) {
        World world = cluster.world();
        int own = world.clients().indexOf(world.nodes().get(node));
        return own >= 0
                ? own
                : IntStream.range(0, world.clients().size()).boxed()
                        .min(Comparator.comparingLong(client -> world.roundTrip(LinkId.client(client, node))))
                        .orElseThrow();
    }

    void stop() {
        stopped = true;
    }

    /** Returns when the node first served its region; 0 if it has not yet. */
    long served(int node) {
        return nodes.get(node).served;
    }

    /** Returns when the node rejoined the cluster; 0 if it has not yet. */
    long rejoined(int node) {
        return nodes.get(node).rejoined;
    }

    /** Returns whether a local read has found the probe's write at the node. A witness has no data to catch up on. */
    boolean caughtUp(int node) {
        return nodes.get(node).caughtUp || nodes.get(node).isWitness();
    }

    private final class NodeCheck {
        private final int id;
        private Transport transport;
        private List<Integer> entries;
        private int attempts;
        private String keyPrefix;
        /** A follower may never have the latest write yet, so reads ask for the first. */
        private String firstWritten;
        private long timeout;
        private long interval;
        private long begun;
        /** Until when the latest request holds up further attempts. */
        private long busyUntil;
        private volatile long served;
        private volatile long rejoined;
        private volatile boolean caughtUp;

        NodeCheck(int id) {
            this.id = id;
        }

        void start(String name, Workload workload, Transport connections) {
            transport = connections;
            entries = cluster.entries(nearestClient(id), id);
            keyPrefix = workload.keyPrefix() + name + "-n" + id + "-";
            timeout = workload.opTimeout();
            interval = Math.max(SHORTEST_INTERVAL, Math.round(Trials.SECOND / workload.rate()));
            begun = transport.now();
            attempt();
        }

        boolean isWitness() {
            return cluster.world().roles().get(id) == NodeRole.WITNESS;
        }

        /** Attempts overlap, so that a request that hangs does not delay the result. */
        private void attempt() {
            if (stopped || rejoined != 0) {
                return;
            }
            long grown = Math.min(LONGEST_INTERVAL, (transport.now() - begun) / WAIT_PER_INTERVAL);
            transport.schedule(Math.max(Math.min(RESOLUTION, interval), grown), this::attempt);
            if (transport.now() < busyUntil) {
                return;
            }
            if (!isWitness()) {
                // Slow writes to one key would queue up behind each other, until all of them time out.
                String key = keyPrefix + attempts % KEYS;
                send(entries.get(attempts++ % entries.size()), put(key), answer -> answered(key, answer));
            } else if (follows()) {
                served = transport.now();
                rejoined = served;
            }
        }

        private Call put(String key) {
            return new Call.Put(key, key, timeout);
        }

        private void answered(String key, Answer answer) {
            ClusterView view = cluster.view();
            boolean leads = view.node(id).role() == Role.Leader;
            if (answer.kind() == Answer.Kind.DONE) {
                // A stale leader may acknowledge writes that are then lost.
                if (view.isLeaderless() || view.leader() == id || !leads) {
                    forwards |= !leads;
                    written(key);
                }
            } else if (!view.isLeaderless() && !leads && follows()
                    && !(forwards && answer.kind() == Answer.Kind.UNKNOWN)) {
                // This system's followers send their clients to the leader.
                send(view.leader(), put(key), second -> {
                    if (second.kind() == Answer.Kind.DONE) {
                        written(key);
                    }
                });
            }
        }

        private void written(String key) {
            if (served == 0) {
                served = transport.now();
                firstWritten = key;
            }
            if (readsLocally) {
                send(id, new Call.Get(firstWritten, true, timeout), this::read);
            } else if (follows()) {
                rejoined = transport.now();
            }
        }

        private void read(Answer answer) {
            boolean offered = answer.kind() == Answer.Kind.DONE || answer.kind() == Answer.Kind.ABSENT;
            caughtUp = answer.kind() == Answer.Kind.DONE && !answer.body().isEmpty();
            if (caughtUp || !offered && follows()) {
                rejoined = transport.now();
            }
        }

        /** Whether the node follows the recognized leader, as far as the system lets anyone see. */
        private boolean follows() {
            ClusterView view = cluster.view();
            NodeView node = view.node(id);
            boolean named = followersReport
                    ? node.leader() == view.leader() && node.leaderTerm() == view.recognisedTerm()
                    : node.role() != Role.Leader || view.leader() == id;
            // A removed member can still name the leader while it campaigns.
            boolean campaigns = node.role() == Role.PreCandidate;
            return node.up() && !node.paused() && !campaigns
                    && (view.isLeaderless() || view.leader() != RunEvent.NO_LEADER && named);
        }

        private void send(int node, Call call, Consumer<Answer> then) {
            if (node == RunEvent.NO_LEADER || transport.full(node)) {
                return;
            }
            busyUntil = hit.contains(id) ? 0 : transport.now() + PATIENCE;
            if (interval > RESOLUTION && node == cluster.view().leader()) {
                // Such a client was chosen for a leader that is easily overloaded.
                busyUntil = transport.now() + interval;
            }
            transport.send(node, call, timeout, new Transport.Exchange() {
                @Override
                public void answered(Answer answer) {
                    busyUntil = 0;
                    if (!stopped && rejoined == 0) {
                        then.accept(answer);
                    }
                }

                @Override
                public void failed(boolean sent) {
                    busyUntil = 0;
                }
            });
        }
    }
}
