package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.SetupTrace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits a descriptor while its cluster runs. The mock can be initialized once, and accepts only its latest session. */
class RequestSessionTest {
    private static final String SYSTEM = """
            title: Safe
            version: 1
            licence: none
            processes: {node: {images: [none], ports: {api: clients}, command: [/node]}}
            ready: {ask: GET /}
            setup:
              - {ask: curl -X POST localhost/init, keep: {root: /first}}
              - {ask: curl -d $root localhost/login, keep: {id: cookie sid}, every: 1 h}
            roles: none
            clients:
              stay: 1 s
              operations:
                status: {ask: GET /, answers: [{is: done}]}
                put: {ask: curl -b sid=$id -d $value localhost/$key, answers: [{status: 200, is: done}]}
                get: {ask: curl -b sid=$id localhost/$key, answers: [{status: 200, is: done, value: /data}]}
            """;

    @TempDir
    private Path folder;
    private final AtomicInteger inits = new AtomicInteger();
    private final AtomicInteger logins = new AtomicInteger();
    private final Map<String, String> store = new ConcurrentHashMap<>();
    private final List<String> shown = new ArrayList<>();
    private MadeUpStore nodes;
    private DescribedNodes cluster;

    private String respond(HttpExchange exchange, String body) {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/init")) {
            return inits.incrementAndGet() == 1 ? "200 {\"first\":\"walnut\",\"second\":\"almond\"}" : "400 again";
        } else if (path.equals("/login") && body.equals("walnut")) {
            exchange.getResponseHeaders().add("Set-Cookie", "sid=pecan" + logins.incrementAndGet() + "; HttpOnly");
            exchange.getResponseHeaders().add("X-Refresh", "cashew");
            return "200 hazel";
        } else if (!("sid=pecan" + logins).equals(exchange.getRequestHeaders().getFirst("Cookie"))) {
            return "401 denied\u001b[2J";
        } else if (!body.isEmpty()) {
            store.put(path, body);
        }
        return store.containsKey(path) ? "200 {\"data\":\"" + store.get(path) + "\"}" : "404 {}";
    }

    private String file(String text) throws IOException {
        return Files.writeString(folder.resolve("safe.yaml"), text).toString();
    }

    private void deploy(String text) throws IOException {
        nodes = new MadeUpStore();
        nodes.answerWith(this::respond);
        DescribedSystem system = DescribedSystem.load(file(text));
        cluster = system.deploy(new ClusterNames(system.descriptor(), nodes, "run", Optional.empty()));
    }

    @AfterEach
    void stop() {
        cluster.end();
        nodes.close();
    }

    @Test
    void aWrongKeepIsCorrectedWithoutASecondInitialization() throws Exception {
        try (RequestSession session = RequestSession.editable()) {
            deploy(SYSTEM.replace("/first", "/none").replace("every: 1 h", "within: 1 ms"));
            assertThat(cluster.becomesUsable()).isFalse();
            assertThat(session.failure()).get().asString().contains("POST /login");

            assertThat(session.retry(file(SYSTEM), shown::add)).isEmpty();
            assertThat(session.retry(file(SYSTEM), shown::add)).isEmpty();

            assertThat(inits).hasValue(1);
            assertThat(cluster.secrets()).containsEntry("id", "pecan2");
            assertThat(shown).contains("setup[1] at n0: done earlier");
            assertThat(session.retry(file(SYSTEM.replace("/node", "/other")), shown::add)).get().asString()
                    .contains("safe.yaml:4:1: processes", "Restart 'longhaul up'");
            assertThat(session.retry(file(SYSTEM.replace("-X POST", "-F a")), shown::add)).get().asString()
                    .contains("safe.yaml:7:", "option -F");
        }
    }

    @Test
    @Tag("long")
    void anEditEndsASetupThatKeepsFailing() throws Exception {
        try (RequestSession session = RequestSession.editable()) {
            deploy(SYSTEM.replace("/login,", "/logon, within: 10 min,"));
            SetupTrace start = cluster.names.trace().orElseThrow();
            FutureTask<Optional<String>> edit = new FutureTask<>(() -> {
                await().until(start::hasBegun);
                return session.retry(file(SYSTEM), shown::add);
            });
            new Thread(edit).start();

            assertThat(cluster.becomesUsable()).isFalse();
            assertThat(edit.get()).isEmpty();
            assertThat(inits).hasValue(1);
        }
    }

    @Test
    void showsTheExchangesWithoutSecrets() throws IOException {
        RequestSession session = RequestSession.showing(shown::add);
        try (session) {
            deploy(SYSTEM);
            assertThat(cluster.becomesUsable()).isTrue();
        }
        assertThat(String.join("\n", shown))
                .contains("> POST /init", "\"second\":\"(secret)\"", "< set-cookie: sid=(secret)", "kept ${secret.id}",
                        "> Cookie: sid=(secret)", "< {\"data\":\"longhaul-", "< 401\n  < denied", "< 404")
                .doesNotContain("walnut", "almond", "pecan", "cashew", "hazel", "\u001b");
    }

    @Test
    void onlyAnEditableClusterOutlivesAFailedSetup() throws IOException {
        RequestSession session = RequestSession.showing(shown::add);
        try (session) {
            deploy(SYSTEM.replace("/login,", "/logon, within: 1 ms,"));
            assertThatThrownBy(cluster::becomesUsable).hasMessageContaining("POST /logon");
        }
    }

    @Test
    void runningClientsGetTheTokenOfARepeatedLogin() throws Exception {
        deploy(SYSTEM);
        cluster.setUp();
        Dialect clients = cluster.dialect();

        assertThat(Logins.renew(cluster, cluster.system.setUp().get(1))).isTrue();

        assertThat(clients.request(new Call.Get("k", false, 0)).headers()).containsEntry("Cookie", "sid=pecan2");
    }
}
