package dev.longhaul.chaos.runtime;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.engine.Engine;
import dev.longhaul.chaos.engine.EngineException;
import dev.longhaul.chaos.engine.Host;
import dev.longhaul.chaos.engine.ImageNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** The registry of node runtimes. A new runtime needs one more entry in {@link #ALL}. */
@API(status = API.Status.INTERNAL)
public final class NodeRuntimes {
    /** All runtimes, in the order in which {@link Backend#AUTO} tries them. */
    public static final List<RuntimeProvider.Type> ALL = List.of(ContainerProvider.TYPE, ProcessProvider.TYPE);

    /**
     * The user's choices that a provider may need.
     *
     * @param engine finds the container engine, or throws an {@link EngineException}
     */
    public record Options(ImageNames images, Supplier<Engine> engine) {
        public Options(ImageNames images) {
            this(images, Engine::find);
        }
    }

    /** A provider that is not open yet, and why it was chosen. */
    public record Choice(RuntimeProvider provider, String reason) {
        /** A provider that the user named. */
        public Choice(RuntimeProvider provider) {
            this(provider, "as requested");
        }
    }

    private NodeRuntimes() {
    }

    /** The registered runtime with this name. */
    public static Optional<RuntimeProvider.Type> named(String name) {
        return ALL.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    /** Whether this value of {@code -Dcluster} can run container images, such as those of products and proxies. */
    public static boolean canRunImages(String name) {
        return name.equals(Backend.AUTO) || named(name).filter(RuntimeProvider.Type::runsImages).isPresent();
    }

    /**
     * Finds the provider for a name or for {@link Backend#AUTO}. This may pull or build images, but starts nothing.
     *
     * @throws IllegalArgumentException if the name is unknown
     * @throws EngineException if the host cannot provide the runtime
     */
    public static Choice choose(String name, Options options) {
        Optional<RuntimeProvider.Type> type = named(name);
        if (type.isEmpty() && !name.equals(Backend.AUTO)) {
            throw new IllegalArgumentException(
                    "unknown backend '" + name + "' (valid backends: " + String.join(", ", Backend.names()) + ")");
        }
        if (Host.isWindows()) {
            throw new EngineException(Host.NEEDS_WSL);
        }
        return type.map(named -> new Choice(named.find().apply(options))).orElseGet(() -> firstAvailable(options));
    }

    private static Choice firstAvailable(Options options) {
        List<EngineException> failures = new ArrayList<>();
        for (RuntimeProvider.Type type : ALL) {
            try {
                RuntimeProvider provider = type.find().apply(options);
                return new Choice(provider, failures.isEmpty()
                        ? provider.platform() + " is available"
                        : ALL.get(0).name() + " are unavailable: " + failures.get(0).getMessage());
            } catch (EngineException unavailable) {
                failures.add(unavailable);
            }
        }
        throw failures.get(0);
    }
}
