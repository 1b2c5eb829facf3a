package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Operator;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.product.cluster.InstallationFile;
import dev.longhaul.chaos.product.cluster.InstalledSystem;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.UserCache;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.RegionWait;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ManualStep.By;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.ExitCode;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run at nodes that were there before it, and are there after it. */
class InstallationRunTest {
    private static final PrintStream NOWHERE = new PrintStream(OutputStream.nullOutputStream());
    private static final long LONG = 30_000_000_000L;
    private static final Path LIKE = Path.of("src", "test", "resources", "installations", "longhaul-node.yaml")
            .toAbsolutePath();
    @TempDir
    private Path folder;
    private StandingNodes nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = new StandingNodes(folder);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private RunProperties properties(String faults, String chosen) throws IOException {
        return properties(LIKE, faults, chosen);
    }

    private RunProperties properties(Path like, String faults, String chosen) throws IOException {
        Files.writeString(folder.resolve("trial.yaml"), """
                like: %s
                title: A trial
                version: "1"
                nodes:
                  - {region: Frankfurt, address: "127.0.0.1:%d"}
                  - {region: Dublin, address: "127.0.0.1:%d"}
                  - {region: Paris, address: "127.0.0.1:%d"}
                faults: {%s}
                """.formatted(like, nodes.port(0), nodes.port(1), nodes.port(2), faults));
        return new RunProperties(
                new TreeMap<>(Map.of("watch", "1s", "installation", folder.resolve("trial.yaml").toString(), "faults",
                        chosen, "suites", "TimeToLeader", "trials", "1")));
    }

