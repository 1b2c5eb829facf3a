package dev.longhaul.regions;

import dev.longhaul.text.yaml.ProfileException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A named world: where the nodes and the clients of a cluster sit, and how the links between them behave.
 *
 * @param name what the world is chosen by
 * @param title one line for people
 * @param nodes region of each node, by node id
 * @param clients region of each client
 * @param oneWay nominal one-way delay in nanoseconds of every ordered pair of regions that a link of this world joins
 * @param jitterShare half-width of the jitter as a share of the one-way delay, 0 to 1
 * @param drift slow drift, the same law for each pair
 * @param episodes slow episodes, the same law for each directed link between nodes
 * @param sources where each figure comes from, by parameter; {@code assumed} where nobody measured it
 * @param roles role of each node, by node id
 * @param loss share of the packets, 0 to below 1, that are lost from one region to another; other pairs lose none
 * @param packets what the links from one region to another do to single packets; other pairs do nothing
 * @param exposure how often the sites are disturbed, and how often the leader fails
 * @param spare like {@code oneWay}, for the sites that the topology's file gives neither a node nor a client, and
 *            for those whose nodes a deployment does not use
 * @param processes the names of the sites of each kind of process, for the systems that have that kind
 */
public record World(String name, String title, List<String> nodes, List<String> clients, Map<RegionPair, Long> oneWay,
        double jitterShare, Drift drift, Episodes episodes, Map<String, String> sources, List<NodeRole> roles,
        Map<RegionPair, Double> loss, Map<RegionPair, PacketEffects> packets,
        Exposure exposure, Map<RegionPair, Long> spare, ProcessSites processes) implements Serializable {

    static final int MOST_SITES = 101;
    /** The key in {@link #sources} of the warnings about doubtful measurements. */
    static final String WARNINGS = "warnings";

    /** @throws IllegalArgumentException if a delay that a link needs is missing or a value is out of its range */
    public World {
        nodes = List.copyOf(nodes);
        clients = List.copyOf(clients);
        oneWay = Collections.unmodifiableMap(new LinkedHashMap<>(oneWay));
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
        roles = List.copyOf(roles);
        loss = Collections.unmodifiableMap(new LinkedHashMap<>(loss));
        packets = Collections.unmodifiableMap(new LinkedHashMap<>(packets));
        spare = Collections.unmodifiableMap(new LinkedHashMap<>(spare));
        if (nodes.isEmpty() || nodes.size() > MOST_SITES || clients.size() > MOST_SITES) {
            throw new IllegalArgumentException(
                    "a topology must have 1 to " + MOST_SITES + " nodes and at most " + MOST_SITES + " clients");
        }
        if (roles.size() != nodes.size() || !roles.contains(NodeRole.VOTER)) {
            throw new IllegalArgumentException("a topology needs one role for each node, and at least one voter");
        }
        if (!loss.values().stream().allMatch(share -> share >= 0 && share < 1)) {
            throw new IllegalArgumentException("packet loss must be at least 0% and below 100%");
        }
        if (!(jitterShare >= 0 && jitterShare <= 1)) {
            throw new IllegalArgumentException("the jitter share must be between 0 and 1, but is " + jitterShare);
        }
        for (RegionPair pair : pairs(nodes, clients)) {
            Long delay = oneWay.get(pair);
            if (delay == null || delay < 0) {
                throw new IllegalArgumentException(
                        "no delay is defined from " + pair.from() + " to " + pair.to());
            }
        }
    }

    /** A topology without spare sites. */
    public World(String name, String title, List<String> nodes, List<String> clients, Map<RegionPair, Long> oneWay,
            double jitterShare, Drift drift, Episodes episodes, Map<String, String> sources, List<NodeRole> roles,
            Map<RegionPair, Double> loss, Map<RegionPair, PacketEffects> packets, Exposure exposure) {
        this(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss, packets, exposure,
                Map.of(), ProcessSites.NONE);
    }

    /** A topology without exposure. */
    public World(String name, String title, List<String> nodes, List<String> clients, Map<RegionPair, Long> oneWay,
            double jitterShare, Drift drift, Episodes episodes, Map<String, String> sources, List<NodeRole> roles,
            Map<RegionPair, Double> loss, Map<RegionPair, PacketEffects> packets) {
        this(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss, packets,
                Exposure.NONE);
    }

    /** A topology that does not need packet links. */
    public World(String name, String title, List<String> nodes, List<String> clients, Map<RegionPair, Long> oneWay,
            double jitterShare, Drift drift, Episodes episodes, Map<String, String> sources, List<NodeRole> roles,
            Map<RegionPair, Double> loss) {
        this(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss, Map.of());
    }

    /** A topology in which every node is a voter and no link loses packets. */
    public World(String name, String title, List<String> nodes, List<String> clients, Map<RegionPair, Long> oneWay,
            double jitterShare, Drift drift, Episodes episodes, Map<String, String> sources) {
        this(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources,
                Collections.nCopies(nodes.size(), NodeRole.VOTER), Map.of());
    }

    /**
     * The world of a name or of a file.
     *
     * @param nameOrPath a name of {@link #names()}, the path of a YAML file of one's own (with a {@code /} or ending in
     *            {@code .yaml} or {@code .yml}), or a list of cloud sites such as {@code aws:eu-west-1,gcp:us-east1}
     * @throws ProfileException if there is none, or it is wrong: with file, line, key and cure
     */
    public static World load(String nameOrPath) {
        return load(nameOrPath, Optional.empty());
    }

    /** The same of a path that stands in a file: it is sought beside that file, then where the command was called. */
    public static World load(String nameOrPath, Path namedBy) {
        return load(nameOrPath, Optional.ofNullable(namedBy.toAbsolutePath().getParent()));
    }

    private static World load(String text, Optional<Path> folder) {
        if (CloudSites.isList(text)) {
            return CloudSites.topology(text);
        }
        return ProfileReader.read(ProfileFiles.profile(text, folder));
    }

    /** Whether Longhaul ships this topology. A user's file may have the same name and other contents. */
    public boolean builtIn() {
        return ProfileFiles.BUILT_IN.contains(name) && equals(load(name));
    }

    /** Names of the worlds there are: the built-in ones from near to far, then those found in {@code regions/profiles}. */
    public static List<String> names() {
        return ProfileFiles.names();
    }

    /**
     * The same with further sites behind its nodes.
     *
     * @param regions of this world; two sites in one of which nobody said how far apart they are stand side by side
     * @throws IllegalArgumentException if it has no such region
     */
    public World with(List<String> regions) {
        List<String> all = new ArrayList<>(nodes);
        all.addAll(regions);
        Map<RegionPair, Long> delays = new SpareSites(this).delaysWith(regions);
        List<NodeRole> allRoles = new ArrayList<>(roles);
        allRoles.addAll(Collections.nCopies(regions.size(), NodeRole.VOTER));
        return new World(name, title, all, clients, delays, jitterShare, drift, episodes, sources, allRoles, loss,
                packets, exposure, spare, processes);
    }

    /**
     * The same with its nodes elsewhere. Every node of the result is a voter.
     *
     * @param as what tells it apart: its name is {@code WORLD/AS}
     * @param places regions of its nodes, each by name or by number among those of this world, from 1
     * @throws IllegalArgumentException if it has no such region
     */
    public World placed(String as, List<String> places) {
        return withNodes(as, SpareSites.resolve(nodes.stream().distinct().toList(), places, name));
    }

    /**
     * Like {@link #placed}, for the names of sites. A site needs no node in this topology.
     *
     * @throws IllegalArgumentException if an RTT is missing
     */
    public World withNodes(String as, List<String> sites) {
        SpareSites others = new SpareSites(this);
        return new World(name + "/" + as, title, sites, clients, others.delaysWithNodes(sites), jitterShare, drift,
                episodes, sources, Collections.nCopies(sites.size(), NodeRole.VOTER), loss, packets, exposure,
                others.spareIfOnly(sites), processes);
    }

    /** This topology under another name, with other sites for the processes of its systems. */
    public World withProcesses(String newName, ProcessSites sites) {
        return new World(newName, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss,
                packets, exposure, spare, sites);
    }

    /** This topology with other roles, one for each node. */
    public World withRoles(List<NodeRole> newRoles) {
        return new World(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, newRoles, loss,
                packets, exposure, spare, processes);
    }

    /** This topology with other packet loss between its regions. */
    public World withLoss(Map<RegionPair, Double> newLoss) {
        return new World(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, newLoss,
                packets, exposure, spare, processes);
    }

    /** This topology with other effects on single packets. */
    public World withPackets(Map<RegionPair, PacketEffects> newPackets) {
        return new World(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss,
                newPackets, exposure, spare, processes);
    }

    /** This topology with another exposure. */
    public World withExposure(Exposure newExposure) {
        return new World(name, title, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss,
                packets, newExposure, spare, processes);
    }

    public World withTitle(String newTitle) {
        return new World(name, newTitle, nodes, clients, oneWay, jitterShare, drift, episodes, sources, roles, loss,
                packets, exposure, spare, processes);
    }

    /** The ids of the nodes that count toward a quorum: voters and witnesses. */
    public List<Integer> votingNodes() {
        return IntStream.range(0, nodes.size()).filter(node -> roles.get(node).votes()).boxed().toList();
    }

    /** The ids of the nodes with a role. Those of {@link NodeRole#VOTER} are the nodes that can be leader. */
    public List<Integer> nodesWith(NodeRole role) {
        return IntStream.range(0, nodes.size()).filter(node -> roles.get(node) == role).boxed().toList();
    }

    /** Whether any node is a non-voter or a witness. */
    public boolean hasRoles() {
        return !roles.stream().allMatch(NodeRole.VOTER::equals);
    }

    /** The share of the packets that a directed link loses, from 0 to below 1. */
    public double loss(LinkId link) {
        return loss.getOrDefault(new RegionPair(region(link.from()), region(link.to())), 0.0);
    }

    /** What a directed link does to single packets. */
    public PacketEffects packets(LinkId link) {
        return packets.getOrDefault(new RegionPair(region(link.from()), region(link.to())), PacketEffects.NONE);
    }

    /** The share of round trips between two regions that lose a packet, which is the loss that ping reports. */
    public double roundTripLoss(RegionPair pair) {
        RegionPair back = new RegionPair(pair.to(), pair.from());
        return 1 - (1 - loss.getOrDefault(pair, 0.0)) * (1 - loss.getOrDefault(back, 0.0));
    }

    /** Returns the loss in each direction that causes this round-trip loss, if both directions lose the same share. */
    public static double lossEachWay(double roundTripLoss) {
        return 1 - Math.sqrt(1 - roundTripLoss);
    }

    /** Returns every site once: first the sites with nodes, then the sites with clients only. */
    public List<String> sites() {
        return Stream.concat(nodes.stream(), clients.stream()).distinct().toList();
    }

    /** Each ordered pair of nodes, by sender and then by receiver. */
    public List<LinkId> nodeLinks() {
        List<LinkId> links = new ArrayList<>();
        for (int from = 0; from < nodes.size(); from++) {
            for (int to = 0; to < nodes.size(); to++) {
                if (from != to) {
                    links.add(LinkId.nodes(from, to));
                }
            }
        }
        return links;
    }

    /** From each client to each node; the way back is {@link LinkId#reversed()}. */
    public List<LinkId> clientLinks() {
        List<LinkId> links = new ArrayList<>();
        for (int client = 0; client < clients.size(); client++) {
            for (int node = 0; node < nodes.size(); node++) {
                links.add(LinkId.client(client, node));
            }
        }
        return links;
    }

    /**
     * The region of a site.
     *
     * @throws IllegalArgumentException if the world has no such site
     */
    public String region(Site site) {
        List<String> regions = site.isNode() ? nodes : clients;
        if (site.index() >= regions.size()) {
            throw new IllegalArgumentException("topology " + name + " has no node or client " + site);
        }
        return regions.get(site.index());
    }

    /** Nominal one-way delay in nanoseconds. */
    public long delay(LinkId link) {
        return oneWay.get(new RegionPair(region(link.from()), region(link.to())));
    }

    /** Nominal round trip of the pair, in nanoseconds: the same for both directions of the link. */
    public long roundTrip(LinkId link) {
        return delay(link) + delay(link.reversed());
    }

    /** How a directed link behaves; links of clients neither drift nor have episodes. */
    public LinkModel model(LinkId link) {
        long base = delay(link);
        long jitter = Math.round(base * jitterShare);
        return link.betweenNodes()
                ? new LinkModel(base, jitter, drift, episodes)
                : new LinkModel(base, jitter, Drift.NONE, Episodes.NONE);
    }

    /**
     * Least time in nanoseconds from a proposal to its commit at the leader: the round trip to its floor(n/2)-th nearest
     * voting follower; 0 for a cluster of one.
     *
     * @param leader node id
     */
    public long commitBound(int leader) {
        return majorityRoundTrip(votingNodes().stream().filter(node -> node != leader)
                .mapToLong(node -> roundTrip(LinkId.nodes(leader, node))).toArray());
    }

    /**
     * Least time in nanoseconds of an acknowledged write: the client's round trip to the leader and the commit bound.
     *
     * @param client number of the client
     * @param leader node id
     */
    public long writeBound(int client, int leader) {
        return roundTrip(LinkId.client(client, leader)) + commitBound(leader);
    }

    /** Omits warnings, and optional parts at their defaults, because a sweep's directory is named after this text. */
    @Override
    public String toString() {
        Map<String, String> origins = new LinkedHashMap<>(sources);
        origins.remove(WARNINGS);
        return "World[name=" + name + ", title=" + title + ", nodes=" + nodes + ", clients=" + clients + ", oneWay="
                + oneWay + ", jitterShare=" + jitterShare + ", drift=" + drift + ", episodes=" + episodes
                + ", sources=" + origins + (hasRoles() ? ", roles=" + roles : "")
                + (loss.isEmpty() ? "" : ", loss=" + loss) + (packets.isEmpty() ? "" : ", packets=" + packets)
                + (processes.isEmpty() ? "" : ", sites=" + processes.kinds()) + "]";
    }

    /** The floor(n/2)-th smallest of a leader's n - 1 round trips to its followers: with itself that is a majority. */
    static long majorityRoundTrip(long[] followers) {
        long[] sorted = followers.clone();
        Arrays.sort(sorted);
        int needed = (followers.length + 1) / 2;
        return needed == 0 ? 0 : sorted[needed - 1];
    }

    /** The ordered pairs of regions that links of these sites join, each once, in the order of the sites. */
    static List<RegionPair> pairs(List<String> nodes, List<String> clients) {
        Map<RegionPair, Boolean> pairs = new LinkedHashMap<>();
        for (int from = 0; from < nodes.size(); from++) {
            for (int to = 0; to < nodes.size(); to++) {
                if (from != to) {
                    pairs.put(new RegionPair(nodes.get(from), nodes.get(to)), true);
                }
            }
        }
        for (String client : clients) {
            for (String node : nodes) {
                pairs.put(new RegionPair(client, node), true);
                pairs.put(new RegionPair(node, client), true);
            }
        }
        return List.copyOf(pairs.keySet());
    }
}
