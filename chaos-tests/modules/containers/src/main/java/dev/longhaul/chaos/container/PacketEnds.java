package dev.longhaul.chaos.container;

import dev.longhaul.links.packet.RouterClient;
import dev.longhaul.regions.Site;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

/** Pods whose traffic goes through one packet router. */
public interface PacketEnds {
    RouterClient router();

    /** The address of a node or client region in each network that it is in, by an id of that network. */
    Map<String, String> addresses(Site site);

    /** Where the harness reaches a node's port over the links of a client region. */
    InetSocketAddress throughClientPod(int region, int port);

    /** The IPv4 addresses to which a TCP connection of the node is retransmitting. */
    List<String> retransmittingTo(int node);
}
