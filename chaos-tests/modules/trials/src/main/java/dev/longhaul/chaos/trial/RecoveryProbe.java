package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.ClusterView.NodeView;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Finds out when each node serves its region again after a heal, and when it has rejoined the cluster. The trial's
 * clients cannot show either, because they move to a node that works.
 *
 * <p>The probe runs on the clients' thread, so it keeps time while the trial's thread is busy with the heal. It writes
 * a few keys for each node, and its requests stay out of the history. If clients can use only some endpoints, no
 * request can single out a node, and the cluster's probes answer for their regions instead.
 */
final class RecoveryProbe {
    private static final int KEYS = 32;
    private static final long SHORTEST_INTERVAL = 50_000_000;
    /** The interval grows with the wait, up to this length, so that the probe does not overload a struggling system. */
    private static final long LONGEST_INTERVAL = 250_000_000;
    private static final int WAIT_PER_INTERVAL = 10;
    /** A write can be followed by one at the leader, or by a local read. */
    private static final int REQUESTS_PER_ATTEMPT = 2;
    /** A slower client's interval would otherwise be reported as the recovery time. */
    private static final long RESOLUTION = Trials.SECOND;
    /** A node that the fault did not hit gets this long to answer before the next attempt. */
    private static final long PATIENCE = Trials.SECOND;

    private final Cluster cluster;
    private final List<Integer> hit;
    private final boolean followersReport;
    private final boolean readsLocally;
    private final List<NodeCheck> nodes;
    /** The requests per second and region that a product's load leaves room for; empty for the built-in node. */
    private final OptionalDouble spareRate;
    private final Optional<Probes> probes;
    /** The shared endpoints that have an open request. */
    private final Set<Integer> busyEndpoints = new HashSet<>();
    /** Whether a follower has accepted a write. */
    private boolean forwards;
    private volatile boolean stopped;

    /**
     * @param hit the nodes that return from the fault
     * @param followersReport whether the system's followers name their leader
     */
    RecoveryProbe(Cluster cluster, List<Integer> hit, boolean followersReport, boolean readsLocally,
            OptionalDouble spareRate) {
        this.cluster = cluster;
        probes = spareRate.isPresent() ? cluster.probes() : Optional.empty();
        // The clients' own checks take up to half of the room.
        boolean shared = probes.isPresent() && probes.get().checksNodesInOutages();
        this.spareRate = shared ? OptionalDouble.of(spareRate.getAsDouble() / 2) : spareRate;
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
        private int client;
        private int attempts;
        /** The numbers of the keys that have an open write. */
        private final BitSet writing = new BitSet();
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
            client = nearestClient(id);
            transport = probes.map(all -> all.recorded(connections, client)).orElse(connections);
            entries = cluster.entries(client, id);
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
            Optional<Probes> answering = probes.filter(Probes::isRunning).filter(all -> sharesEndpoints());
            if (answering.isPresent()) {
                transport.schedule(Math.max(SHORTEST_INTERVAL, grown), this::attempt);
                if (answering.get().servedSince(begun).contains(cluster.world().clients().get(client))) {
                    written("");
                }
                return;
            }
            transport.schedule(Math.max(Math.max(Math.min(RESOLUTION, interval), grown), pace()), this::attempt);
            if (transport.now() < busyUntil) {
                return;
            }
            if (!isWitness()) {
                // Slow writes to one key would queue up behind each other, until all of them time out.
                String key = keyPrefix + (spareRate.isPresent() ? writing.nextClearBit(0) : attempts) % KEYS;
                send(entries.get(attempts++ % entries.size()), put(key), answer -> answered(key, answer));
            } else if (follows()) {
                served = transport.now();
                rejoined = served;
            }
        }

        private boolean sharesEndpoints() {
            return !entries.equals(List.of(id));
        }

        /** Returns the pause with which the checks of a region share its spare rate. */
        private long pace() {
            long pending = nodes.stream().filter(node -> nearestClient(node.id) == client && node.rejoined == 0)
                    .count();
            return spareRate.isEmpty()
                    ? 0
                    : Math.round(pending * REQUESTS_PER_ATTEMPT * Trials.SECOND / spareRate.getAsDouble());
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
            if (node == RunEvent.NO_LEADER || transport.full(node) || sharesEndpoints() && !busyEndpoints.add(node)) {
                return;
            }
            int key = writing.nextClearBit(0);
            writing.set(key);
            Runnable ended = () -> {
                busyUntil = 0;
                writing.clear(key);
                busyEndpoints.remove(node);
            };
            busyUntil = hit.contains(id) ? 0 : transport.now() + PATIENCE;
            if (interval > RESOLUTION && node == cluster.view().leader()) {
                // Such a client was chosen for a leader that is easily overloaded.
                busyUntil = transport.now() + interval;
            }
            transport.send(node, call, timeout, new Transport.Exchange() {
                @Override
                public void answered(Answer answer) {
                    ended.run();
                    if (!stopped && rejoined == 0) {
                        then.accept(answer);
                    }
                }

                @Override
                public void failed(boolean sent) {
                    ended.run();
                }
            });
        }
    }
}
