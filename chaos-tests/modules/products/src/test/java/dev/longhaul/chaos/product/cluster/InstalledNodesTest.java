package dev.longhaul.chaos.product.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.random.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Longhaul spares the credentials of an existing cluster, and leaves no token behind. */
class InstalledNodesTest {
    private static final String LOGIN = "/v1/auth/approle/login";
    private static final String REVOKE = "/v1/auth/token/revoke";

    @TempDir
    private Path folder;
    private final List<String> paths = new CopyOnWriteArrayList<>();
    private volatile int loginStatus = 200;
    private volatile CompletableFuture<Void> answering = CompletableFuture.completedFuture(null);
    private MadeUpStore server;

    private String serve(HttpExchange exchange, String body) {
        String path = exchange.getRequestURI().getPath();
        paths.add(path);
        answering.join();
        return (path.equals(LOGIN) ? loginStatus : 200) + " {\"auth\":{\"client_token\":\"s.chestnut\"}}";
    }

    private Deployment deploy(String more) throws IOException {
        server = new MadeUpStore();
        server.answerWith(this::serve);
        Files.writeString(folder.resolve("approle.yaml"), """
                like: openbao
                title: AppRole
                setup: [{ask: POST %s, keep: {token: /auth/client_token}, every: 1 h, within: 5 s}]
                """.formatted(LOGIN));
        InstalledSystem system = InstallationFile.read(Files.writeString(folder.resolve("trial.yaml"), """
                like: ./approle.yaml
                title: A trial
                version: "1"
                nodes: [{region: a, address: "http://127.0.0.1:1"}]
                secrets: {token: TOKEN}
                """ + more), name -> Optional.of("s.hazelnut"));
        return system.deploy(server, new NodeOptions(system.described().usual().orElseThrow(), "all"), new Streams(1));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String renew(Login login) {
        CompletableFuture<String> failure = new CompletableFuture<>();
        login.renew(failure::complete);
        return failure.join();
    }

    @Test
    void loginsAreNotProbedByDefault() throws IOException {
        Login login = deploy("").login().orElseThrow();

        assertThat(login.canProbe()).isFalse();
        assertThat(paths).isEmpty();
        assertThat(renew(login)).isEmpty();
    }

    @Test
    void theClusterFileCanAllowLoginProbes() throws IOException {
        assertThat(deploy("loginProbes: yes").login().orElseThrow().canProbe()).isTrue();
    }

    @Test
    void fewerProbesAwaitAnAnswerThanWouldLockTheRole() throws IOException {
        Login login = deploy("loginProbes: yes").login().orElseThrow();
        answering = new CompletableFuture<>();
        List<CompletableFuture<String>> open = new ArrayList<>();

        while (login.canProbe() && open.size() < 10) {
            CompletableFuture<String> failure = new CompletableFuture<>();
            login.probe(List.of(0), Duration.ofSeconds(30).toNanos(), failure::complete);
            open.add(failure);
        }
        answering.complete(null);

        assertThat(open).hasSize(4).extracting(CompletableFuture::join).containsOnly("");
        assertThat(login.canProbe()).isTrue();
    }

    @Test
    void refusedRenewalsStopBeforeALockout() throws IOException {
        Login login = deploy("").login().orElseThrow();
        paths.clear();
        loginStatus = 400;

        assertThat(List.of(renew(login), renew(login))).doesNotContain("");
        assertThat(paths).containsExactly(LOGIN, LOGIN, LOGIN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTokenIsRevokedOnceWhetherOrNotItsTrialGetsThatFar(boolean revokedInTrial) throws Exception {
        Deployment nodes = deploy("");
        Withdrawable token = nodes.withdrawables().get(0);
        token.grant(0, "token", Duration.ofSeconds(30));
        if (revokedInTrial) {
            token.withdraw(0, "token", Duration.ofSeconds(30));
        }

        nodes.end();

        assertThat(paths).containsOnlyOnce(REVOKE);
    }
}
