package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.Images.Image;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.merge.RunInputs;
import dev.longhaul.results.record.BackendDescription;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SystemRecord;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunSystemsTest {
    private static List<String> without(Map<String, String> properties) {
        return new RunSystems(new RunProperties(properties).run(1), BACKEND)
                .options(new Cell("single-zone", new Timeouts(4, 8, 1), "none")).tuning().arguments();
    }

    /** Has the image of etcd alone. */
    private static final Backend BACKEND = (Backend) Proxy.newProxyInstance(Backend.class.getClassLoader(),
            new Class<?>[]{Backend.class}, (backend, method, arguments) -> {
                if (method.getName().equals("facts")) {
                    return Map.of();
                }
                if (method.getName().equals("nodeImage")) {
                    return Optional.empty();
                }
                if (method.getName().equals("description")) {
                    return new BackendDescription(BackendDescription.Kind.EMULATED, "", "", "", List.of());
                }
                if (!method.getName().equals("image")) {
                    return method.getReturnType() == String.class ? "none" : null;
                }
                String image = (String) ((List<?>) arguments[0]).get(0);
                if (!image.contains("etcd")) {
                    throw new EngineException("there is no image " + image + "; " + arguments[1]);
                }
                return new Image(image, "sha256:0123456789abcdef", List.of(), image.startsWith("longhaul/"), false,
                        List.of("etcd@sha256:fedc"));
            });

    @Test
    void aSystemWithoutAnImageLeavesTheOthersToRun() {
        RunConfig selection = new RunProperties(Map.of("systems", "etcd,vault")).run(1);

        RunSystems systems = new RunSystems(selection, BACKEND);

        assertEquals(List.of("etcd", "vault"), systems.records().stream().map(SystemRecord::name).toList());
        Cell vault = new Cell("single-zone", "vault", selection.systems().get(1).timeouts().get(0), "all");
        String told = assertThrows(ClusterFailure.class,
                () -> systems.open(vault, selection.worlds().get(0), new Streams(1), line -> {})).getMessage();
        assertTrue(
                told.startsWith(
                        "there is no image hashicorp/vault:2.0.1; build one with chaos-tests/images/build vault"),
                told);
    }

    @Test
    void theRecordSaysWhereADatabaseRuns() {
        RunConfig config = new RunProperties(Map.of("systems", "etcd,openbao-postgres", "regions", "us-eu-ap")).run(1);

        assertEquals(List.of(List.of(), List.of(new CompanionRecord("us-eu-ap", "postgres", "us-east-1", "15"))),
                new RunSystems(config, BACKEND).records().stream().map(SystemRecord::companions).toList());
    }

    private static RunHeader header(String deployment, boolean digests, UnaryOperator<SystemRecord> change) {
        RunConfig config = new RunProperties(
                Map.of("deployments", deployment, "systems", "etcd", "regions", "us-eu-ap")).run(1);
        return new RunHeader(0, "", "", "", 1, "containers", "", Map.of(), List.of(),
                new RunSystems(config, BACKEND).records().stream().map(change).toList(), List.of(), Map.of(), Map.of(),
                Map.of(), "",
                0, 0, 0, List.of(), List.of(), BackendDescription.implied("containers", Map.of()), Map.of(),
                digests ? RunInputs.digests(config, Plan.of(config)) : Map.of());
    }

    @Test
    void aRunFromBeforeDigestsIsNotPooledWithOneThatHasAConnectionPool() {
        UnaryOperator<SystemRecord> same = UnaryOperator.identity();
        RunHeader now = header("strict-database", true, same);

        assertEquals(Optional.of("the connection pool of strict-database"),
                RunInputs.difference(header("strict-database", false, same), now));
        assertEquals(Optional.empty(), RunInputs.difference(now, now));
        assertEquals(Optional.empty(),
                RunInputs.difference(header("stretched", false, same), header("stretched", true, same)));
    }

    @Test
    void runsWithAndWithoutATieBreakerAreNotPooled() {
        RunHeader fewer = header("two-region-database", true,
                system -> system.withCompanions(system.companions().stream().skip(1).toList()));

        assertTrue(
                RunInputs.difference(fewer, header("two-region-database", true, UnaryOperator.identity())).orElseThrow()
                        .startsWith("the supporting processes"));
    }

    @Test
    void aRunWithoutAnySystemThatCanStartIsRefused() {
        RunConfig selection = new RunProperties(Map.of("systems", "vault")).run(1);

        assertThrows(BadChoice.class, () -> new RunSystems(selection, BACKEND));
    }

    @Test
    void aSystemThatNeedsPacketsIsRefusedOnAProxy(@TempDir Path folder) throws IOException {
        Path udp = Files.writeString(folder.resolve("udp.yaml"), "like: etcd\ntitle: UDP\nlinks: packets\n");
        RunConfig config = new RunProperties(Map.of("systems", udp.toString(), "links", "longhaul")).run(1);

        assertEquals("-Dsystems=udp: udp needs packet links, and this run has none. Use -Dlinks=packets",
                assertThrows(BadChoice.class, () -> new RunSystems(config, BACKEND)).getMessage());
    }

    /** The descriptor lists the official image first, and the earlier run used the substitute. */
    @Test
    void addedTrialsUseTheProductImageOfTheEarlierRun() throws IOException {
        RunConfig config = new RunProperties(Map.of("systems", "etcd")).run(1);
        List<SystemRecord> earlier = RunReader.header(Path.of("../results/src/test/resources/stored-runs/products"))
                .systems();

        assertTrue(new RunSystems(config, BACKEND).records().get(0).image().startsWith("quay.io/"));
        assertTrue(new RunSystems(config, BACKEND, earlier).records().get(0).image().startsWith("longhaul/etcd:"));
    }

    @Test
    void onlyAnOfficialImageHasItsRegistryDigestRecorded() throws IOException {
        RunConfig config = new RunProperties(Map.of("systems", "etcd")).run(1);
        List<SystemRecord> substitute = RunReader
                .header(Path.of("../results/src/test/resources/stored-runs/products")).systems();

        assertEquals("etcd@sha256:fedc",
                new RunSystems(config, BACKEND).digests().get("digest quay.io/coreos/etcd:v3.6.17"));
        assertEquals(Map.of("image longhaul/etcd:3.6.17", "sha256:0123456789abcdef"),
                new RunSystems(config, BACKEND, substitute).digests());
    }

    /** A node refuses to start with leases and without what they rest on. */
    @Test
    void theCellWithoutProtectionsReadsWithoutLeasesAndKeepsAllElse() {
        assertEquals(List.of("--segment-bytes", "65536"),
                without(Map.of("node.reads", "lease", "node.segment-bytes", "65536")));
        assertEquals(List.of("--reads", "index"), without(Map.of("node.reads", "index")));
        assertEquals(List.of(), without(Map.of()));
    }
}
