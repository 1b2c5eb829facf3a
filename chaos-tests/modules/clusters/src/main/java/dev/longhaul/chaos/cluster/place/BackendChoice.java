package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Images;
import dev.longhaul.chaos.runtime.ContainerProvider;
import dev.longhaul.chaos.runtime.ContainerSetup;
import dev.longhaul.chaos.runtime.NodeRuntimes;
import dev.longhaul.chaos.runtime.ProcessProvider;
import dev.longhaul.chaos.runtime.RuntimeProvider;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A choice between containers and local processes.
 *
 * @param containers empty for local processes
 * @deprecated use {@link NodeRuntimes#choose}
 */
@Deprecated
public record BackendChoice(Optional<Containers> containers, String reason) {
    /** @deprecated use {@link ContainerSetup} */
    @Deprecated
    public record Containers(Engine engine, Images images, Images.Image between, Images.Image betweenOwn,
            boolean direct) {
        /** With the real Toxiproxy between built-in nodes. */
        public Containers(Engine engine, Images images, Images.Image between) {
            this(engine, images, between, images.toxiproxy(), false);
        }

        RuntimeProvider provider() {
            return new ContainerProvider(new ContainerSetup(engine, images, between, betweenOwn, direct));
        }
    }

    /** See {@link NodeRuntimes#choose}. */
    public static BackendChoice of(String name, ImageNames images) {
        return of(name, images, Engine::find);
    }

    /** See {@link NodeRuntimes#choose}. */
    public static BackendChoice of(String name, ImageNames images, Supplier<Engine> engine) {
        NodeRuntimes.Choice choice = NodeRuntimes.choose(name, new NodeRuntimes.Options(images, engine));
        if (choice.provider() instanceof ContainerProvider provider) {
            ContainerSetup setup = provider.setup();
            return new BackendChoice(Optional.of(new Containers(setup.engine(), setup.images(), setup.productProxy(),
                    setup.builtInProxy(), setup.direct())), choice.reason());
        }
        if (choice.provider() instanceof ProcessProvider) {
            return new BackendChoice(Optional.empty(), choice.reason());
        }
        throw new IllegalArgumentException("BackendChoice cannot represent '" + name + "'. Use Backend.open.");
    }

    /** The same choice with a new provider. See {@link ProcessProvider} for the parameters. */
    public NodeRuntimes.Choice toRuntime(NodeClasses classes, boolean archiveClasses) {
        return new NodeRuntimes.Choice(
                containers.map(Containers::provider).orElseGet(() -> new ProcessProvider(classes, archiveClasses)),
                reason);
    }

    /** See {@link RuntimeProvider#cleanupCommand}. */
    public List<String> sweep(String label) {
        return containers.map(present -> present.provider().cleanupCommand(label)).orElse(List.of());
    }
}
