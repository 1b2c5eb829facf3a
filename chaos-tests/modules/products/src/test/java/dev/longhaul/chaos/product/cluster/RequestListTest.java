package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.descriptor.MockedProject;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.request.SetupTrace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server gives the responses that each test has queued. */
class RequestListTest {
    private static final String HEAD = "regions: {1: safe}\nclients: {connect: 'safe:80'}\n";
    private static final String BY_NAME = """
            write:
              - {ask: POST /variables, body: "${key}"}
              - {ask: "POST /values/${key}", body: "${value}"}
            read:
              - {ask: "GET /secrets?name=${key}", keep: {id: /secrets/0/id}}
              - {ask: "GET /secrets/${id}/payload"}
            """;
    private static final String BY_ID = """
            write:
              - {ask: "PUT /${id}", body: "${value}"}
              - {if: 404, ask: POST /, body: "${value}", remember: {id: /id}}
            read: {ask: curl localhost/$id}
            delete: {ask: "DELETE /${id}"}
            """;

    private final Queue<String> responses = new ConcurrentLinkedQueue<>();
    private MockedProject safe;

    private void start(String file, String... queued) throws IOException {
        responses.addAll(List.of(queued));
        safe = new MockedProject(MockedProject.of("safe"), HEAD + file, (exchange, body) -> responses.remove());
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(safe).ifPresent(MockedProject::close);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 {"secrets":[{"id":7}]};200 v | DONE v  | 2
            200 {"secrets":[{"id":7}]};503 v | UNKNOWN | 2
            200 {"secrets":[]}               | ABSENT  | 1
            503 {"secrets":[]}               | UNKNOWN | 1
            200 {"secrets":[{"id":"a\\nb"}]} | UNKNOWN | 1
            """)
    void aReadLooksUpItsId(String queued, String outcome, int sent) throws IOException {
        start(BY_NAME, queued.split(";"));

        assertThat(safe.get("k")).isEqualTo(outcome);
        assertThat(safe.requests).isEqualTo(List.of("GET /secrets?name=k", "GET /secrets/7/payload").subList(0, sent));
    }

    @ParameterizedTest
    @CsvSource({"201 a;200 b, DONE", "201 a;400 b, UNKNOWN", "500 a, UNKNOWN"})
    void aWriteEndsAtItsFirstFailure(String queued, String outcome) throws IOException {
        start(BY_NAME, queued.split(";"));

        assertThat(safe.put("k", "v")).isEqualTo(outcome);
        assertThat(safe.requests).hasSameSizeAs(queued.split(";"));
    }

    @Test
    void allClientsShareTheIdOfAKey() throws IOException {
        start(BY_ID, "201 {\"id\":1}", "200 .", "200 w", "200 .", "404 .", "404 .", "201 {\"id\":2}", "200 x");

        assertThat(List.of(safe.put("k", "v"), safe.put("k", "w"), safe.get("k"), safe.send(new Call.Delete("k", 0)),
                safe.get("k"), safe.put("k", "x"), safe.get("k")))
                .containsExactly("DONE", "DONE", "DONE w", "DONE", "ABSENT", "DONE", "DONE x");
        assertThat(safe.requests).containsExactly("POST /", "PUT /1", "GET /1", "DELETE /1", "GET /1", "PUT /1",
                "POST /", "GET /2");
    }

    @Test
    void aKeyWithoutAnIdIsAbsentOnlyWhileTheServerAnswers() throws IOException {
        start(BY_ID, "201 {\"id\":1}", "200 v", "503 .");
        safe.put("k", "v");

        assertThat(List.of(safe.get("new"), safe.get("new"), safe.send(new Call.Delete("new", 0))))
                .containsExactly("ABSENT", "UNKNOWN", "ABSENT");
        assertThat(safe.requests).containsExactly("POST /", "GET /1", "GET /1");
    }

    @Test
    void aWriteWithoutItsIdIsNotAcknowledged() throws IOException {
        start(BY_ID, "201 {}");

        assertThat(safe.put("k", "v")).isEqualTo("UNKNOWN");
    }

    @Test
    void aWriteThatSkipsItsValueIsNotAcknowledged() throws IOException {
        start(BY_NAME.replace("{ask: \"POST /values", "{if: {text: new}, ask: \"POST /values"), "200 old");

        assertThat(safe.put("k", "v")).isEqualTo("UNKNOWN");
        assertThat(safe.requests).hasSize(1);
    }

    @Test
    void theStepsOfALoginAreRepeatedTogether() throws Exception {
        start(BY_NAME.replace("name=", "t=${secret.token}&name=") + """
                setup:
                  - {ask: GET /nonce, keep: {nonce: body}, every: 1 h}
                  - {ask: "POST /login/${secret.nonce}", keep: {token: body}, every: 1 h}
                  - {if: 404, ask: POST /register, keep: {token: body}}
                """, "200 a", "404 .", "200 first", "404 .", "200 b", "200 second", "404 .");
        safe.setUp(Map.of());
        safe.get("k");
        List<List<SetUpStep>> logins = SetUpStep.logins(safe.cluster.system.setUp());

        assertThat(logins).hasSize(1);
        assertThat(Logins.renew(safe.cluster, logins.get(0))).isTrue();
        safe.get("k");
        assertThat(safe.requests).containsExactly("GET /nonce", "POST /login/a", "POST /register",
                "GET /secrets?t=first&name=k", "GET /nonce", "POST /login/b", "GET /secrets?t=second&name=k");
    }

    private String tryRead() throws Exception {
        List<String> shown = new ArrayList<>();
        safe.cluster.names.trace(Optional.of(new SetupTrace(safe.cluster.names, shown::add, new HashMap<>())));
        new DirectCall(safe.cluster, 0, new Call.Get("k", false, 0), Duration.ofSeconds(30)).check("read");
        return String.join("\n", shown);
    }

    @Test
    void eachRequestIsShownWithoutWhatItKept() throws Exception {
        start(BY_NAME.replace("/secrets/0/id", "body"), "200 macadamia", "200 v");

        assertThat(tryRead()).contains("read[1] at n0", "read[2] at n0").doesNotContain("macadamia", "Host");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"ask: \"curl -H 'Host: kv.example' x/$key\" | DONE v",
            "ask: 'GET /${key}', headers: {host: kv.example} | DONE v", "ask: curl kv.example/$key | UNKNOWN"})
    void aRequestCanSetItsHost(String read, String outcome) throws Exception {
        safe = new MockedProject(MockedProject.of("safe"), HEAD + BY_ID.replace("ask: curl localhost/$id", read),
                (exchange, body) -> exchange.getRequestHeaders().get("Host").equals(List.of("kv.example"))
                        ? "200 v"
                        : "421 no site");

        assertThat(safe.get("k")).isEqualTo(outcome);
        assertThat(tryRead()).contains(outcome.equals("UNKNOWN") ? "add -H 'Host: NAME'" : "< 200");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{ask: POST /var | {if: 404, ask: POST /var | write[1].if: this key tests",
            "keep | remember | read[1].remember: only the write", "{id: | {key: | read[1].keep.key: this variable",
            "${id} | ${di} | read[2].ask: unknown variable", "${value} | v | does not use ${value}",
            "payload\" | payload\", keep: {a: body} | read[2].keep: no request follows"})
    void aMistakeIsNamedWithItsPlace(String right, String wrong, String message) {
        assertThatThrownBy(() -> MockedProject.descriptor(MockedProject.of("a"), HEAD + BY_NAME.replace(right, wrong)))
                .hasMessageContaining(message);
    }
}
