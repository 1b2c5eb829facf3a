package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network.Ipam;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A container network, as one of its pods sees it. Its addresses are static, from the range that RFC 2544 reserves for
 * benchmarks, which hardly any real network uses.
 *
 * @param first the offset of the network's first address in that range
 * @param size the number of addresses, a power of two
 * @param index the number of the pod in the network
 */
record PodNetwork(String id, int first, int size, int index) {
    /** The addresses in 198.18.0.0/15. */
    private static final int RANGE = 1 << 17;
    /** The network's own address, the engine's and the gateway's come before the pods. */
    private static final int FIRST_POD = 3;
    private static final int MIN_SIZE = 16;
    private static final int TRIES = 64;

    /**
     * Creates a network with room for this many pods.
     *
     * @param name unique within the engine
     * @throws EngineException if the engine refuses, or has no room for it
     */
    static PodNetwork create(DockerClient client, String name, Map<String, String> labels, int pods) {
        int size = Math.max(MIN_SIZE, 2 * Integer.highestOneBit(FIRST_POD + pods));
        String refusal = "";
        for (int tries = 0; tries < TRIES; tries++) {
            PodNetwork drawn = new PodNetwork("", ThreadLocalRandom.current().nextInt(RANGE / size) * size, size, 0);
            try {
                String id = client.createNetworkCmd().withName(name).withLabels(labels).withCheckDuplicate(true)
                        .withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(drawn.subnet())))
                        .exec().getId();
                return new PodNetwork(id, drawn.first(), size, 0);
            } catch (DockerException refused) {
                refusal = String.valueOf(refused.getMessage()).strip();
                if (!isTaken(refusal)) {
                    throw new EngineException("cannot create the container network " + name + ": " + refusal, refused);
                }
            }
        }
        throw new EngineException("cannot find a free subnet for a container network: " + refusal
                + ". Remove unused networks with 'docker network prune'.");
    }

    /** The same network for another of its pods. */
    PodNetwork forPod(int other) {
        return new PodNetwork(id, first, size, other);
    }

    /** The network's addresses in CIDR notation. */
    String subnet() {
        return address(0) + "/" + (Integer.SIZE - Integer.numberOfTrailingZeros(size));
    }

    /** The address of the engine's bridge. */
    String engine() {
        return address(1);
    }

    /** The address of the proxy or packet router. */
    String gateway() {
        return address(2);
    }

    String pod() {
        return address(FIRST_POD + index);
    }

    /** Whether this machine is in it, as the engine's bridge: it can then dial the containers there. */
    boolean isHere() {
        return isLocal(engine());
    }

    /** Whether this machine has the address. */
    static boolean isLocal(String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** Whether somebody has drawn the same addresses, which another draw mends: in the words of Docker and of Podman. */
    static boolean isTaken(String refusal) {
        return refusal.contains("overlap") || refusal.contains("already used");
    }

    private String address(int host) {
        int last = first + host;
        return "198." + (18 + (last >> 16)) + "." + (last >> 8 & 255) + "." + (last & 255);
    }
}
