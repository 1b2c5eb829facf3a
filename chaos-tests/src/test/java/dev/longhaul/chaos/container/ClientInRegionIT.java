package dev.longhaul.chaos.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.LogConfig;
import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.SharedBackend;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A Java client program runs in a container inside each region, and dials the built-in nodes' own addresses. */
@Tag("extended")
@Timeout(240)
class ClientInRegionIT {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path folder;
    private final List<RunLine> lines = new CopyOnWriteArrayList<>();

    private DescribedSystem system() throws IOException {
        Files.copy(Path.of("clients", "NodeClient.java"), folder.resolve("NodeClient.java"));
        String text = Files.readString(Path.of("src", "test", "resources", "systems", "longhaul-stranger.yaml"))
                .replace("[IMAGE]", "[\"" + Containers.setup().images().node().name() + "\"]")
                .replace("GET /status}", "PROGRAM status}").replaceAll("(?s)\nclients:.*", """

                        links: packets
                        clients:
                          program: {command: [java, -XX:TieredStopAtLevel=1, NodeClient.java], images: [longhaul/node]}
                          operations: {status: {ask: PROGRAM status}, put: {ask: PROGRAM put}, get: {ask: PROGRAM get}}
                        """);
        return Containers.system(Files.writeString(folder.resolve("inside.yaml"), text).toString());
    }

    @Test
    void requestsCrossTheLinksAndTheContainersEndWithTheCluster() throws IOException {
        World world = World.load("us-eu-ap");
        DescribedSystem system = system();
        Backend backend = SharedBackend.ofContainers(LinkServer.PACKETS);
        String pod;
        try (Cluster cluster = backend.cluster(world, system, new NodeOptions(system.usual().orElseThrow(), "all"),
                new Streams(1), lines::add)) {
            Load load = cluster.start(Workload.mixed(2, "k"));
            long begun = cluster.now();
            assertTrue(cluster.await(begun + 60 * SECOND, view -> load.everyClientAcknowledgedSince(begun)),
                    () -> "the last lines: " + lines.stream().skip(Math.max(0, lines.size() - 20)).toList());
            load.stop();

            pod = Containers.pods(cluster).clientPod(0);
            InspectContainerResponse program = engine().inspectContainerCmd(inside(pod).get(0).getId()).exec();
            assertEquals(List.of(Capability.ALL), List.of(program.getHostConfig().getCapDrop()));
            assertEquals(LogConfig.LoggingType.NONE, program.getHostConfig().getLogConfig().getType());
        }

        assertEquals(List.of(), inside(pod));
        for (RunLine line : lines) {
            if (line instanceof Operation done && done.outcome() == Operation.Outcome.OK) {
                long rtt = world.roundTrip(LinkId.client(world.clients().indexOf(done.client()), done.node()));
                assertTrue(done.end() - done.sent() >= rtt * 9 / 10, () -> "RTT " + rtt + " ns: " + done);
            }
        }
        assertTrue(backend.facts().get("added_by_client_programs").contains("inside in " + world.clients().get(0)));
        assertFalse(backend.facts().containsKey("client_programs_started_again"), backend.facts()::toString);
    }

    private static DockerClient engine() {
        return Containers.setup().engine().client();
    }

    private static List<Container> inside(String pod) {
        return engine().listContainersCmd().withShowAll(true).exec().stream()
                .filter(container -> ("container:" + pod).equals(container.getHostConfig().getNetworkMode())).toList();
    }
}
