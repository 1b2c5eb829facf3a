package dev.longhaul.chaos.product.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.log.LogExcerpt;
import dev.longhaul.chaos.product.log.NodeLog;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterLogsTest {
    private static final String SYSTEM = """
            title: Store
            version: 1
            licence: none
            processes:
              ../db: {images: [none], ports: {api: clients}, command: [/node]}
            secrets: {password: 16}
            ready: {ask: GET /ready}
            setup: [{ask: "POST /users/${secret.password}", status: 199, within: 1 ms}]
            roles: {polls: [{ask: GET /leader, every: 25 ms, leader: /leader}]}
            clients:
              operations:
                status: {ask: GET /leader, answers: [{is: done}]}
                put: {ask: PUT /key, answers: [{is: done}]}
                get: {ask: GET /key, answers: [{is: done}]}
            """;

    @TempDir
    private Path run;
    private MadeUpStore store;
    private ClusterNames names;
    private DescribedDeployment cluster;
    private Path file;

    @BeforeEach
    void deploy() throws IOException {
        SystemDescriptor system = SystemReader.read("store.yaml", "store", Yaml.parse("store.yaml", SYSTEM));
        store = new MadeUpStore();
        names = new ClusterNames(system, store, "run", Optional.empty());
        cluster = new DescribedDeployment(names, List.of("none"), Optional.empty());
        cluster.keepLogs(Optional.of(run), "c1");
        file = run.resolve("logs/c1-store/n0--db.log");
    }

    @AfterEach
    void stop() {
        cluster.end();
        store.close();
    }

    private void print(String... lines) {
        List.of(lines).forEach(cluster.log(0));
    }

    private List<String> kept() throws IOException {
        cluster.end();
        return Files.readAllLines(file);
    }

    @Test
    void allStartsAreKeptWhileTheClusterRuns() throws IOException {
        print("first");
        print("second");
        await().until(() -> Files.exists(file) && Files.readString(file).contains("second"));
        assertEquals(4, Files.readAllLines(file).size());

        assertEquals(List.of("--- Longhaul: start 1 ---", "first", "--- Longhaul: start 2 ---", "second"), kept());
    }

    @Test
    void aLongLogKeepsItsBeginningAndItsEnd() throws IOException {
        Consumer<String> log = cluster.log(0);
        IntStream.range(0, 5000).forEach(line -> log.accept(line + " " + "x".repeat(1000)));

        List<String> kept = kept();

        assertTrue(Files.size(file) <= NodeLog.HEAD + NodeLog.TAIL);
        assertTrue(kept.get(1).startsWith("0 ") && kept.get(kept.size() - 1).startsWith("4999 "));
        assertTrue(kept.contains("--- Longhaul: " + (5000 - (kept.size() - 2)) + " lines omitted ---"));
    }

    @Test
    void secretsAreRemovedEvenIfTheyWereLearnedLaterOrReplaced() throws IOException {
        print("drawn " + names.secrets().get("secret.password"), "early first-lent", "then second-lent");
        names.keep("lent", "first-lent");
        names.keep("lent", "second-lent");

        assertEquals(List.of("drawn (secret)", "early (secret)", "then (secret)"), kept().subList(1, 4));
    }

    @Test
    void aSecretThatAClientProgramPrintedEarlyIsRemovedToo() throws IOException {
        RunNotes notes = new RunNotes();
        notes.keepIn(run);
        cluster.begin(notes);
        notes.printed("store").add("got t0ken");
        names.keep("token", "t0ken");

        cluster.end();

        assertEquals("got (secret)\n", Files.readString(run.resolve("clients/store.log")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"a it's \"x\" b | a (secret) b",
            "a it''s \"x\" b | a (secret) b", "a it's \\\"x\\\" b | a (secret) b", "aXQncyAieCI= | (secret)",
            "it%27s%20%22x%22 it%27s+%22x%22 | (secret) (secret)", "MIIEvQIBADANBgkqhkiG9w0 | (secret)",
            "cut MIIEvQIBADANBg... | cut (secret)...", "shared-prefix-short shared-prefix-longer! | (secret) (secret)!",
            "Root Token: s.AbCdEfGhIjKlMnOpQrStUvWx | Root Token: (secret)",
            "Unseal Key 1: c2VhbGVkc2VhbGVkc2VhbGVk= | Unseal Key 1: (secret)",
            "{\"password\": \"0123456789abcdef\"} | {\"password\": \"(secret)\"}",
            "token: permission denied | token: permission denied"})
    void aSecretIsRemovedInEveryForm(String printed, String shown) {
        Redaction redaction = new Redaction(List.of("it's \"x\"", "shared-prefix-short", "shared-prefix-longer", "",
                "-----BEGIN KEY-----\nMIIEvQIBADANBgkqhkiG9w0\n-----END KEY-----\n"));

        assertEquals(shown, redaction.apply(printed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERROR: data directory not found", "{\"s\":\"E\", \"msg\":\"no /data\"}",
            "{\"level\":\"fatal\",\"msg\":\"no\"}", "2026-01-01 UTC [1] FATAL:  wrong owner", "panic: no",
            "java.net.BindException: in use", "sh: 1: /node: not found", "flag provided but not defined: -x"})
    void aFailureShowsTheErrorOfTheLastStartFirst(String error) {
        print("ERROR of an earlier start");
        print("starting", "\u001b[31m" + error, "stop 1", "stop 2", "stop 3", "stop 4");

        assertEquals(List.of("", "  Error lines:", "    " + error, "  Last lines:", "    stop 2", "    stop 3",
                "    stop 4", "  Full log: " + file), cluster.explain(0).orElseThrow().lines().toList());
    }

    @Test
    void aFailedSetupQuotesErrorsWithoutSecrets() {
        String password = names.secrets().get("secret.password");
        print("WARN failed to ping", "ERROR rejected " + password);

        String message = assertThrows(SystemFailure.class, cluster::setUp).getMessage();

        assertFalse(message.contains(password), message);
        assertTrue(message.endsWith(
                "\n  Error lines of n0:\n    ERROR rejected (secret)\n  Full logs: " + file.getParent()), message);
    }

    @Test
    void withoutARunDirectoryAFailureNamesATemporaryFile() throws IOException {
        cluster.keepLogs(Optional.empty(), "c1");
        print("ERROR");
        file = Path.of(cluster.explain(0).orElseThrow().replaceFirst("(?s).*Full log: ", ""));

        assertEquals("ERROR", kept().get(1));
        Files.delete(file);
        Files.delete(file.getParent());
        cluster.keepLogs(Optional.empty(), "c1");
    }

    @Test
    void theLastErrorIsTheLatestOfTheHighestSeverityAndHasNoSecret() {
        assertEquals("FATAL bad key (secret)",
                lastError("ERROR first", "FATAL bad key hunter2", "cannot go on", "bye"));
        assertEquals("cannot go on", lastError("cannot go on", "bye"));
        assertEquals("bye", lastError(("ERROR long ago" + ",bye".repeat(200)).split(",")));
        assertEquals("", lastError());
    }

    private static String lastError(String... lines) {
        return new LogExcerpt(List.of(lines), new Redaction(List.of("hunter2"))::apply).lastError();
    }

    @Test
    void aSecretThatIsLearnedLateLeavesTheFileWhileTheClusterRuns() throws IOException {
        print("early lent-late");
        await().until(() -> Files.exists(file) && Files.readString(file).contains("early"));

        names.keep("lent", "lent-late");

        await().until(() -> Files.readString(file).contains("early (secret)"));
        assertEquals(2, kept().size());
    }

    @Test
    void aQuotedLineHidesLongRandomStrings() {
        print("error: cannot use encrypt = \"pX4+k9Lw2uTzQe7vYb1nRc8HsJ3mDf6AgO0iWq5EyUo=\" in /var/lib/store/data");
        assertEquals("    error: cannot use encrypt = \"(secret)\" in /var/lib/store/data",
                cluster.explain(0).orElseThrow().lines().toList().get(2));
    }

    @Test
    void onlyTheOwnerCanReadTheLogsOfNodesAndClients() throws IOException {
        RunNotes notes = new RunNotes();
        notes.keepIn(run);
        notes.printed("store").add("started");
        print("started");
        kept();

        for (Path log : List.of(file, run.resolve("clients/store.log"))) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(log)), log::toString);
        }
    }
}
