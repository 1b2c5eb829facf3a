package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.cluster.InstallationFile;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.chaos.product.descriptor.SystemFiles;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The programs of {@code clients} speak to nodes that really run. */
@Tag("long")
@Timeout(120)
@Tag("parallel")
class ClientProgramIT {
    private static final long SECOND = 1_000_000_000;
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path folder;
    private final List<RunLine> lines = new CopyOnWriteArrayList<>();

    private InstalledSystem described(String by, List<InetSocketAddress> nodes) throws IOException {
        Path file = folder.resolve("trial.yaml");
        Files.writeString(file, """
                like: %s
                title: Nodes that run already
                version: "1"
                nodes: [%s]
                """.formatted(Path.of("clients", by).toAbsolutePath(),
                nodes.stream().map(node -> "{region: Dublin, address: \"127.0.0.1:" + node.getPort() + "\"}")
                        .collect(Collectors.joining(", "))));
        return InstallationFile.read(file, name -> Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"node-python.yaml, python3", "node-java.yaml, java"})
    void clientsReadWhatTheyHaveWritten(String descriptor, String needed) throws IOException {
        assumeThere(needed);
        try (Cluster nodes = Cluster.open(SharedBackend.ofProcesses(), World.load("single-zone"),
                new NodeOptions(new Timeouts(400 * MILLI, 800 * MILLI, 100 * MILLI), "all"), new Streams(1),
                line -> {})) {
            assertTrue(nodes.await(nodes.now() + 30 * SECOND, view -> view.recognisedLeader().isPresent()));
            int leader = nodes.view().recognisedLeader().getAsInt();
            InstalledSystem system = described(descriptor,
                    ((RealCluster) nodes).nodes().stream().map(node -> node.rest()).toList());
            try (Backend backend = BackendFactory.at(system.installation(),
                    new Operator(Optional.empty(), new PrintStream(OutputStream.nullOutputStream())))) {
                backend.keepIn(folder);
                Cluster cluster = backend.cluster(system.installation().world(), system,
                        new NodeOptions(system.described().usual().orElseThrow(), "all"), new Streams(1), lines::add);
                Load load = cluster.start(Workload.mixed(50, "k"));
                assertTrue(cluster.await(cluster.now() + 30 * SECOND, view -> done().size() > 100));
                assertEquals(leader, cluster.view().recognisedLeader().orElseThrow());
                LoadReport report = load.stop();

                assertEquals(report.started(), report.acknowledged(), report::toString);
                assertReadsAreOfWrites();
                String added = backend.facts().get("added_by_client_programs");
                assertTrue(added.matches("trial in Dublin: \\d+\\.\\d\\d ms per request \\(median; .*"), added);
                assertFalse(backend.facts().containsKey("client_programs_started_again"), backend.facts()::toString);
            }
        }
    }

    /** Longhaul's own node as a stranger describes it, with clients in Python. */
    private DescribedSystem stranger() throws IOException {
        String text = Files.readString(Path.of("src", "test", "resources", "systems", "longhaul-stranger.yaml"))
                .replace("[IMAGE]", "[none]").replaceAll(" +- .*(jvm.options|SharedArchiveFile).*\n", "")
                .replace("/longhaul/longhaul-node.jar", System.getProperty("java.class.path"))
                .replace("GET /status}", "PROGRAM status}").replaceAll("(?s)\nclients:.*", """

                        clients:
                          program: {command: [python3, "%s"]}
                          operations: {status: {ask: PROGRAM status}, put: {ask: PROGRAM put}, get: {ask: PROGRAM get}}
                        """.formatted(Path.of("clients", "node_client.py").toAbsolutePath()));
        Path file = Files.writeString(folder.resolve("stranger.yaml"), text);
        // without an image nodes are processes
        return new DescribedSystem(SystemFiles.load(file.toString()), List.of(""));
    }

    @Test
    void clientsOfEachRegionAskOverItsLinks() throws IOException {
        assumeThere("python3");
        World world = World.load("us-eu-ap");
        DescribedSystem system = stranger();
        try (Cluster cluster = SharedBackend.ofProcesses().cluster(world, system,
                new NodeOptions(system.usual().orElseThrow(), "all"), new Streams(1), lines::add)) {
            Load load = cluster.start(Workload.mixed(20, "k"));
            assertTrue(cluster.await(cluster.now() + 60 * SECOND, view -> done().size() > 200));
            load.stop();
        }
        Set<String> regions = new HashSet<>();
        for (Operation operation : done()) {
            if (operation.outcome() == Operation.Outcome.OK) {
                long distance = world
                        .roundTrip(LinkId.client(world.clients().indexOf(operation.client()), operation.node()));
                assertTrue(operation.end() - operation.sent() >= distance * 9 / 10,
                        () -> distance + " ns: " + operation);
                regions.add(operation.client());
            }
        }
        assertEquals(Set.copyOf(world.clients()), regions);
    }

    private static void assumeThere(String program) {
        assumeTrue(
                List.of(System.getenv("PATH").split(":")).stream().anyMatch(at -> Files.exists(Path.of(at, program))),
                program + " is not installed");
    }

    private List<Operation> done() {
        return lines.stream().filter(Operation.class::isInstance).map(Operation.class::cast).toList();
    }

    /** Each version is one write's. */
    private void assertReadsAreOfWrites() {
        Map<Long, String> written = done().stream().filter(Operation::writes)
                .collect(Collectors.toMap(Operation::version, Operation::value));
        List<Operation> reads = done().stream().filter(read -> !read.writes() && read.version() > 0).toList();
        assertTrue(reads.size() > 10, "only " + reads.size() + " reads found something");
        reads.forEach(read -> assertEquals(written.get(read.version()), read.value(), read::toString));
    }
}
