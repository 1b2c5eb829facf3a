package dev.longhaul.chaos.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Info;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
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
    private static final String OVERRIDE = "TESTCONTAINERS_HOST_OVERRIDE";
    private static final Pattern IP_ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|.*:.*");
    /** The names by which a container reaches the machine that it runs on. */
    private static final Pattern OWN_HOST = Pattern.compile("host\\.\\w+\\.internal|gateway\\.docker\\.internal");

    /**
     * Decides for ports that the harness dials on a given host. The binding is never the wildcard address.
     *
     * @param chosen whether the user gave this host for the ports, and not just for the engine's API
     * @param address what the host resolves to
     * @param bridge the engine's own address in its default network
     * @throws EngineException if the ports would have to open beyond this machine, on an address that nobody named
     */
    static PublishedPorts on(String host, boolean chosen, Optional<InetAddress> address,
            Optional<InetAddress> bridge) {
        if (address.isPresent()) {
            InetAddress ip = address.get();
            // IPv4 loopback reaches the same machine, and not every engine can publish on ::1.
            if (ip.isAnyLocalAddress() || ip.isLoopbackAddress() && ip instanceof Inet6Address) {
                return LOCAL;
            }
            boolean local = ip.isLoopbackAddress() || address.equals(bridge);
            boolean named = chosen && IP_ADDRESS.matcher(host).matches();
            if (local || named) {
                return new PublishedPorts(host, ip.getHostAddress());
            }
        }
        if (OWN_HOST.matcher(host).matches()) {
            return new PublishedPorts(host, LOOPBACK);
        }
        throw new EngineException("the container engine would have to open ports on " + host + ", beyond this machine."
                + " They have no authentication. To allow that, set " + OVERRIDE + " to the IP address that the engine"
                + " should bind, on a private network");
    }

    /**
     * Finds the address. Call this before Testcontainers creates its client: inside a container, Testcontainers assumes
     * that the engine is outside, and may spend minutes pulling an image to ask for the default route.
     */
    static PublishedPorts find() {
        DockerClientFactory factory = DockerClientFactory.instance();
        boolean inContainer = Files.exists(Path.of("/.dockerenv")) || Files.exists(Path.of("/run/.containerenv"));
        boolean chosen = !System.getenv().getOrDefault(OVERRIDE, "").isBlank();
        boolean throughSocket = factory.getTransportConfig().getDockerHost().getScheme().equals("unix");
        return EngineException.translating("finding the address of published ports", () -> {
            var strategy = (DockerClientProviderStrategy) field(DockerClientFactory.class, "strategy").get(factory);
            DockerClient client = strategy.getDockerClient();
            if (!inContainer || chosen || !throughSocket) {
                String host = factory.dockerHostIpAddress();
                return host.equals(LOCAL.host()) ? LOCAL : on(host, chosen, resolve(host), bridgeAddress(client));
            }
            PublishedPorts found = probe(client.infoCmd().exec(), Host.readProc("sys/kernel/hostname").orElse(""),
                    bridgeAddress(client));
            // Testcontainers takes this address from the environment only, which a running JVM cannot change.
            field(DockerClientProviderStrategy.class, "dockerHostIpAddress").set(strategy, found.host());
            return found;
        });
    }

    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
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
