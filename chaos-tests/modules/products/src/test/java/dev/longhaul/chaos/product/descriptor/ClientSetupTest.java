package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.results.record.Probe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins, declared keys and reasons, against a local server with sessions. */
class ClientSetupTest {
    private static final String HEAD = "regions: {1: safe}\n";
    private static final String CLIENTS = "clients: {connect: 'safe:80', headers: {X-Token: '${secret.TOKEN}'}}\n";
    private static final String LOGIN = "setup: [{ask: POST /login, keep: {TOKEN: body}, every: 1 h}]\n";
    private static final String REQUESTS = """
            write: {ask: "PUT /${key}", body: "${value}"}
            read: {ask: "GET /${key}"}
            """;

    private final Set<String> tokens = ConcurrentHashMap.newKeySet();
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private final List<String> batches = new CopyOnWriteArrayList<>();
    private final List<Probe> renewals = new CopyOnWriteArrayList<>();
    private final AtomicInteger logins = new AtomicInteger();
    private volatile int rejection = 401;
    private volatile boolean oneSession;
    private volatile int loginStatus = 200;
    private MockedProject safe;

    private String serve(HttpExchange exchange, String body) {
        String path = exchange.getRequestURI().getPath();
        if (path.equals("/login")) {
            return loginStatus == 200 ? "200 " + logIn() : loginStatus + " no";
        } else if (!tokens.contains(exchange.getRequestHeaders().getFirst("X-Token"))) {
            return rejection + " no";
        } else if (path.equals("/declare")) {
            batches.add(body);
            return "201 ok";
        } else if (path.equals("/busy")) {
            return "409 a text that no reason may quote";
        } else if (exchange.getRequestMethod().equals("PUT")) {
            values.put(path, body);
            return "200 ok";
        }
        return values.containsKey(path) ? "200 " + values.get(path) : "404 no";
    }

    private String logIn() {
        if (oneSession) {
            tokens.clear();
        }
        String token = "walnut" + logins.incrementAndGet();
        tokens.add(token);
        return token;
    }

    private void start(String file) throws IOException, InterruptedException {
        safe = new MockedProject(MockedProject.of("safe"), HEAD + file, this::serve);
        safe.setUp(Map.of());
        safe.keepSessions(renewals::add);
    }

    private String probeLogin() {
        CompletableFuture<String> failure = new CompletableFuture<>();
        safe.cluster.login().orElseThrow().probe(List.of(0), MockedProject.TIMEOUT, failure::complete);
        return failure.join();
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(safe).ifPresent(MockedProject::close);
    }

    @ParameterizedTest
    @CsvSource({"401, '', DONE", "403, '', DONE", "419, ', expired: {status: 419}', DONE", "419, '', UNKNOWN"})
    void aClientLogsInAgainAndRepeatsItsRequest(int status, String named, String outcome) throws Exception {
        rejection = status;
        start(CLIENTS.replace("}}\n", "}" + named + "}\n") + LOGIN + REQUESTS);
        tokens.clear();

        assertThat(safe.put("a", "1")).isEqualTo(outcome);
        assertThat(renewals).extracting(Probe::reason)
                .isEqualTo(outcome.equals("DONE") ? List.of("" + status) : List.of());
    }

    @Test
    void aLoginProbeLeavesTheClientsTheirToken() throws Exception {
        start(CLIENTS + LOGIN + REQUESTS);
        String token = safe.cluster.secrets().get("TOKEN");

        assertThat(probeLogin()).isEmpty();
        loginStatus = 503;
        assertThat(probeLogin()).isEqualTo("503 from setup[1]");
        assertThat(safe.cluster.secrets()).containsEntry("TOKEN", token);
        assertThat(safe.cluster.login().orElseThrow().canProbe()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 403})
    void oneRefusalEndsTheLoginProbesIfTheTokenWorks(int status) throws Exception {
        start(CLIENTS + LOGIN + REQUESTS);
        safe.requests.clear();
        loginStatus = status;

        assertThat(List.of(probeLogin(), probeLogin())).containsOnly(status + " from setup[1]");
        assertThat(safe.requests).containsOnlyOnce("POST /login");
        assertThat(safe.cluster.login().orElseThrow().canProbe()).isFalse();
    }

