package dev.longhaul.chaos.cluster.network;

import dev.longhaul.links.packet.LinkProfile;
import dev.longhaul.regions.LinkId;
import java.util.Map;

/** Changes the router of a test's own network, without the network's knowledge. */
public final class RouterTampering {
    private RouterTampering() {
    }

    /** Removes every impairment from the link from node 0 to node 1. */
    public static void changeDelay(Network network) {
        PacketNetwork packets = (PacketNetwork) network;
        packets.router().set(Map.of(packets.keys(LinkId.nodes(0, 1)).get(0), LinkProfile.OPEN));
    }
}
