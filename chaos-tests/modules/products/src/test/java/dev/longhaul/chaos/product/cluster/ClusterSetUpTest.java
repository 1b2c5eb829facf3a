package dev.longhaul.chaos.product.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Connectors;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Against a server of the test's own, which answers each request with the next of its answers. */
class ClusterSetUpTest {
    private static final String SYSTEM = """
            title: Made up
            version: 1
            licence: none
            processes:
              node:
                images: [none]
                ports: {api: clients}
                command: [/node]
            ready: {ask: GET /ready, within: 2 s}
            setup:
              - {ask: POST /init, keep: {token: /token}, within: 1 s}
              - {ask: POST /use, restart: yes, headers: {Token: "${secret.token}"}, where: {/in: "${node}"}, within: 1 s}
            roles: {polls: [{ask: GET /leader, every: 25 ms, leader: /leader}]}
            clients:
              operations:
                status: {ask: GET /leader, answers: [{is: done}]}
                put: {ask: PUT /key, answers: [{is: done}]}
                get: {ask: GET /key, answers: [{is: done}]}
            """;
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<String> answers = Collections.synchronizedList(new ArrayList<>());
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Token"));
            String[] answer = (answers.size() > 1 ? answers.remove(0) : answers.get(0)).split(" ", 2);
            byte[] body = answer[1].getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(Integer.parseInt(answer[0]), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ClusterNames names(SystemDescriptor system) {
        return new ClusterNames(system, new Loopback(1), "run", Optional.empty());
    }

    private static SystemDescriptor system() {
        return SystemReader.read("made-up.yaml", "made-up", Yaml.parse("made-up.yaml", SYSTEM));
    }

    private ClusterSetUp setUp(ClusterNames names) {
        return new ClusterSetUp(system(), names, List.of(server.getAddress()),
                new Connectors(
                        new Contact(system(), List.of(server.getAddress()), names::secrets, Optional.empty())));
    }

    @Test
    void aNewClusterIsAskedUntilItAnswersAndWhatItTellsIsUsedLater() throws InterruptedException {
        answers.addAll(
                List.of("503 {}", "200 {}", "200 {\"token\":\"t1\"}", "200 {\"in\":\"n7\"}", "200 {\"in\":\"n0\"}"));

        ClusterSetUp setUp = setUp(names(system()));
        setUp.ready(0, () -> true);
        setUp.run(() -> true);

        assertEquals(List.of("GET /ready null", "GET /ready null", "POST /init null", "POST /use t1", "POST /use t1"),
                asked);
    }

    @Test
    void aNodeThatStartsAgainIsAskedOnlyForWhatARestartNeeds() throws InterruptedException {
        answers.addAll(List.of("200 {}", "200 {\"in\":\"n0\"}"));
        ClusterNames names = names(system());
        names.keep("token", "t2");

        setUp(names).again(0, () -> true, (step, begun) -> asked.add("only waits: " + step.onlyWaits()));

        assertEquals(List.of("GET /ready null", "POST /use t2", "only waits: false"), asked);
        assertTrue(system().ready().onlyWaits());
    }

    @Test
    void aStepThatIsNeverAnsweredAsItShouldIsToldInOneLineWithoutSecrets() {
        answers.addAll(List.of("200 {\"token\":\"t3cret\"}", "500 {\"errors\":[\"bad\\n t3cret\"]}"));

        SystemFailure failure = assertThrows(SystemFailure.class, () -> setUp(names(system())).run(() -> true));

        assertTrue(failure.getMessage().contains("n0 did not give the expected response to POST /use"),
                failure.getMessage());
        assertTrue(failure.getMessage().contains("status 500"), failure.getMessage());
        assertFalse(failure.getMessage().contains("t3cret"), failure.getMessage());
        assertEquals(1, failure.getMessage().lines().count());
    }

    @Test
    void waitingForANodeEndsWithTheNode() {
        answers.add("503 {}");

        assertThrows(SystemFailure.class, () -> setUp(names(system())).ready(0, () -> false));

        assertEquals(1, asked.size());
    }
}
