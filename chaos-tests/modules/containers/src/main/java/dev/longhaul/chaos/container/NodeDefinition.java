package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.LogConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.images.builder.Transferable;

/** The container that runs one {@link Launch} in the network namespace of a pod. */
final class NodeDefinition extends UnreapedContainer {
    /** A node that logs without end must not fill the engine's disk. */
    private static final LogConfig LOG = new LogConfig(LogConfig.LoggingType.JSON_FILE, Map.of("max-size", "512m"));

    private final DockerClient client;
    private final Launch launch;
    private final boolean sharesPids;
    private Optional<String> predecessor = Optional.empty();

    /** @param sharesPids whether the container also joins the pod's PID namespace, where a {@link PodHelper} runs */
    NodeDefinition(Owner owner, Launch launch, String pod, boolean sharesPids) {
        super(owner, launch.image());
        this.client = owner.client();
        this.launch = launch;
        this.sharesPids = sharesPids;
        // The run's mark takes precedence over the launch's environment.
        withEnv(launch.environment()).withEnv(Engine.RUN, owner.run()).withNetworkMode("container:" + pod)
                .withCommand(launch.arguments().toArray(String[]::new))
                .withCreateContainerCmdModifier(this::configure);
        if (sharesPids) {
            withCreateContainerCmdModifier(create -> create.getHostConfig().withPidMode("container:" + pod));
        }
        launch.files().forEach((path, text) -> withCopyToContainer(Transferable.of(text), path));
    }

    /** Whether the launch starts an init system, such as s6 or systemd, which refuses to run unless it is process 1. */
    static boolean needsPid1(DockerClient client, Launch launch) {
        List<String> program = launch.program();
        if (program.isEmpty()) {
            String[] entryPoint = client.inspectImageCmd(launch.image()).exec().getConfig().getEntrypoint();
            program = entryPoint == null ? launch.arguments() : List.of(entryPoint);
        }
        return !program.isEmpty() && program.get(0).matches("(.*/)?(init|systemd)");
    }

    /** Withholds the capabilities with which a node could change its pod's wiring, or send frames past it. */
    void confineToLinks() {
        for (Capability capability : List.of(Capability.NET_ADMIN, Capability.NET_RAW)) {
            if (launch.capabilities().contains(capability.name())) {
                throw new EngineException("a node with the capability " + capability + " could bypass packet links."
                        + " Remove it from the descriptor's 'capabilities', or use -Dlinks=longhaul");
            }
        }
        withCreateContainerCmdModifier(create -> create.getHostConfig().withCapDrop(Capability.NET_RAW));
    }

    /** Has the container begin with a copy of another one's {@code /data}. */
    void inheritData(String container) {
        predecessor = Optional.of(container);
    }

    boolean sharesPids() {
        return sharesPids;
    }

    private void configure(CreateContainerCmd create) {
        create.getHostConfig().withLogConfig(LOG)
                .withCapAdd(launch.capabilities().stream().map(Capability::valueOf).toArray(Capability[]::new));
        if (!launch.program().isEmpty()) {
            create.withEntrypoint(launch.program());
        }
        if (!launch.user().isEmpty()) {
            create.withUser(launch.user());
        }
    }

    @Override
    protected void containerIsCreated(String id) {
        predecessor.ifPresentOrElse(old -> DataDirectory.copy(client, old, id),
                () -> DataDirectory.prepare(client, id));
    }
}
