package dev.longhaul.chaos.container;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * What a cluster needs of its pods: with the same shape it can have those of another that is gone.
 *
 * @param published of each node which of its ports the harness dials, by their place among all that it has
 * @param clientLinks how many links from clients lead in
 * @param gateway image of what stands between the nodes
 * @param direct whether nodes reach each other without it, and clients alone have it before them
 * @param clientPods the number of client regions if the gateway is the packet router; empty if it is a proxy
 * @param sysctls the sysctls of each pod that has any; they last as long as the pod
 */
public record PodShape(List<List<Integer>> published, int clientLinks, String gateway, boolean direct,
        OptionalInt clientPods, Map<Integer, Map<String, String>> sysctls) {
    public PodShape {
        published = published.stream().map(List::copyOf).toList();
        sysctls = Map.copyOf(sysctls);
    }

    /** Creates a shape with the kernel's default settings. */
    public PodShape(List<List<Integer>> published, int clientLinks, String gateway, boolean direct,
            OptionalInt clientPods) {
        this(published, clientLinks, gateway, direct, clientPods, Map.of());
    }

    /** Returns this shape with the given sysctls. */
    public PodShape withSysctls(Map<Integer, Map<String, String>> ofPods) {
        return new PodShape(published, clientLinks, gateway, direct, clientPods, ofPods);
    }

    /** How many there are. */
    public int nodes() {
        return published.size();
    }

    /** Whether the gateway is the packet router. */
    public boolean carriesPackets() {
        return clientPods.isPresent();
    }

    /** With a proxy as the gateway. */
    public PodShape(List<List<Integer>> published, int clientLinks, String gateway, boolean direct) {
        this(published, clientLinks, gateway, direct, OptionalInt.empty());
    }
}
