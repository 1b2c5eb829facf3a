package dev.longhaul.chaos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.longhaul.chaos.junit.service.NodePlace;
import dev.longhaul.chaos.junit.service.NodeProgram;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** What is wrong is told with its place and what would be right, and no cluster is opened. */
class ErrorsTest {
    @TempDir
    private Path runs;

    private void refused(Class<?> tests, String... parts) {
        told(new Kit(tests, runs), ExtensionConfigurationException.class, parts);
    }

    private void told(Kit kit, Class<? extends Exception> type, String... parts) {
        Throwable seen = assertInstanceOf(type, kit.failure().orElseThrow());
        for (String part : parts) {
            assertTrue(seen.getMessage().contains(part), () -> "'" + part + "' is not in: " + seen.getMessage());
        }
        assertEquals(0, runs.toFile().list().length, "a run directory is left");
    }

    @LonghaulCluster(topology = "us-eu-pa", cluster = "simulated")
    static class World {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void anUnknownWorldWithTheNearest() {
        refused(World.class, "@LonghaulCluster(topology = \"us-eu-pa\") on " + World.class.getName(),
                "did you mean 'us-eu-ap'?");
    }

    @LonghaulCluster(topology = "us-eu-ap,three-az", cluster = "simulated")
    static class Worlds {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void twoWorlds() {
        refused(Worlds.class, "topology = \"us-eu-ap,three-az\"", "exactly one topology");
    }

    @LonghaulCluster(topology = "no/such.yaml", cluster = "simulated")
    static class File {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aFileThatIsNotThere() {
        refused(File.class, "topology = \"no/such.yaml\"", "no/such.yaml");
    }

    @LonghaulCluster(topology = "src/test/resources/released/commands/loss-column.yaml", cluster = "simulated")
    static class Ambiguous {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void anAmbiguousTopology() {
        refused(Ambiguous.class, "loss-column.csv:2: the column 'loss' is ambiguous");
    }

    static class Timeouts {
        @Test
        @LonghaulCluster(timeouts = "1200-800", cluster = "simulated")
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void timeoutsThatCannotBeAndTheMethodThatHasThem() {
        refused(Timeouts.class, "@LonghaulCluster(timeouts = \"1200-800\") on " + Timeouts.class.getName() + ".test",
                "0 < HEARTBEAT < MIN <= MAX");
    }

    @LonghaulCluster(protection = "prevoet", cluster = "simulated")
    static class Protection {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void anUnknownProtectionWithTheNearest() {
        refused(Protection.class, "protection = \"prevoet\"", "did you mean 'prevote'?");
    }

    @LonghaulCluster(topology = "three-az", nodes = 5, cluster = "simulated")
    static class Nodes {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void moreNodesThanTheWorldHasAndWhatItHas() {
        refused(Nodes.class, "nodes = 5", "three-az has 3 nodes, in eu-west-3a, eu-west-3b, eu-west-3c");
    }

    @LonghaulCluster(cluster = "proceses")
    static class Backend {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void anUnknownBackendWithTheNearest() {
        refused(Backend.class, "cluster = \"proceses\"", "did you mean 'processes'?");
    }

    @Test
    void aConfigurationParameterThatIsWrong() {
        told(new Kit(Backend.class, runs).with("longhaul.cluster", "simulatde"),
                ExtensionConfigurationException.class, "configuration parameter longhaul.cluster = simulatde",
                "did you mean 'simulated'?");
    }

    @LonghaulCluster(system = "etdc")
    static class NoSystem {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void anUnknownSystemWithTheNearest() {
        refused(NoSystem.class, "system = \"etdc\"", "did you mean 'etcd'?");
    }

    @LonghaulCluster(system = "etcd", cluster = "simulated")
    static class SimulatedSystem {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aSystemThatVirtualTimeCannotHave() {
        refused(SimulatedSystem.class, "cluster = \"simulated\"", "etcd needs containers. Use cluster=containers");
    }

    @LonghaulCluster(system = "openbao-postgres", cluster = "processes")
    static class SystemOfContainers {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aSystemThatProcessesCannotBe() {
        refused(SystemOfContainers.class, "system = \"openbao-postgres\"",
                "which need containers. Remove cluster = \"processes\"");
    }

