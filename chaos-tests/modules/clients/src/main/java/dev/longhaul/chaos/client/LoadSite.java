package dev.longhaul.chaos.client;

import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.HistoryLine;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What a load needs to know of the cluster it runs against.
 *
 * @param cluster its name
 * @param clients one per client region
 * @param now ns since the run's origin, on any thread
 * @param trial the trial under way
 * @param leader the recognised leader as far as the harness has heard, -1 none; called on the clients' thread
 * @param history takes each operation when it begins and when it has ended; called on the clients' thread
 * @param stay clients ask the node nearest to them, which passes requests on, and wait so many nanoseconds for an answer; empty: they ask the leader
 * @param patient clients wait for an answer until their time-out, as those of a system do whose requests may take many round trips; else only for
 *            as long as the distance explains
 * @param local all reads are of a node's own state, as far as the system promises
 * @param leaderless nobody ever leads: any answer of a node shows that it can be asked
 * @param detours clients try every node while their first choice fails, as those of all products do
 * @param logsIn whether the transports can send {@link Transport.Call.Named#LOGIN}
 * @param checks takes the requests that clients send besides their load; called on the clients' thread
 */
public record LoadSite(String cluster, List<ClientSite> clients, LongSupplier now, Supplier<String> trial,
        IntSupplier leader, Consumer<HistoryLine> history, OptionalLong stay, boolean patient,
        boolean local, boolean leaderless, boolean detours, boolean logsIn, Consumer<Probe> checks) {
    /** As {@link #stay()}: clients wait until their own timeout, and return to a node once its status is good. */
    public static final long WHILE_HEALTHY = Long.MAX_VALUE;

    /** A site whose clients take no detours, never log in, and record no checks. */
    public LoadSite(String cluster, List<ClientSite> clients, LongSupplier now, Supplier<String> trial,
            IntSupplier leader, Consumer<HistoryLine> history, OptionalLong stay, boolean patient, boolean local,
            boolean leaderless) {
        this(cluster, clients, now, trial, leader, history, stay, patient, local, leaderless, false, false,
                check -> {});
    }

    /** One whose clients ask the leader. */
    public LoadSite(String cluster, List<ClientSite> clients, LongSupplier now, Supplier<String> trial,
            IntSupplier leader, Consumer<HistoryLine> history) {
        this(cluster, clients, now, trial, leader, history, OptionalLong.empty(), false, false, false);
    }

    /**
     * Where one client sits.
     *
     * @param region its region
     * @param distances nanoseconds of a round trip to each node and on to its farthest voting peer, by node id; what the client's patience goes by
     * @param nearest the nodes that serve clients, that with the shortest way to the client first
     * @param fixed whether the client knows only these nodes, as endpoints that it tries in turn
     * @param balancer says which endpoints work, if they only forward connections and are not under test
     */
    public record ClientSite(String region, List<Long> distances, List<Integer> nearest, boolean fixed,
            Optional<IntPredicate> balancer) {
        private static final long LEAST_PATIENCE = 400_000_000;

        public ClientSite {
            distances = List.copyOf(distances);
            nearest = List.copyOf(nearest);
        }

        /** A client without a balancer. */
        public ClientSite(String region, List<Long> distances, List<Integer> nearest, boolean fixed) {
            this(region, distances, nearest, fixed, Optional.empty());
        }

        /** Returns this client with a balancer. */
        public ClientSite balanced(IntPredicate works) {
            return new ClientSite(region, distances, nearest, fixed, Optional.of(works));
        }

        /** A client that may use any node. */
        public ClientSite(String region, List<Long> distances, List<Integer> nearest) {
            this(region, distances, nearest, false);
        }

        /** Returns this client with only these endpoints. */
        public ClientSite through(List<Integer> endpoints) {
            return new ClientSite(region, distances, endpoints, true);
        }

        /** One whose ways to nodes differ as those distances do. */
        public ClientSite(String region, List<Long> distances) {
            this(region, distances, sorted(distances));
        }

        static List<Integer> sorted(List<Long> ways) {
            return IntStream.range(0, ways.size()).boxed().sorted(Comparator.comparing(ways::get)).toList();
        }

        /** The site of this client of the world. */
        public static ClientSite of(World world, int client) {
            List<Long> ways = new ArrayList<>();
            List<Long> distances = new ArrayList<>();
            for (int node = 0; node < world.nodes().size(); node++) {
                long way = world.roundTrip(LinkId.client(client, node));
                ways.add(way);
                distances.add(way + toFarthestPeer(world, node));
            }
            return new ClientSite(world.clients().get(client), distances,
                    sorted(ways).stream().filter(node -> world.roles().get(node) != NodeRole.WITNESS).toList());
        }

        private static long toFarthestPeer(World world, int node) {
            long farthest = 0;
            for (int peer : world.votingNodes()) {
                farthest = peer == node ? farthest : Math.max(farthest, world.roundTrip(LinkId.nodes(node, peer)));
            }
            return farthest;
        }

        /** Nanoseconds after which the node's answer is taken for lost. */
        long patience(int node) {
            return LEAST_PATIENCE + 4 * distances.get(node);
        }
    }

    public LoadSite {
        clients = List.copyOf(clients);
    }

    /** Whether a burst can overload its leader. A simulated node has no CPU to overload. */
    public boolean hasProductLeader() {
        return patient && !leaderless;
    }

    boolean staysWhileHealthy() {
        return stay.orElse(0) == WHILE_HEALTHY;
    }

    /** Returns how long a client with this timeout waits for its nearest node. */
    public OptionalLong stay(long timeout) {
        return staysWhileHealthy() ? OptionalLong.of(timeout) : stay;
    }
}
