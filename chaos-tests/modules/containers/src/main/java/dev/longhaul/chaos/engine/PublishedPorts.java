package dev.longhaul.chaos.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;

/**
 * Where the engine publishes the ports of containers.
 *
 * @param host the address that the harness dials
 * @param binding the address that the engine binds
 */
record PublishedPorts(String host, String binding) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final PublishedPorts LOCAL = new PublishedPorts("localhost", LOOPBACK);

    /** Ports on a given host. Loopback is out of reach on another machine, so they are published on all addresses. */
    static PublishedPorts on(String host) {
        return new PublishedPorts(host, host.equals("localhost") || host.startsWith("127.") ? LOOPBACK : "0.0.0.0");
    }

    /**
     * Finds the address. Call this before Testcontainers creates its client: inside a container, Testcontainers assumes
     * that the engine is outside, and may spend minutes pulling an image to ask for the default route.
     */
    static PublishedPorts find() {
        DockerClientFactory factory = DockerClientFactory.instance();
        boolean inContainer = Files.exists(Path.of("/.dockerenv")) || Files.exists(Path.of("/run/.containerenv"));
        String override = System.getenv().getOrDefault("TESTCONTAINERS_HOST_OVERRIDE", "");
        if (!inContainer || !override.isBlank()
                || !factory.getTransportConfig().getDockerHost().getScheme().equals("unix")) {
            return on(factory.dockerHostIpAddress());
        }
        return EngineException.translating("finding the address of published ports", () -> {
            // Testcontainers takes this address from the environment only, which a running JVM cannot change.
            var strategy = (DockerClientProviderStrategy) field(DockerClientFactory.class, "strategy").get(factory);
            DockerClient client = strategy.getDockerClient();
            PublishedPorts found = probe(client.infoCmd().exec(), Host.readProc("sys/kernel/hostname").orElse(""),
                    bridgeAddress(client));
            field(DockerClientProviderStrategy.class, "dockerHostIpAddress").set(strategy, found.host());
            return found;
        });
    }

    /**
     * Decides for a harness that runs in a container and reaches the engine through a socket.
     *
     * @param bridge the engine's own address in its default network
     */
    static PublishedPorts probe(Info engine, String hostname, Optional<InetAddress> bridge) throws IOException {
        boolean sameNetwork = hostname.strip().equals(engine.getName())
                || bridge.isPresent() && NetworkInterface.getByInetAddress(bridge.get()) != null;
        if (sameNetwork) {
            return LOCAL;
        }
        if ("Docker Desktop".equals(engine.getOperatingSystem())) {
            return new PublishedPorts("host.docker.internal", LOOPBACK);
        }
        return bridge.map(InetAddress::getHostAddress).map(address -> new PublishedPorts(address, address))
                .orElse(LOCAL);
    }

    private static Optional<InetAddress> bridgeAddress(DockerClient client) throws IOException {
        var configs = client.listNetworksCmd().exec().stream()
                .filter(network -> List.of("bridge", "podman").contains(network.getName()))
                .flatMap(network -> Optional.ofNullable(network.getIpam().getConfig()).orElse(List.of()).stream());
        var config = configs.filter(it -> it.getSubnet().contains(".")).findFirst().orElse(null);
        if (config == null) {
            return Optional.empty();
        }
        if (config.getGateway() != null) {
            return Optional.of(InetAddress.getByName(config.getGateway()));
        }
        // After its first start, Docker reports only the subnet. The bridge has the subnet's first address.
        byte[] address = InetAddress.getByName(config.getSubnet().replaceFirst("/.*", "")).getAddress();
        address[address.length - 1]++;
        return Optional.of(InetAddress.getByAddress(address));
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
