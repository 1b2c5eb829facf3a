package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.network.Gateway;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.container.PacketSupport;
import java.util.Optional;

/**
 * A container engine that responds, and the images that it has.
 *
 * @param productProxy the image of the proxy between the nodes of products
 * @param builtInProxy the image of the proxy between built-in nodes
 * @param direct whether nodes reach each other directly, and only clients use the proxy
 * @param whyNoPackets why the embedded proxy replaces the packet links that the run prefers
 */
public record ContainerSetup(Engine engine, Images images, Images.Image productProxy, Images.Image builtInProxy,
        boolean direct, Optional<String> whyNoPackets) {
    /** The links are those that the run asked for. */
    public ContainerSetup(Engine engine, Images images, Images.Image productProxy, Images.Image builtInProxy,
            boolean direct) {
        this(engine, images, productProxy, builtInProxy, direct, Optional.empty());
    }

    /**
     * Finds the engine, and pulls or builds the images.
     *
     * @throws EngineException if there is no engine, or an image or the chosen links are unavailable
     */
    public static ContainerSetup find(NodeRuntimes.Options options) {
        ImageNames names = options.images();
        Engine engine = options.engine().get();
        Images images = Images.of(engine, names);
        if (names.choosesPackets()) {
            return withPackets(engine, images, names);
        }
        Images.Image proxy = Images.between(engine, names, images.toxiproxy());
        return new ContainerSetup(engine, images, proxy, names.links().isPresent() ? proxy : images.toxiproxy(),
                names.links().equals(Optional.of(LinkServer.NONE)));
    }

    private static ContainerSetup withPackets(Engine engine, Images images, ImageNames names) {
        try {
            Images.Image router = PacketSupport.require(engine, names);
            return new ContainerSetup(engine, images, router, router, false);
        } catch (EngineException unavailable) {
            if (!names.mayFallBack()) {
                throw new EngineException("packet links are unavailable: " + unavailable.getMessage());
            }
            ImageNames fallback = names.with(LinkServer.LONGHAUL);
            Images all = Images.of(engine, fallback);
            Images.Image proxy = Images.between(engine, fallback, all.toxiproxy());
            return new ContainerSetup(engine, all, proxy, proxy, false, Optional.of(unavailable.getMessage()));
        }
    }

    /** What runs between built-in nodes, or between the nodes of any other system. */
    Gateway gateway(boolean builtInNodes) {
        Images.Image image = builtInNodes ? builtInProxy : productProxy;
        LinkServer proxy = image.equals(images.toxiproxy()) ? LinkServer.TOXIPROXY : LinkServer.LONGHAUL;
        LinkServer server = image.router() ? LinkServer.PACKETS : proxy;
        return new Gateway(direct ? LinkServer.NONE : server, image, builtInNodes);
    }
}
