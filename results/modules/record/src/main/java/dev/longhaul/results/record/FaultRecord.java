package dev.longhaul.results.record;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One fault as intended and as it took effect.
 *
 * @param t the first call that began it, ns since the run's origin; of a kill by an engine the last proof of life
 * @param kind the name of the fault: kill, pause, cut_off, deaf, mute, bridge, and the others of a schedule
 * @param target the role it was aimed at, for example "leader"
 * @param nodes the nodes that role was at injection
 * @param planned when it was meant to begin
 * @param inEffect when it had taken effect: the stamp just before kill(2), the first proof of death after a kill by an engine, or the return
 *            of the call that completes a cut; it struck between {@code t} and then
 * @param healBegun first call of healing, 0 if it never was
 * @param healed when healing was verified, 0 if it never was
 * @param proof what showed that it took effect
 * @param between the two groups of sites whose links the fault hit; empty unless the fault acted on whole sites
 * @param oneWay whether the fault hit only the traffic from the first group to the second
 * @param loss the share of packets that the fault lost in each direction; 0 unless the fault gave a percentage
 * @param provisional whether the line was written during its trial; see {@link FaultLines}
 * @param services the names of the services and supporting processes that it hit; empty in older runs
 */
public record FaultRecord(long t, String cluster, String trial, String kind, String target, List<Integer> nodes,
        long planned,
        long inEffect, long healBegun, long healed, String proof, List<List<String>> between, boolean oneWay,
        double loss, boolean provisional, List<String> services) implements RunLine {
    /** @throws IllegalArgumentException unless {@code between} is empty or has two groups */
    public FaultRecord {
        if (!between.isEmpty() && between.size() != 2) {
            throw new IllegalArgumentException("'between' must have two lists of sites, but has " + between.size());
        }
    }

    /** A fault that did not act on whole sites, and lost no percentage of packets. */
    public FaultRecord(long t, String cluster, String trial, String kind, String target, List<Integer> nodes,
            long planned, long inEffect, long healBegun, long healed, String proof) {
        this(t, cluster, trial, kind, target, nodes, planned, inEffect, healBegun, healed, proof, List.of(), false, 0,
                false, List.of());
    }

    /**
     * Whether it cuts the clients of a region off together with its nodes. A client sits where its region's nodes sit: one whose region has
     * nodes on both sides of a cut reaches both, one whose region has none sits outside, unless the fault targets that region.
     *
     * @param regions region of node 0, 1, ...
     */
    public boolean cutsOff(String client, List<String> regions) {
        boolean inside = regions.contains(client)
                ? nodes.stream().anyMatch(node -> regions.get(node).equals(client))
                : target.equals("region " + client);
        boolean outside = IntStream.range(0, regions.size())
                .anyMatch(node -> !nodes.contains(node) && regions.get(node).equals(client));
        boolean withClients = between.isEmpty()
                ? nature().cutsOffClients(nodes.size())
                : nature().cuts() && !splitsItsNodes(regions) && !sparesSomeNode(regions);
        return withClients && inside && !outside;
    }

    /** The clients at both ends of a link still reach a node in a third site. */
    private boolean sparesSomeNode(List<String> regions) {
        return regions.stream().anyMatch(region -> between.stream().noneMatch(side -> side.contains(region)));
    }

    /** Whether the fault runs between sites of its own {@link #nodes}, instead of isolating them as one group. */
    public boolean splitsItsNodes(List<String> regions) {
        return !between.isEmpty() && nodes.stream().map(regions::get).distinct().count() > 1;
    }

    /** Whether the fault was in effect at this time, with its healing still to begin. */
    public boolean activeAt(long time) {
        return inEffect <= time && (healBegun == 0 || healBegun >= time);
    }

    /** What a fault of its kind does. */
    public FaultNature nature() {
        return FaultNature.of(kind);
    }

    public FaultRecord withProvisional(boolean value) {
        return new FaultRecord(t, cluster, trial, kind, target, nodes, planned, inEffect, healBegun, healed, proof,
                between, oneWay, loss, value, services);
    }
}
