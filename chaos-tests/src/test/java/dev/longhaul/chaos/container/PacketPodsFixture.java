package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.cluster.network.PacketNetwork;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.runtime.ContainerProvider;
import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two nodes and a client region on packet links. The nodes run {@code probe.pl}, and node 1 listens. */
abstract class PacketPodsFixture {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final Duration STALL_THRESHOLD = Duration.ofMillis(50);
    static final LinkId THERE = LinkId.nodes(0, 1);

    final List<Stall> stalls = new CopyOnWriteArrayList<>();
    DockerClient engine;
    PodSet pods;
    PacketNetwork network;
    String router;
    String image;

    record Stall(long start, long end) {}

    @BeforeEach
    void open() {
        RealBackend backend = (RealBackend) SharedBackend.ofContainers(LinkServer.PACKETS);
        ContainerSetup setup = ((ContainerProvider) backend.provider()).setup();
        engine = setup.engine().client();
        image = setup.builtInProxy().name();
        pods = new PodSet(setup.engine(), setup.images(), backend.label(), backend.nextCluster(),
                new PodShape(List.of(List.of(), List.of(0)), 0, image, false, OptionalInt.of(1)));
        pods.open();
        router = Containers.gateway(pods);
        network = new PacketNetwork(pods, "test", (node, port) -> PodSet.port(0, node), Settings.defaults()
                .withStallWatch(STALL_THRESHOLD.toNanos(), (at, length) -> stalls.add(new Stall(at, at + length))),
                this);
        network.connect(THERE, "data");
        pods.pod(1).start(launch(probe("listen")));
        awaitHeard("ready");
    }

    @AfterEach
    void close() {
        if (pods != null) {
            pods.close();
        }
    }

    static List<String> probe(String... arguments) {
        return Stream.concat(Stream.of("perl", "-e", BuiltImage.script("probe.pl")), Stream.of(arguments)).toList();
    }

    Launch launch(List<String> command) {
        return new Launch(image, command.subList(0, 1), command.subList(1, command.size()), Map.of(), Map.of());
    }

    /** Starts or restarts node 0, which at once tries every way to node 1. Returns what it says of its attempts. */
    List<String> tryEveryWay() throws InterruptedException {
        String own = pods.gatewayAddress(0);
        int dot = own.lastIndexOf('.') + 1;
        String broadcast = own.substring(0, dot) + (Integer.parseInt(own.substring(dot)) | 15);
        List<String> lines = new ArrayList<>();
        pods.pod(0).start(launch(probe("try", pods.nodeAddress(1), broadcast))).lines(lines::add);
        return lines;
    }

    /** Runs a command that must succeed in a container, and returns its output. */
    String exec(String container, List<String> command) {
        Ran ran = ContainerCommand.run(engine, container, command, PATIENCE);
        assertThat(ran.status()).as(ran.printed()).hasValue(0);
        return ran.printed();
    }

    String holder(int node) {
        return pods.pod(node).holder().getContainerId();
    }

    /** Waits until node 1 has printed this line, and returns all its lines. */
    List<String> awaitHeard(String line) {
        return await().atMost(PATIENCE).until(
                () -> List.of(pods.pod(1).latest().orElseThrow().printed().split(" \\| ")),
                lines -> lines.contains(line));
    }
}
