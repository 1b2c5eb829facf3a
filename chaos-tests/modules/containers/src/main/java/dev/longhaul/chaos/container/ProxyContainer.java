package dev.longhaul.chaos.container;

import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ContainerNetwork.Ipam;
import java.util.List;
import java.util.stream.IntStream;

/** The proxy container of a {@link PodSet}. In each node's network it answers to the names of all other nodes. */
final class ProxyContainer extends UnreapedContainer {
    private final PodShape shape;
    private final List<PodNetwork> networks;

    /** @param networks the network of each node */
    ProxyContainer(Owner owner, PodShape shape, List<PodNetwork> networks) {
        super(owner, shape.gateway());
        this.shape = shape;
        this.networks = networks;
        withCommand("-host=0.0.0.0");
        // Toxiproxy logs hundreds of lines a second while a node is down, and nobody reads them.
        withEnv("LOG_LEVEL", "fatal");
        // With its small heap, the proxy would otherwise collect garbage every few connections.
        withEnv("GOGC", "400");
        // If the harness can see this process, it can also see a supervised node, which has the same user.
        owner.engine().harnessUser().ifPresent(user -> withCreateContainerCmdModifier(create -> create.withUser(user)));
    }

    /** Starts the container, and publishes its control port and the ports of the client links. */
    void open() {
        IntStream clients = IntStream.range(0, shape.clientLinks()).map(PodSet::clientPort);
        startIn(networks.get(0), networks.get(0).gateway(), aliases(0),
                IntStream.concat(IntStream.of(PodSet.CONTROL), clients).boxed().toList());
    }

    /** Joins the other networks before the start, because joining later would change the published ports. */
    @Override
    protected void containerIsCreated(String id) {
        for (int node = 1; node < shape.nodes(); node++) {
            PodNetwork network = networks.get(node);
            dockerClient.connectToNetworkCmd().withContainerId(id).withNetworkId(network.id())
                    .withContainerNetwork(new ContainerNetwork().withAliases(aliases(node))
                            .withIpamConfig(new Ipam().withIpv4Address(network.gateway())))
                    .exec();
        }
    }

    private List<String> aliases(int node) {
        return shape.direct()
                ? List.of()
                : IntStream.range(0, shape.nodes()).filter(other -> other != node).mapToObj(PodSet::peerName).toList();
    }
}
