package dev.longhaul.chaos.runtime;

import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.engine.PacketSupport;
import dev.longhaul.chaos.network.Gateway;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A container engine that responds, and the images that it has.
 *
 * @param productProxy the image of the proxy between the nodes of products
 * @param builtInProxy the image of the proxy between built-in nodes
 * @param direct whether nodes reach each other directly, and only clients use the proxy
 */
@API(status = API.Status.INTERNAL)
public record ContainerSetup(Engine engine, Images images, Images.Image productProxy, Images.Image builtInProxy,
        boolean direct) {
    /**
     * Finds the engine, and pulls or builds the images.
     *
     * @throws EngineException if there is no engine, or an image is unavailable
     */
    public static ContainerSetup find(NodeRuntimes.Options options) {
        ImageNames names = options.images();
        Engine engine = options.engine().get();
        Images images = Images.of(engine, names);
        Images.Image proxy = Images.between(engine, names, images.toxiproxy());
        if (PacketSupport.isRouter(proxy)) {
            PacketSupport.check(engine, proxy).ifPresent(reason -> {
                throw new EngineException("the container engine cannot run packet links: " + reason
                        + ". Use -Dlinks=longhaul for a TCP proxy");
            });
        }
        return new ContainerSetup(engine, images, proxy, names.links().isPresent() ? proxy : images.toxiproxy(),
                names.links().equals(Optional.of(LinkServer.NONE)));
    }

    /** What runs between built-in nodes, or between the nodes of any other system. */
    Gateway gateway(boolean builtInNodes) {
        Images.Image image = builtInNodes ? builtInProxy : productProxy;
        LinkServer proxy = image.equals(images.toxiproxy()) ? LinkServer.TOXIPROXY : LinkServer.LONGHAUL;
        LinkServer server = PacketSupport.isRouter(image) ? LinkServer.PACKETS : proxy;
        return new Gateway(direct ? LinkServer.NONE : server, image, builtInNodes);
    }
}
