package dev.longhaul.chaos.product.descriptor;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.cluster.runtime.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs of {@code clients} that need a vendor's library say what became of an operation. Maven fetches the libraries. */
@Tag("long")
@Timeout(120)
@Tag("parallel")
class VendorClientIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path CLIENTS = Path.of("clients");
    private static final String SERVER = "nats-server";

    @TempDir
    private Path folder;
    private final List<Process> started = new ArrayList<>();
    private Writer requests;
    private BufferedReader answers;
    private int asked;

    @AfterEach
    void end() throws InterruptedException {
        for (Process process : started) {
            process.destroyForcibly().waitFor();
        }
    }

    private Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        started.add(process);
        return process;
    }

    /** Starts a descriptor's program, and tells it the nodes. */
    private Process client(String system, List<Integer> ports) throws IOException {
        SystemDescriptor product = SystemFiles.load(system);
        assertEquals(Optional.empty(), product.prepare());
        ProcessBuilder builder = new ProcessBuilder(product.program().orElseThrow().command());
        builder.environment().put("CLASSPATH", product.requirements().libraries().classPath());
        Process client = start(builder.directory(CLIENTS.toFile()));
        requests = client.outputWriter(StandardCharsets.UTF_8);
        answers = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        ObjectNode start = JSON.createObjectNode();
        ports.forEach(port -> start.withArray("nodes").add("127.0.0.1:" + port));
        assertEquals("done", ask("start", start).path("is").asText());
        return client;
    }

    private JsonNode ask(String what, ObjectNode with) throws IOException {
        requests.write(with.put("do", what).put("id", ++asked).put("within", 5000) + "\n");
        requests.flush();
        JsonNode answer = JSON.readTree(answers.readLine());
        assertEquals(asked, answer.path("id").asInt());
        return answer;
    }

    private static ObjectNode at(int node, String key) {
        return JSON.createObjectNode().put("node", node).put("key", key);
    }

    private String put(int node, String key, String value) throws IOException {
        return ask("put", at(node, key).put("value", value)).path("is").asText();
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"nats", "cassandra"})
    void aWriteThatReachesNoNodeWasCertainlyNotDone(String system) throws Exception {
        Process client = client(system, List.of(Ports.take()));

        assertEquals("not_leader", put(0, "k", "v"));
        assertEquals("unknown", ask("get", at(0, "k")).path("is").asText());
        assertEquals("unknown", ask("status", at(0, "")).path("is").asText());

        requests.close();
        assertTrue(client.waitFor(2, TimeUnit.SECONDS), "it ends with its input");
    }

    @Tag("extended")
    @Test
    void zooKeepersClientStartsWithTheFetchedLibrary() throws IOException {
        client("zookeeper", List.of(Ports.take()));

        assertEquals("done", ask("echo", JSON.createObjectNode()).path("is").asText());
    }

    @Test
    void galerasDriverIsFetchedAndTakesItsAddress() {
        SystemDescriptor galera = SystemFiles.load("galera");

        assertEquals(Optional.empty(), galera.prepare());
        assertEquals(List.of(), galera.toFetch());
    }

    /** Three real servers, of which two die. */
    @Tag("extended")
    @Test
    void natsRefusesAWriteAtAnOldRevisionAndWithoutAMajority() throws Exception {
        assumeTrue(List.of(System.getenv("PATH").split(":")).stream().anyMatch(at -> Files.exists(Path.of(at, SERVER))),
                SERVER + " is not installed");
        List<Integer> ports = List.of(Ports.take(), Ports.take(), Ports.take());
        List<Integer> routes = List.of(Ports.take(), Ports.take(), Ports.take());
        List<Process> servers = new ArrayList<>();
        for (int node = 0; node < ports.size(); node++) {
            Path file = Files.writeString(folder.resolve("n" + node), """
                    server_name: n%d
                    listen: "127.0.0.1:%d"
                    jetstream { store_dir: "%s" }
                    cluster { name: c, listen: "127.0.0.1:%d", routes: [%s] }
                    """.formatted(node, ports.get(node), folder.resolve("data" + node), routes.get(node), String
                    .join(", ", routes.stream().map(port -> "\"nats://127.0.0.1:" + port + "\"").toList())));
            servers.add(start(new ProcessBuilder(SERVER, "-c", file.toString())));
        }
        client("nats", ports);
        for (String step : List.of("ready", "create_bucket")) {
            while (!ask(step, at(0, "")).path("is").asText().equals("done")) {
                Thread.sleep(100);
            }
        }
        JsonNode first = ask("put", at(1, "k").put("value", "v1"));
        JsonNode second = ask("put_if", at(2, "k").put("value", "v2").put("version", first.path("version").asLong()));
        assertEquals("done", second.path("is").asText());
        assertTrue(second.path("version").asLong() > first.path("version").asLong());
        assertEquals("conflict", ask("put_if", at(0, "k").put("value", "v3").put("version",
                first.path("version").asLong())).path("is").asText());
        assertEquals("absent", ask("get", at(0, "nothing")).path("is").asText());

        int leader = Integer.parseInt(ask("status", at(0, "")).path("leader").asText().substring(1));
        int other = (leader + 1) % ports.size();
        for (int node : List.of(leader, other)) {
            servers.get(node).destroyForcibly().waitFor();
        }
        // Until the closed connections are noticed, a write is still sent, and its outcome is unknown.
        for (int node : List.of(leader, (leader + 2) % ports.size())) {
            assertEquals("not_leader",
                    await().until(() -> put(node, "k", "v4"), outcome -> !outcome.equals("unknown")));
        }
    }
}