    @Tag("long")
    @Test
    void faultsAreBroughtAboutByCommandsAndByHandAndClientsWorkAsAlways() throws IOException {
        RunProperties properties = properties("kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE},"
                + " region: {begin: by hand, end: by hand, recovery: [{step: promote, run: \"true\"}]}", "kill,region");
        Operator operator = new Operator(Optional.of(new BufferedReader(new Hands())), NOWHERE);
        Finished finished = new Experiment(properties.run(1), NOWHERE, operator).run(folder.resolve("runs"));
        Run run = RunReader.read(finished.directory());
        assertEquals(List.of(TrialKind.KILL, TrialKind.REGION_LOSS),
                run.trials().stream().map(TrialRecord::kind).toList());
        assertTrue(run.trials().stream().allMatch(TrialRecord::valid), run.trials()::toString);
        assertEquals(List.of(By.COMMAND, By.COMMAND, By.HAND, By.COMMAND, By.HAND),
                run.steps().stream().map(ManualStep::by).toList());
        assertEquals(1, run.steps().stream().filter(step -> step.purpose() == Purpose.RECOVERY).count());
        FigureSet figures = finished.analysis().evaluation().assessments().get(0).figures();
        assertEquals(0, RegionWait.slowest(figures.failovers().connected(TrialKind.KILL), true)
                .orElseThrow().writes().censoredCount());
        assertEquals(0, figures.clients().lost().writes());
        assertEquals(0, figures.clients().contradictions());
        assertTrue(figures.clients().lost().examined() > 0);
        String page = Files.readString(finished.directory().resolve("decision.html"));
        assertTrue(page.contains("existing cluster"), "it says what the run was made on");
        assertTrue(Files.readString(finished.directory().resolve("report.html")).contains("added no latency"));
        assertFalse(page.matches("(?s).*RTT.\\d.*"), "nothing is known of distances");
        assertFalse(Files.exists(folder.resolve("n0")), "it is left as it was");
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"value: body | value: /value | get.answers[1].value",
            "{/state: Leader} | {/state: Leading} | status.answers[2]",
            "status: 200, is: done, version | status: 201, is: done, version | put.answers"})
    void aWrongPlaceOfItsDescriptorIsNamedAndNothingIsHeldAgainstTheSystem(String right, String wrong, String place)
            throws IOException {
        Path like = Files.writeString(folder.resolve("bent.yaml"), Files.readString(LIKE).replace(right, wrong));
        RunProperties properties = properties(like, "kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE}",
                "kill");

        Finished finished = new Experiment(properties.run(1), NOWHERE).run(folder.resolve("runs"));

        Run run = RunReader.read(finished.directory());
        assertEquals(ExitCode.UNKNOWN, finished.exit());
        assertEquals(List.of(), run.trials());
        assertEquals(List.of(), run.operations());
        String told = run.header().cells().get(0).leftOut().get(0).why();
        assertTrue(told.matches(".*bent.yaml:\\d+:\\d+: clients.operations." + Pattern.quote(place) + ".*"), told);
        assertFalse(Files.exists(folder.resolve("n0")), "no fault was brought about");
    }

    /** The file lists three nodes, of which two vote. */
    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"rm n0, OK, ''", "mv n0 removed, NOT_RECOVERED, counted only 1 of its 2 members"})
    void redundancyNeedsAllVotersOfTheStart(String heal, TrialRecord.Outcome outcome, String reason)
            throws IOException {
        Path like = Files.writeString(folder.resolve("counting.yaml"),
                Files.readString(LIKE) + "setup: [{ask: GET /members, sizes: {/voters: '${voters}'}}]\n");
        RunProperties properties = properties(like, "kill: {begin: touch n0, end: " + heal + "}", "kill");

        Finished finished = new Experiment(properties.run(1), NOWHERE).run(folder.resolve("runs"));

        TrialRecord trial = finished.analysis().run().trials().get(0);
        assertEquals(outcome, trial.outcome());
        assertTrue(trial.reason().contains(reason), trial.reason());
        assertEquals(reason.isEmpty(), trial.recovery().orElseThrow().redundant() > 0);
    }

    /** Either the initial read fails, or the command that begins the fault. */
    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"value: /value, code=(secret)", "value: body, denied (secret)"})
    void noOutputOfAFailedRunHasAPlantedSecret(String read, String shown) throws IOException {
        String secret = "Zq" + new Random(read.hashCode()).nextInt(1 << 24, 1 << 30);
        String query = read.contains("/") ? "$0?code=" + secret : "$0";
        Path like = Files.writeString(folder.resolve("planted.yaml"),
                Files.readString(LIKE).replace("value: body", read).replaceFirst("GET /\\S+\\$\\{key[^}]*}", query));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream console = new PrintStream(output);
        RunProperties properties = properties(like, "kill: {begin: echo denied " + secret + "; false, end: echo}",
                "kill");

        Finished finished = new Experiment(properties.run(1), console, new Operator(Optional.empty(), console))
                .run(folder.resolve("runs"));

        try (Stream<Path> files = Files.walk(finished.directory())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, output);
            }
        }
        assertTrue(output.toString().contains(shown));
        assertFalse(output.toString().contains(secret) || output.toString().contains(UserCache.digest(secret)));
    }

    /** Also with one seed: what the first run has left would else pass for what the second one has lost, or never wrote. */
    @Tag("extended")
    @Test
    void aSecondRunHasKeysAndValuesOfItsOwn() throws IOException {
        RunProperties properties = properties("kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE}", "kill");
        List<List<Operation>> runs = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            Finished finished = new Experiment(properties.run(1), NOWHERE).run(folder.resolve("runs"));
            assertEquals(0, finished.analysis().evaluation().assessments().get(0).figures().clients().contradictions());
            runs.add(RunReader.read(finished.directory()).operations());
        }
        for (Function<Operation, String> what : List.<Function<Operation, String>>of(Operation::key,
                Operation::value)) {
            List<Set<String>> own = runs.stream().map(operations -> operations.stream().map(what)
                    .filter(text -> !text.isEmpty()).collect(Collectors.toSet())).toList();
            assertFalse(own.get(0).isEmpty());
            assertTrue(Collections.disjoint(own.get(0), own.get(1)), own::toString);
        }
    }

    @Tag("extended")
    @Test
    void itJoinsAStoredRunWithoutBeingRanked() throws IOException {
        properties("kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE}", "kill");
        RunProperties adding = new RunProperties(Map.of("existing-cluster", folder.resolve("trial.yaml").toString(),
                "watch", "1s", "faults", "kill", "suites", "TimeToLeader", "trials", "1", "add",
                "../results/src/test/resources/stored-runs/compose"));

        Path both = new Experiment(adding.decision(1), NOWHERE).run(folder.resolve("runs")).directory();

        assertEquals(List.of("pair", "trial"),
                RunReader.read(both).trials().stream().map(trial -> trial.cell().system()).distinct().toList());
        assertTrue(
                Files.readString(both.resolve("decision.html")).contains("Not ranked: A trial (on another network)"));
    }

    /** Presses Enter after it has done what was asked for: the first node's region goes away, and comes back. */
    private final class Hands extends Reader {
        private boolean away;

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            if (away) {
                Files.delete(folder.resolve("n0"));
            } else {
                Files.createFile(folder.resolve("n0"));
            }
            away = !away;
            buffer[offset] = '\n';
            return 1;
        }

        @Override
        public void close() {
            // nothing is open
        }
    }

    @Tag("long")
    @Test
    void nodesThatSpeakTlsAreAskedIfTheirCertificateIsBelieved() throws Exception {
        TestCertificate certificate = new TestCertificate(folder);
        nodes.close();
        nodes = new StandingNodes(folder, Optional.of(certificate.context()));
        String kill = "kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE}";
        properties(kill, "kill");
        Path file = folder.resolve("trial.yaml");
        String secure = Files.readString(file).replace("\"127.0.0.1", "\"https://127.0.0.1");
        Files.writeString(file, secure + "certificate: node.pem\n");
        RunProperties chosen = new RunProperties(
                new TreeMap<>(Map.of("watch", "1s", "installation", file.toString(), "faults", "kill",
                        "suites", "TimeToLeader", "trials", "1")));
        InstalledSystem believed = chosen.run(1).installation().orElseThrow();
        try (Backend backend = BackendFactory.at(believed.installation(), new Operator(Optional.empty(), NOWHERE))) {
            Cluster cluster = open(backend, believed);
            Load load = cluster.start(Workload.mixed(2, "k"));
            assertTrue(cluster.await(cluster.now() + LONG, view -> load.everyClientAcknowledgedSince(0)));
        }

        Files.writeString(file, secure);
        InstalledSystem doubted = chosen.run(1).installation().orElseThrow();
        try (Backend backend = BackendFactory.at(doubted.installation(), new Operator(Optional.empty(), NOWHERE))) {
            String message = assertThrows(SystemFailure.class, () -> open(backend, doubted)).getMessage();
            assertTrue(message.contains("certificate: ca.pem"), message);
        }
    }

    /** A primary and one standby, as most have them: who is left leads by its own word. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource({"patroni, database", "postgres-standby, password", "./of-the-page.yaml, password"})
    void databasesAreAskedInSqlWithThePasswordOfTheEnvironment(String like, String secret) throws IOException {
        String page = Files.readString(Path.of("../docs/reference/descriptor.md"));
        Files.writeString(folder.resolve("of-the-page.yaml"),
                page.substring(page.indexOf("title: A replicated database")).split("```")[0]);
        try (StandingDatabases databases = new StandingDatabases(folder)) {
            Path file = Files.writeString(folder.resolve("trial.yaml"), """
                    like: %s
                    title: A trial
                    version: "15"
                    nodes:
                      - {region: Frankfurt, address: "127.0.0.1:%d"}
                      - {region: Dublin, address: "127.0.0.1:%d"}
                    secrets: {%s: THEIRS}
                    faults: {kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE}}
                    """.formatted(like, databases.port(0), databases.port(1), secret));
            InstalledSystem system = InstallationFile.read(file, name -> Optional.of(StandingDatabases.PASSWORD));
            try (Backend backend = BackendFactory.at(system.installation(), new Operator(Optional.empty(), NOWHERE))) {
                Cluster cluster = open(backend, system);
                Load load = cluster.start(Workload.mixed(20, "k"));
                assertTrue(cluster.await(cluster.now() + LONG, view -> load.everyClientAcknowledgedSince(0)));
                assertEquals(OptionalInt.of(0), cluster.view().recognisedLeader());

                assertTrue(cluster.apply(new Fault.Kill(Target.LEADER)).tookEffect());
                assertTrue(cluster.await(cluster.now() + LONG,
                        view -> view.recognisedLeader().equals(OptionalInt.of(1))), () -> "" + cluster.view());
                long since = cluster.now();
                assertTrue(cluster.await(since + LONG, view -> load.everyClientAcknowledgedSince(since)));
            }

            InstalledSystem shut = InstallationFile.read(file, name -> Optional.of("another"));
            try (Backend backend = BackendFactory.at(shut.installation(), new Operator(Optional.empty(), NOWHERE))) {
                String message = assertThrows(SystemFailure.class, () -> open(backend, shut)).getMessage();
                assertTrue(message.contains("password authentication failed for user \"postgres\". Check the variable"),
                        message);
            }
        }
    }

    private static Cluster open(Backend backend, InstalledSystem system) {
        return backend.cluster(system.installation().world(), system,
                new NodeOptions(system.described().usual().orElseThrow(), "all"), new Streams(1), line -> {});
    }

    @Tag("long")
    @Test
    void aFaultThatLastsWhenTheRunIsBrokenOffIsTakenAway() throws IOException {
        InstalledSystem system = properties("kill: {begin: touch $LONGHAUL_NODE, end: rm $LONGHAUL_NODE}", "kill")
                .run(1).installation().orElseThrow();
        try (Backend backend = BackendFactory.at(system.installation(), new Operator(Optional.empty(), NOWHERE))) {
            Cluster cluster = open(backend, system);
            assertTrue(cluster.await(cluster.now() + LONG, view -> view.recognisedLeader().isPresent()));
            assertTrue(cluster.apply(new Fault.Kill(Target.LEADER)).tookEffect());
            assertTrue(Files.exists(folder.resolve("n0")));
        }
        assertFalse(Files.exists(folder.resolve("n0")));
    }

    @Test
    void whereNobodyCanBeAskedFaultsByHandAreRefusedBeforeAnythingBegins() throws IOException {
        RunProperties properties = properties("kill: {begin: by hand, end: by hand}", "kill");
        String message = assertThrows(BadChoice.class,
                () -> new Experiment(properties.run(1), NOWHERE).run(folder.resolve("runs"))).getMessage();
        assertTrue(message.contains("Start the run in a terminal"), message);
        assertFalse(Files.exists(folder.resolve("runs")));
    }

    @Test
    void aFaultThatItsFileDoesNotHaveIsRefused() throws IOException {
        RunProperties properties = properties("kill: {begin: a, end: b}", "cut-off");
        String message = assertThrows(BadChoice.class, () -> properties.run(1)).getMessage();
        assertTrue(message.startsWith("-Dfaults=cut-off: ") && message.contains("kill"), message);
    }
}
