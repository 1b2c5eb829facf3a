package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.product.descriptor.MockedProject;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients use the IDs and tokens of a server, which gives the responses that each test has queued. */
class ServerValueRequestsTest implements Deployment.Observer {
    private static final String HEAD = "regions: {1: safe}\nclients: {connect: 'safe:80'}\n";
    private static final String BY_ID = """
            write: {ask: POST /, body: "${value}", remember: {id: /id}}
            read: {ask: "GET /s/${id}"}
            """;

    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private MockedProject safe;

    @Override
    public void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources) {
        // Only failures matter here.
    }

    @Override
    public void failed(ClusterFailure why) {
        failures.add(why.getMessage());
    }

    private void start(String file) throws IOException {
        Warnings.clear();
        safe = new MockedProject(MockedProject.of("safe"), HEAD + file, (exchange, body) -> {
            bodies.add(body);
            return responses.remove();
        });
        safe.cluster.reportTo(this);
    }

    @AfterEach
    void stop() {
        safe.close();
        Warnings.clear();
    }

    /** Writes a key that gets this ID, and returns the outcome of a read that gets this response. */
    private String readBack(String id, String response) {
        responses.addAll(List.of("201 {\"id\":\"" + id + "\"}", response));
        safe.put("k", "v");
        return safe.get("k");
    }

    @Test
    void anIdWithASlashThatIsNeverFoundEndsTheTestAndIsNoLostWrite() throws IOException {
        start(BY_ID);

        assertThat(List.of(readBack("ab", "200 v"), readBack("a/b", "404 ."), readBack("c/d", "404 ."),
                readBack("e/f", "404 ."))).containsExactly("DONE v", "UNKNOWN", "UNKNOWN", "UNKNOWN");
        assertThat(failures).singleElement().asString().contains("GET /s/${id}", "'/'", "${id|url}");
        assertThat(readBack("cd", "200 v")).as("requests until the test has ended are no outage").isEqualTo("DONE v");
    }

    @Test
    void idsThatAreMeantAsPathsWorkAndCanBeLost() throws IOException {
        start(BY_ID);

        assertThat(List.of(readBack("ab", "200 v"), readBack("a/b", "200 v"), readBack("c/d", "404 .")))
                .containsExactly("DONE v", "DONE v", "ABSENT");
        assertThat(safe.requests).contains("GET /s/a/b", "GET /s/c/d");
        assertThat(failures).isEmpty();
        assertThat(Warnings.all()).singleElement().asString().contains("${id|url}", "${id|raw}");
    }

    @Test
    void theInitialCheckNamesTheFilterIfTheFirstIdHasASlash() throws IOException, InterruptedException {
        start(BY_ID);
        readBack("a/b", "404 .");
        responses.add("404 .");

        Heard heard = new DirectCall(safe.cluster, 0, new Call.Get("k", false, 0), Duration.ofSeconds(30)).send();

        assertThat(new Blame(safe.cluster.system, HttpAnswer::body, any -> -1).notRead(heard, "v"))
                .hasMessageContaining("${id|url}");
    }

    @Test
    void anOutageDoesNotCountAgainstAnId() throws IOException {
        start(BY_ID);
        readBack("ab", "200 v");

        List.of("a/b", "c/d", "e/f", "g/h").forEach(id -> readBack(id, "503 ."));

        assertThat(failures).isEmpty();
    }

    @Test
    void errorsThatOnlyIdsWithASlashGetEndTheTest() throws IOException {
        start(BY_ID);

        for (int round = 0; round < 3; round++) {
            readBack("ab", "200 v");
            readBack("a/b", "500 .");
        }

        assertThat(failures).singleElement().asString().contains("${id|url}");
    }

    @Test
    void anIdAddsNoQueryAndLeavesNoDirectory() throws IOException {
        start(BY_ID);

        List.of("ab", "a?b#c", "../sys").forEach(id -> readBack(id, "200 v"));

        assertThat(safe.requests).contains("GET /s/a%3Fb%23c", "GET /s/..%2Fsys");
    }

    @Test
    void anIdThatCannotBeEncodedIsNotSent() throws IOException {
        start(BY_ID);

        assertThat(readBack("..", "404 .")).isEqualTo("UNKNOWN");
        assertThat(safe.requests).noneMatch(request -> request.contains(".."));
        assertThat(failures).singleElement().asString().contains("${id|raw}");
    }

    @Test
    void aValueFromTheSetupStaysOneJsonString() throws IOException, InterruptedException {
        start("""
                setup:
                  - {any: 'safe:80', ask: POST /login, keep: {token: /token}}
                  - {any: 'safe:80', ask: POST /use, body: '{"token": "${secret.token}"}'}
                write: {ask: "PUT /${key}", body: '{"token": "${secret.token}", "v": "${value}"}'}
                read: {ask: "GET /${key}"}
                """);
        responses.addAll(List.of("200 {\"token\":\"quoted\\\"token\"}", "200 .", "200 ."));

        safe.setUp(Map.of());
        safe.put("k", "v");

        assertThat(bodies).endsWith("{\"token\": \"quoted\\\"token\"}",
                "{\"token\": \"quoted\\\"token\", \"v\": \"v\"}");
    }
}
