package dev.longhaul.chaos.container;

import com.github.dockerjava.api.model.Capability;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Defines the idle containers of pods whose traffic goes through the packet router. Each wires itself as it starts. */
final class PacketPods {
    static final String SCRIPT = "packet-pod.sh";

    private PacketPods() {
    }

    /** The holder of a node's pod. It runs the {@link PodHelper} once it is wired. */
    static UnreapedContainer forNode(Owner owner, String image, PodNetwork network) {
        return wired(owner, image, Map.of("SUBNET", network.subnet(), "ENGINE", network.engine(), "ROUTER",
                network.gateway(), "OWN", network.pod()));
    }

    /** A holder that {@link #SCRIPT} wires according to these variables. */
    static UnreapedContainer wired(Owner owner, String image, Map<String, String> variables) {
        return new UnreapedContainer(owner, image).withEnv(variables)
                .withCreateContainerCmdModifier(create -> {
                    PodHelper.runIn(create, BuiltImage.script(SCRIPT));
                    create.getHostConfig().withCapAdd(Capability.NET_ADMIN);
                });
    }

    /**
     * Starts the pod of a client region, and waits until it is wired.
     *
     * @param nodes maps each port that the pod publishes to the address of the node that has this port
     */
    static UnreapedContainer startForClients(Owner owner, String image, PodNetwork network,
            Map<Integer, String> nodes) {
        String targets = nodes.entrySet().stream()
                .map(node -> node.getKey() + "=" + node.getValue() + ":" + node.getKey())
                .collect(Collectors.joining(" "));
        UnreapedContainer pod = forNode(owner, image, network).withEnv("FORWARD", targets)
                .withCreateContainerCmdModifier(
                        create -> create.getHostConfig().withSysctls(Map.of("net.ipv4.ip_forward", "1")));
        pod.startIn(network, network.pod(), List.of(), List.copyOf(nodes.keySet()));
        PodHelper.attach(owner.client(), pod.getContainerId());
        return pod;
    }
}
