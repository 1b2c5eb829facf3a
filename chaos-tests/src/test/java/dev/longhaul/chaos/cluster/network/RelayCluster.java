package dev.longhaul.chaos.cluster.network;

import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.ForeignSystem;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.runtime.ClusterSpec;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeRuntime;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Two {@link Relay} nodes on a real runtime, so that a test holds both ends of a connection across a network. */
final class RelayCluster implements AutoCloseable {
    static final int PATIENCE_MILLIS = 20_000;
    private static final String DATA = "data";
    private static final String CONTROL = "control";
    private static final String FOLDER = "$0/" + Relay.class.getPackageName().replace('.', '/');
    private static final String START = "mkdir -p \"" + FOLDER + "\" && printf %s \"$RELAY\" | base64 -d"
            + " > \"" + FOLDER + "/$MAIN.class\" && exec \"$JAVA\" -XX:TieredStopAtLevel=1 -cp \"$0\" "
            + Relay.class.getPackageName() + ".$MAIN \"$@\"";

    private final NodeRuntime runtime;
    private final String image;
    private final Map<LinkId, String> addresses = new HashMap<>();

    /** The end that dialed, and the end that accepted. */
    record Connection(Socket sender, Socket receiver) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            sender.close();
            receiver.close();
        }
    }

    private record Relays() implements ForeignSystem {
        @Override
        public String name() {
            return "relay";
        }

        @Override
        public List<Port> ports() {
            return List.of(new Port(DATA, true, true), new Port(CONTROL, false, true));
        }

        @Override
        public Set<FaultKind> supports() {
            return Set.of();
        }

        @Override
        public Deployment deploy(Ground ground, NodeOptions options, Streams random) {
            throw new UnsupportedOperationException("RelayCluster starts the nodes itself");
        }
    }

    RelayCluster(RealBackend backend) {
        Layout layout = new Layout(World.load("single-zone"), new Relays());
        runtime = backend.provider()
                .create(new ClusterSpec(backend.nextCluster(), layout, new Relays(), Settings.defaults(), false));
        image = backend.provider().builtInNode().image();
    }

    /** Connects these links, and starts nodes 0 and 1. */
    Network start(List<LinkId> links) throws IOException {
        return start(links, Relay.class);
    }

    /** The same with another program of this package, which takes the arguments of a {@link Relay}. */
    Network start(List<LinkId> links, Class<?> program) throws IOException {
        runtime.prepare();
        links.forEach(link -> addresses.put(link, runtime.network().connect(link, DATA)));
        String java = image.isEmpty() ? Path.of(System.getProperty("java.home"), "bin", "java").toString() : "java";
        try (InputStream relay = program.getResourceAsStream(program.getSimpleName() + ".class")) {
            Map<String, String> environment = Map.of("JAVA", java, "MAIN", program.getSimpleName(), "RELAY",
                    Base64.getEncoder().encodeToString(relay.readAllBytes()));
            for (int node = 0; node < 2; node++) {
                runtime.start(node, new Launch(image, List.of("sh", "-c", START), List.of(runtime.dataDirectory(node),
                        runtime.address(node, DATA).bind(), runtime.address(node, CONTROL).bind()), environment,
                        Map.of()));
            }
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> runtime.logs(0).contains("ready") && runtime.logs(1).contains("ready"));
        return runtime.network();
    }

    NodeRuntime runtime() {
        return runtime;
    }

    /** Where the link's sender dials. */
    String address(LinkId link) {
        return addresses.get(link);
    }

    /** Connects to a node's control port, past all links. */
    Socket control(int node) throws IOException {
        return dial(runtime.address(node, CONTROL).direct().orElseThrow());
    }

    /** Opens a connection over a link. The test itself is every client. */
    Connection connect(LinkId link) throws IOException {
        Socket sender = link.betweenNodes()
                ? borrow(link.from().index(), addresses.get(link))
                : dial(Relay.address(addresses.get(link)));
        return new Connection(sender, borrow(link.to().index(), ""));
    }

    private Socket borrow(int node, String target) throws IOException {
        Socket socket = control(node);
        new DataOutputStream(socket.getOutputStream()).writeUTF(target);
        if (socket.getInputStream().read() < 0) {
            socket.close();
            throw new ConnectException("node " + node + " cannot connect to " + target);
        }
        return socket;
    }

    private static Socket dial(InetSocketAddress address) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return socket;
    }

    @Override
    public void close() {
        runtime.close();
    }
}
