package dev.longhaul.chaos.junit;

import static dev.longhaul.chaos.junit.LonghaulAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.junit.service.NodeObject;
import dev.longhaul.chaos.junit.service.NodePlace;
import dev.longhaul.chaos.junit.service.NodeProgram;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Services of a test's own at the nodes, in real time. */
@Tag("long")
@Timeout(240)
@NeedsLinux
class OwnServiceIT {
    private static final String EXAMPLES = "dev.longhaul.chaos.example.";
    private static final int PATIENCE_MILLIS = 500;

    @TempDir
    private Path runs;

    private static long children() {
        return ProcessHandle.current().descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/java")).count();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"StoreTest", "StoreInJvmTest"})
    void theExamplesFindTheLostWrite(String name) throws Exception {
        Class<?> example = Class.forName(EXAMPLES + name);
        Throwable seen = assertInstanceOf(AssertionError.class, new Kit(example, runs).failure().orElseThrow());
        assertTrue(seen.getMessage().startsWith("Lost write on key 'cart': put 'pen' was acknowledged")
                && seen.getMessage().contains("returned 'book'") && seen.getMessage().contains("found 1 violation "),
                seen::getMessage);
        Path directory = runs.resolve(EXAMPLES + name).resolve("noWriteIsLostWhenARegionIsCutOff");
        assertTrue(Files.readString(directory.resolve("report.html")).contains("pen"),
                "what clients did stands in the report");
        for (String file : List.of("report.html", "report.md")) {
            String report = Files.readString(directory.resolve(file));
            assertTrue(report.contains("Network partition: node 0 (us-east-1); healed after"), file);
            assertTrue(report.contains("1 acknowledged write to key cart (“pen”) was lost"), file);
            assertFalse(report.contains("election timeout") || report.contains("no leader")
                    || report.contains("trial"), file);
        }
        assertFalse(Files.exists(directory.resolve("decision.html")));
        assertEquals(0, children());
    }

    /** Says a number to whoever connects: its own in the test's JVM, and as a program how often it has been started. */
    static final class Greeter implements AutoCloseable {
        static final AtomicInteger OPEN = new AtomicInteger();
        private final ServerSocket server;

        Greeter(int port, int number) throws IOException {
            server = new ServerSocket(port);
            OPEN.incrementAndGet();
            Thread thread = new Thread(() -> greet(number));
            thread.setDaemon(true);
            thread.start();
        }

        private void greet(int number) {
            while (!server.isClosed()) {
                try (Socket guest = server.accept()) {
                    guest.getOutputStream().write(number);
                } catch (IOException gone) {
                    // the guest, or this
                }
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
            OPEN.decrementAndGet();
        }

        /** Is told a file, which gets a byte for each start. Ends when a guest says something. */
        public static void main(String[] arguments) throws IOException {
            Path starts = Path.of(arguments[1]);
            int before = Files.exists(starts) ? Files.readAllBytes(starts).length : 0;
            Files.write(starts, new byte[before + 1]);
            System.out.println("at your service");
            try (ServerSocket server = new ServerSocket(Integer.parseInt(arguments[0]))) {
                while (true) {
                    try (Socket guest = server.accept()) {
                        guest.getOutputStream().write(before + 1);
                        if (guest.getInputStream().read() >= 0) {
                            System.out.println("had enough");
                            System.exit(7);
                        }
                    } catch (IOException gone) {
                        // the next may stay
                    }
                }
            }
        }
    }

    /** What a node says, -1 if it says nothing in time. */
    private static int heard(String address) {
        String[] parts = address.split(":");
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.connect(new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), PATIENCE_MILLIS);
            return socket.getInputStream().read();
        } catch (IOException silent) {
            return -1;
        }
    }

    static final class Objects implements NodeObject {
        static volatile List<String> peersOfTheFirst = List.of();

        @Override
        public AutoCloseable start(NodePlace node) throws IOException {
            if (node.number() == 0) {
                peersOfTheFirst = node.peers();
            }
            return new Greeter(node.port(), node.number());
        }
    }

