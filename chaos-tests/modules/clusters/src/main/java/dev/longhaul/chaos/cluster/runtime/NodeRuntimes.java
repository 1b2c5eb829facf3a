package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Host;
import dev.longhaul.chaos.container.ImageNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The registry of node runtimes. A new runtime needs an entry in {@link #ALL} or {@link #ORCHESTRATORS}. */
public final class NodeRuntimes {
    /** Selects the first runtime that this host can provide. */
    public static final String AUTO = "auto";
    /** All runtimes, in the order in which {@link #AUTO} tries them. */
    public static final List<RuntimeProvider.Type> ALL = List.of(ContainerProvider.TYPE, ProcessProvider.TYPE);
    /** The runtimes that a system selects, because its own files say how its nodes start. */
    public static final List<Orchestrator> ORCHESTRATORS = List.of(ComposeRuntime.ORCHESTRATOR,
            ComposeRuntime.KUBERNETES);

    /**
     * A runtime that shares another runtime's provider, so that one run can compare systems of both.
     *
     * @param create returns the runtime of a cluster; empty if the cluster's system is not for this orchestrator
     */
    public record Orchestrator(String name, RuntimeProvider.Type host,
            BiFunction<RuntimeProvider, ClusterSpec, Optional<NodeRuntime>> create) {}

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

    /** Returns the runtime that the cluster's system selects, or else the provider's own. */
    public static NodeRuntime create(RuntimeProvider provider, ClusterSpec cluster) {
        return ORCHESTRATORS.stream().filter(one -> one.host().equals(provider.type()))
                .flatMap(one -> one.create().apply(provider, cluster).stream()).findFirst()
                .orElseGet(() -> provider.create(cluster));
    }

    /** The registered runtime with this name. */
    public static Optional<RuntimeProvider.Type> named(String name) {
        return ALL.stream().filter(type -> type.name().equals(name)).findFirst();
    }

    /** Whether this value of {@code -Dcluster} can run container images, such as those of products and proxies. */
    public static boolean canRunImages(String name) {
        return name.equals(AUTO) || named(name).filter(RuntimeProvider.Type::runsImages).isPresent();
    }

    /**
     * Finds the provider for a name or for {@link #AUTO}. This may pull or build images, but starts nothing.
     *
     * @throws IllegalArgumentException if the name is unknown
     * @throws EngineException if the host cannot provide the runtime
     */
    public static Choice choose(String name, Options options) {
        Optional<RuntimeProvider.Type> type = named(name);
        if (type.isEmpty() && !name.equals(AUTO)) {
            throw new IllegalArgumentException("unknown backend '" + name + "'");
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
