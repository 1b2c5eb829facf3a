package dev.longhaul.chaos.cluster.network;

import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.PodSet;

/**
 * What runs in the gateway container of a {@link PodSet}.
 *
 * @param builtInNodes whether the nodes are built-in nodes, which can be dialed by any address. A product's
 *        certificates and clients may accept only its host names and the ports published on this host.
 */
public record Gateway(LinkServer server, Images.Image image, boolean builtInNodes) {
    /** Names the image, and says whether nodes bypass it. */
    public String description() {
        return server == LinkServer.NONE
                ? "direct connections between nodes; " + image.text() + " for clients"
                : image.text();
    }

    /** The engine copies every byte of a published port, so the container's own address is faster. */
    public boolean avoidsPublishedPorts(PodSet pods) {
        return builtInNodes && pods.networksAreHere();
    }
}