    @LonghaulCluster(service = OwnServiceIT.Programs.class, cluster = "simulated")
    static class SimulatedService {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aServiceInVirtualTime() {
        refused(SimulatedService.class, "cluster = \"simulated\"", "Set 'cluster' to 'processes', or remove it");
    }

    @LonghaulCluster(service = OwnServiceIT.Programs.class, timeouts = "150-300")
    static class TimedService {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void timeoutsOfAService() {
        refused(TimedService.class, "timeouts = \"150-300\"", "custom service. Remove 'timeouts'");
    }

    @LonghaulCluster(service = OwnServiceIT.Programs.class, system = "etcd")
    static class ServiceAndSystem {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aServiceAndASystem() {
        refused(ServiceAndSystem.class, "system = \"etcd\"", "'system' and 'service' cannot both be set");
    }

    static final class Parametric implements NodeProgram {
        Parametric(int port) {
            fail("nobody knows port " + port);
        }

        @Override
        public List<String> command(NodePlace node) {
            return List.of();
        }
    }

    @LonghaulCluster(service = Parametric.class)
    static class NoConstructor {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aServiceThatCannotBeMade() {
        refused(NoConstructor.class, "service = Parametric.class", "no-argument constructor");
    }

    @LonghaulCluster(topology = "single-zone", timeouts = "150-300", cluster = "containers")
    static class NoContainers {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aBackendThatIsNotThere() {
        told(new Kit(NoContainers.class, runs).with("longhaul.image.toxiproxy", "localhost:1/no/such:1"),
                ExtensionConfigurationException.class,
                "@LonghaulCluster(cluster = \"containers\") on " + NoContainers.class.getName() + ": ");
    }

    @ExtendWith(LonghaulExtension.class)
    static class NoAnnotation {
        @Test
        void test(Faults faults) {
            fail("it must not begin");
        }
    }

    @Test
    void aParameterWithoutTheAnnotation() {
        told(new Kit(NoAnnotation.class, runs), ParameterResolutionException.class, "Faults",
                NoAnnotation.class.getName() + ", test", "neither the test nor its class has @LonghaulCluster");
    }

    @LonghaulCluster(topology = "single-zone", timeouts = "150-300", cluster = "simulated")
    static class TooEarly {
        private TooEarly(TestCluster cluster) {
            fail("it must not begin");
        }

        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aParameterWhereNoClusterIsYet() {
        told(new Kit(TooEarly.class, runs), ParameterResolutionException.class, "the cluster exists only while a"
                + " test runs");
    }

    @LonghaulCluster(topology = "single-zone", timeouts = "150-300", cluster = "simulated")
    static class Occupied {
        @Test
        void test() {
            fail("it must not begin");
        }
    }

    @Test
    void aDirectoryThatHoldsSomethingElseIsLeftAlone() throws Exception {
        Path taken = runs.resolve(Occupied.class.getName()).resolve("test").resolve("letter.txt");
        Files.createDirectories(taken.getParent());
        Files.writeString(taken, "dear");
        Throwable seen = new Kit(Occupied.class, runs).failure().orElseThrow();
        assertTrue(seen.getMessage().contains("is not empty and is not a run directory"), seen.getMessage());
        assertTrue(Files.exists(taken));
    }

    static class Forgotten {
        @Test
        void test(TestCluster cluster) {
            fail("it must not begin");
        }
    }

    @Test
    void aParameterWhereNobodyKnowsTheExtension() {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        PrintStream before = System.err;
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(Forgotten.class)).build(), summary);
        } finally {
            System.setErr(before);
        }
        Throwable seen = summary.getSummary().getFailures().get(0).getException();
        String cure = "test(TestCluster) has a Longhaul parameter, but neither the test nor its class has"
                + " @LonghaulCluster. Add the annotation to one of them.";
        assertEquals(cure, seen.getSuppressed()[0].getMessage());
        assertTrue(told.toString(StandardCharsets.UTF_8).contains("longhaul: " + cure), told::toString);
    }
}