    @LonghaulCluster(topology = "three-az", service = Objects.class)
    static class InTheJvm {
        @Test
        void linksAreCutAndProcessesAreNot(TestCluster cluster, Faults faults, TestRun run) {
            String region = cluster.topology().clients().get(0);
            assertEquals(3, Greeter.OPEN.get());
            assertEquals(List.of(1, 2), Objects.peersOfTheFirst.stream().map(OwnServiceIT::heard).toList());
            assertEquals(2, heard(cluster.address(region, 2)));
            faults.partition(Target.node(2));
            assertEquals(List.of(1, -1), Objects.peersOfTheFirst.stream().map(OwnServiceIT::heard).toList());
            faults.heal();
            assertEquals(List.of(1, 2), Objects.peersOfTheFirst.stream().map(OwnServiceIT::heard).toList());
            IllegalStateException seen = assertThrows(IllegalStateException.class, () -> faults.kill(Target.node(0)));
            assertTrue(seen.getMessage().contains("does not support the fault 'kill'"), seen.getMessage());
            assertThrows(IllegalStateException.class, cluster::awaitLeader);
            assertThrows(AssertionError.class, () -> assertThat(run).elections().leaderlessShare(),
                    "nobody knows who leads");
        }
    }

    @Tag("long")
    @Test
    void anObjectHasTheFaultsOfLinksAndIsClosed() {
        assertEquals(Optional.empty(), new Kit(InTheJvm.class, runs).failure());
        assertEquals(0, Greeter.OPEN.get());
    }

    static final class Nothing implements NodeObject {
        @Override
        public AutoCloseable start(NodePlace node) {
            return null;
        }
    }

    @LonghaulCluster(topology = "three-az", service = Nothing.class)
    static class NotThere {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void anObjectThatDoesNotStartIsTold() {
        Throwable seen = new Kit(NotThere.class, runs).failure().orElseThrow();
        assertTrue(
                seen.getMessage().contains("did not start") && seen.getMessage().contains("Return an AutoCloseable"),
                seen.getMessage());
    }

    static final class Programs implements NodeProgram {
        @Override
        public List<String> command(NodePlace node) {
            return NodeProgram.java(Greeter.class, node.port(), node.data().resolve("starts"));
        }
    }

    @LonghaulCluster(topology = "three-az", service = Programs.class)
    static class Processes {
        @Test
        void areKilledAndPausedAndKeepTheirData(TestCluster cluster, Faults faults) {
            String first = cluster.address(cluster.topology().clients().get(0), 0);
            assertEquals(1, heard(first));
            faults.kill(Target.node(0));
            assertEquals(-1, heard(first));
            faults.heal();
            assertEquals(2, heard(first), "its data outlived the kill");
            faults.pause(Target.node(0));
            assertEquals(-1, heard(first));
            faults.heal();
            assertEquals(2, heard(first), "nobody but the test has said anything to it");
            faults.apply(new Fault.RegionLoss(Target.node(0)));
            assertEquals(-1, heard(first));
            faults.heal();
            assertEquals(3, heard(first));
        }
    }

    @Test
    void aProgramHasTheFaultsOfProcesses() throws IOException {
        assertEquals(Optional.empty(), new Kit(Processes.class, runs).failure());
        Run run = RunReader.read(runs.resolve(Processes.class.getName()).resolve("areKilledAndPausedAndKeepTheirData"));
        assertEquals(List.of("kill", "pause", "region_loss"),
                run.faults().stream().map(fault -> fault.kind()).toList());
        assertEquals(0, children());
    }

    @LonghaulCluster(topology = "three-az", service = Programs.class)
    static class Crash {
        @Test
        void ofANode(TestCluster cluster) throws IOException {
            String[] parts = cluster.address(cluster.topology().clients().get(0), 1).split(":");
            try (Socket socket = new Socket(parts[0], Integer.parseInt(parts[1]))) {
                socket.getOutputStream().write(1);
                assertTrue(cluster.await(Duration.ofSeconds(20), view -> !view.node(1).up()));
            }
            fail("as planned");
        }
    }

    @Tag("long")
    @Test
    void aProgramThatEndsByItselfStandsInTheReport() throws IOException {
        assertEquals("as planned", new Kit(Crash.class, runs).failure().orElseThrow().getMessage());
        String report = Files.readString(runs.resolve(Crash.class.getName()).resolve("ofANode/report.html"));
        assertTrue(report.contains("node 1 exited unexpectedly with status 7. Last output: at your service | had"
                + " enough"));
        assertTrue(report.contains("last output of node 2: at your service"));
    }

    static final class Ends implements NodeProgram {
        @Override
        public List<String> command(NodePlace node) {
            return List.of("sh", "-c", "echo no room at the inn; exit 3");
        }
    }

    @LonghaulCluster(topology = "three-az", service = Ends.class)
    static class NeverUp {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aProgramThatEndsAtOnceIsToldWithWhatItPrinted() {
        Throwable seen = new Kit(NeverUp.class, runs).failure().orElseThrow();
        assertTrue(seen.getMessage().contains("status 3. Last output: no room at the inn"), seen.getMessage());
    }
}