    @Test
    void refusalsDuringAnOutageEndTheLoginProbesOnlyBeforeALockout() throws Exception {
        start(CLIENTS + LOGIN + REQUESTS);
        tokens.clear();
        loginStatus = 403;
        probeLogin();
        probeLogin();
        loginStatus = 200;
        assertThat(probeLogin()).isEmpty();
        safe.requests.clear();
        loginStatus = 403;

        Stream.generate(this::probeLogin).limit(6).forEach(failure -> assertThat(failure).startsWith("403"));

        assertThat(safe.requests).filteredOn("POST /login"::equals).hasSize(3);
    }

    @Test
    void aFileCanTurnLoginProbesOffAndKeepItsLogin() throws Exception {
        start(CLIENTS.replace("}}\n", "}, loginProbes: no}\n") + LOGIN + REQUESTS);

        assertThat(safe.cluster.login().orElseThrow().canProbe()).isFalse();
        assertThat(logins).hasValue(1);
        tokens.clear();
        assertThat(safe.put("a", "1")).isEqualTo("DONE");
    }

    @Test
    void loginsAreNotProbedIfEachEndsThePreviousSession() throws Exception {
        oneSession = true;
        start(CLIENTS + LOGIN + REQUESTS);

        assertThat(safe.cluster.login().orElseThrow().canProbe()).isFalse();
        assertThat(safe.put("a", "1")).isEqualTo("DONE");
        assertThat(renewals).isEmpty();
    }

    @Test
    void aLoginWithoutItsCredentialIsNotSent() throws IOException {
        safe = new MockedProject(MockedProject.of("safe"), HEAD + CLIENTS + REQUESTS + """
                setup:
                  - {ask: POST /init, keep: {KEY: body}}
                  - {ask: POST /login, body: "${secret.KEY}", keep: {TOKEN: body}, every: 1 h}
                """, this::serve);

        assertThat(safe.cluster.login()).isEmpty();
        assertThat(safe.requests).isEmpty();
    }

    @Test
    void aReasonHasTheStatusAndThePlaceButNoText() throws Exception {
        start(CLIENTS + LOGIN + """
                write:
                  - {ask: "PUT /${key}", body: "${value}"}
                  - {ask: POST /busy}
                  - {if: 409, ask: GET /absent}
                read: {ask: "GET /${key}"}
                """);

        assertThat(safe.put("a", "1")).isEqualTo("UNKNOWN");
        assertThat(safe.reasons).containsExactly("404 from write[3] after 409 from write[2]");
    }

    @Test
    void clientsUseOnlyDeclaredKeys() throws Exception {
        start(CLIENTS + LOGIN + REQUESTS
                + "declare: {ask: POST /declare, body: '[${keys}]', each: '\"${key}\"', separator: ','}");
        safe.cluster.declaredKeys().orElseThrow().reserve(150);
        List<String> declared = new ArrayList<>();
        batches.forEach(batch -> HttpAnswer.of(200, batch).json().forEach(key -> declared.add("/" + key.asText())));

        assertThat(List.of(safe.put("a", "1"), safe.put("b", "2"), safe.put("a", "3"))).containsOnly("DONE");
        assertThat(Stream.of("a", "b", "c").map(safe::get)).containsExactly("DONE 3", "DONE 2", "ABSENT");
        assertThat(declared).hasSize(200).doesNotHaveDuplicates().containsAll(values.keySet());
        assertThat(batches).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clients: {connect: 'safe:80'}                         | declare: {ask: POST /d}             | use ${keys}
            clients: {connect: 'safe:80'}       | declare: {ask: POST /d, body: '${keys}', each: x}     | use ${key}.
            clients: {connect: 'safe:80', expired: {status: 419}} | title: No login                     | Add 'every'
            """)
    void aMistakeNamesItsFix(String clients, String more, String fix) {
        assertThatThrownBy(() -> MockedProject.descriptor(MockedProject.of("safe"),
                HEAD + clients + "\n" + REQUESTS + more)).hasMessageContaining(fix);
    }
}
