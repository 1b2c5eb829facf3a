package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.DockerClientDelegate;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports.Binding;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.images.PullPolicy;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * A container that only Longhaul removes. Testcontainers' shutdown hook removes every container with its session label;
 * it would race with {@link Sweep}, and it dies with a stack trace when a removal is already in progress.
 */
class UnreapedContainer extends GenericContainer<UnreapedContainer> {
    private final Owner owner;
    private final List<Membership> networks = new ArrayList<>();

    private record Membership(String network, String address, List<String> aliases) {}

    UnreapedContainer(Owner owner, String image) {
        super(present(image));
        this.owner = owner;
        withLabels(owner.labels()).withEnv(Engine.RUN, owner.run()).waitingFor(new AbstractWaitStrategy() {
            @Override
            protected void waitUntilReady() {
                // Callers check readiness themselves: Testcontainers' checks need a shell in the image.
            }
        });
        withCreateContainerCmdModifier(create -> owner.openFiles(image).ifPresent(limit -> limit.applyTo(create)));
        DockerClient client = dockerClient;
        dockerClient = new DockerClientDelegate() {
            @Override
            protected DockerClient getDockerClient() {
                return client;
            }

            @Override
            public CreateContainerCmd createContainerCmd(String name) {
                return withoutSessionLabel(client.createContainerCmd(name));
            }
        };
    }

    /** The image under exactly this name. Testcontainers' hub prefix must not apply to locally built images. */
    static RemoteDockerImage present(String image) {
        return new RemoteDockerImage(DockerImageName.parse(image))
                .withImageNameSubstitutor(ImageNameSubstitutor.noop())
                .withImagePullPolicy(name -> ImageSource.mayPull(image) && PullPolicy.defaultPolicy().shouldPull(name));
    }

    /** Starts the container at a static address in a network, and publishes the given ports. */
    void startIn(PodNetwork network, String address, List<String> aliases, List<Integer> ports) {
        join(network.id(), address, aliases);
        startPublishing(ports);
    }

    /** Gives the container a static address in one more network. Call this before the container starts. */
    void join(String network, String address, List<String> aliases) {
        networks.add(new Membership(network, address, aliases));
    }

    /** Starts the container in the networks that it has joined, and publishes the given ports. */
    void startPublishing(List<Integer> ports) {
        Membership first = networks.get(0);
        withExposedPorts(ports.toArray(Integer[]::new)).withCreateContainerCmdModifier(create -> {
            Binding binding = Binding.bindIp(owner.engine().publishedOn());
            create.getHostConfig().withNetworkMode(first.network()).withPortBindings(
                    ports.stream().map(port -> new PortBinding(binding, ExposedPort.tcp(port))).toList());
            create.withAliases(first.aliases()).withIpv4Address(first.address());
        }).start();
    }

    /** The engine accepts only one network when it creates a container. */
    @Override
    protected void containerIsCreated(String id) {
        networks.stream().skip(1).forEach(further -> dockerClient.connectToNetworkCmd().withContainerId(id)
                .withNetworkId(further.network()).withContainerNetwork(new ContainerNetwork()
                        .withAliases(further.aliases())
                        .withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(further.address())))
                .exec());
    }

    /** Where the harness reaches a published port. */
    InetSocketAddress published(int port) {
        Binding[] bindings = EngineException.translating("reading the published ports of " + owner.cluster(),
                () -> getContainerInfo().getNetworkSettings().getPorts()).getBindings().get(ExposedPort.tcp(port));
        if (bindings == null || bindings.length == 0) {
            throw new EngineException("port " + port + " of " + owner.cluster() + " is not published");
        }
        return new InetSocketAddress(owner.engine().host(), Integer.parseInt(bindings[0].getHostPortSpec()));
    }

    /** Testcontainers adds the label after all modifiers of the command, so only {@code exec} can remove it. */
    private static CreateContainerCmd withoutSessionLabel(CreateContainerCmd create) {
        return (CreateContainerCmd) Proxy.newProxyInstance(CreateContainerCmd.class.getClassLoader(),
                new Class<?>[]{CreateContainerCmd.class}, (self, method, arguments) -> {
                    if (method.getName().equals("exec")) {
                        create.getLabels().remove(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL);
                    }
                    try {
                        return method.invoke(create, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }
}
