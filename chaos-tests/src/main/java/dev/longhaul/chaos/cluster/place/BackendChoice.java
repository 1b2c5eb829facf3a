package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.engine.LinkServer;
import dev.longhaul.chaos.engine.Sweep;
import dev.longhaul.chaos.network.toxiproxy.GatewayNetwork.Gateway;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Which backend a name leads to, and why.
 *
 * @param containers the engine and its images; empty for processes
 */
public record BackendChoice(Optional<Containers> containers, String reason) {
    /**
     * An engine that answers, and images that it has.
     *
     * @param between what stands between the nodes of systems other than Longhaul's own
     * @param betweenOwn what stands between Longhaul's own
     * @param direct whether both stand before clients alone, and nodes reach each other directly
     */
    public record Containers(Engine engine, Images images, Images.Image between, Images.Image betweenOwn,
            boolean direct) {
        /** With the real Toxiproxy between Longhaul's own nodes. */
        public Containers(Engine engine, Images images, Images.Image between) {
            this(engine, images, between, images.toxiproxy(), false);
        }

        /** What runs between built-in nodes, or between the nodes of any other system. */
        public Gateway gateway(boolean builtInNodes) {
            Images.Image image = builtInNodes ? betweenOwn : between;
            LinkServer proxy = image.equals(images.toxiproxy()) ? LinkServer.TOXIPROXY : LinkServer.LONGHAUL;
            return new Gateway(direct ? LinkServer.NONE : proxy, image, builtInNodes);
        }
    }

    /**
     * Looks what this machine has; may pull or build images, starts nothing.
     *
     * @throws IllegalArgumentException if there is no such backend
     * @throws EngineException if containers were asked for, or there is nothing else, and they cannot be had
     */
    public static BackendChoice of(String name, ImageNames images) {
        return of(name, images, Engine::find);
    }

    /** With an engine that is found in a way of one's own. */
    public static BackendChoice of(String name, ImageNames images, Supplier<Engine> engine) {
        if (Host.isWindows() && Backend.names().contains(name)) {
            throw new EngineException(Host.NEEDS_WSL);
        }
        if (name.equals("processes") && !Host.isLinux()) {
            throw new EngineException("nodes can run as local processes only on Linux. Use the 'containers' or"
                    + " 'simulated' backend.");
        }
        return switch (name) {
            case "auto" -> best(images, engine);
            case "containers" -> new BackendChoice(Optional.of(containers(images, engine)), "as requested");
            case "processes" -> new BackendChoice(Optional.empty(), "as requested");
            default -> throw new IllegalArgumentException(
                    "unknown backend '" + name + "' (valid backends: " + String.join(", ", Backend.names()) + ")");
        };
    }

    private static BackendChoice best(ImageNames images, Supplier<Engine> engine) {
        try {
            Containers containers = containers(images, engine);
            return new BackendChoice(Optional.of(containers), containers.engine().name() + " is available");
        } catch (EngineException missing) {
            if (!Host.isLinux()) {
                throw missing;
            }
            return new BackendChoice(Optional.empty(), "containers are unavailable: " + missing.getMessage());
        }
    }

    private static Containers containers(ImageNames names, Supplier<Engine> finding) {
        Engine engine = finding.get();
        Images images = Images.of(engine, names);
        Images.Image between = Images.between(engine, names, images.toxiproxy());
        return new Containers(engine, images, between, names.links().isPresent() ? between : images.toxiproxy(),
                names.links().equals(Optional.of(LinkServer.NONE)));
    }

    /** What removes whatever carries the run's label when the harness is gone; empty where nothing but processes can be left. */
    public List<String> sweep(String label) {
        return containers.isPresent() ? Sweep.command(label) : List.of();
    }
}
