package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.client.LonghaulClient;
import dev.longhaul.client.NotDoneException;
import dev.longhaul.client.UnknownOutcomeException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client against three nodes in this JVM. */
class LonghaulClientTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path temporary;

    private LocalNodes open(String... flags) throws IOException {
        List<String> all = new ArrayList<>(List.of("--election-timeout", "300-600"));
        all.addAll(List.of(flags));
        LocalNodes nodes = new LocalNodes(temporary, 3, all.toArray(String[]::new));
        Awaitility.await().atMost(PATIENCE).until(() -> nodes.leader() >= 0);
        return nodes;
    }

    private static URI uri(LocalNodes nodes, int id) {
        return URI.create("http://" + nodes.rest(id));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void itDoesWhatTheNodesDo() throws IOException {
        try (LocalNodes nodes = open(); LonghaulClient client = new LonghaulClient(List.of(uri(nodes, 0)), PATIENCE)) {
            assertEquals(Optional.empty(), client.get("a b/ü"));
            long version = client.put("a b/ü", "x");
            client.append("a b/ü", bytes("y"));
            assertEquals("xy", client.get("a b/ü").orElseThrow().text());
            assertEquals(OptionalLong.empty(), client.putIf("a b/ü", version, bytes("z")));
            version = client.get("a b/ü").orElseThrow().version();
            assertTrue(client.putIf("a b/ü", version, bytes("z")).getAsLong() > version);
            assertArrayEquals(bytes("z"), client.get("a b/ü").orElseThrow().value());
            assertEquals(-2, client.increment("n", -2));
            assertTrue(client.delete("n"));
            assertFalse(client.delete("n"));
            assertThrows(IllegalArgumentException.class, () -> client.increment("a b/ü", 1));
        }
    }

    /** P27 on real sockets: the first answer to each increment gets lost, and the client asks another node. */
    @Test
    void aWriteWhoseAnswerGotLostIsAppliedOnce() throws IOException {
        try (LocalNodes nodes = open();
                Forgetful forgetful = new Forgetful(nodes.rest(0), path -> path.startsWith("/kv/"));
                LonghaulClient client = new LonghaulClient(List.of(forgetful.uri(), uri(nodes, 1), forgetful.uri()),
                        PATIENCE)) {
            for (int i = 1; i <= 10; i++) {
                assertEquals(i, client.increment("n", 1));
            }
            assertEquals("10", client.get("n").orElseThrow().text());
        }
    }

    @Tag("extended")
    @Test
    void aLeaderThatGoesAwayCostsNoWriteAndDoublesNone() throws IOException {
        try (LocalNodes nodes = open();
                LonghaulClient client = new LonghaulClient(List.of(uri(nodes, 0), uri(nodes, 1), uri(nodes, 2)),
                        PATIENCE)) {
            assertEquals(1, client.increment("n", 1));
            nodes.stop(nodes.awaitLeader());
            assertEquals(2, client.increment("n", 1));
            assertEquals(3, client.increment("n", 1));
        }
    }

    @Tag("extended")
    @Test
    void whatIsNotDoneAndWhatIsUnknownAreTwoThings() throws IOException {
        URI nobody;
        try (LocalNodes nodes = open();
                Forgetful forgetful = new Forgetful(nodes.rest(0), path -> path.contains("/n"));
                LonghaulClient client = new LonghaulClient(List.of(forgetful.uri()), Duration.ofSeconds(3))) {
            nobody = uri(nodes, 2);
            client.put("known", "x");
            assertThrows(UnknownOutcomeException.class, () -> client.increment("n", 1));
            assertThrows(NotDoneException.class, () -> client.get("n"));
            assertEquals("1", nodes.read(1, "/kv/n").body());
        }
        try (LonghaulClient client = new LonghaulClient(List.of(nobody), Duration.ofSeconds(1))) {
            assertThrows(NotDoneException.class, () -> client.put("k", "v"));
        }
    }

    @Tag("extended")
    @Test
    void aSessionThatNobodyUsesIsClosedAndTheClientOpensAnother() throws IOException {
        try (LocalNodes nodes = open("--session-timeout", "1000");
                LonghaulClient client = new LonghaulClient(List.of(uri(nodes, 0)), PATIENCE)) {
            client.increment("n", 1);
            String opened = nodes.send(0, "POST", "/sessions", "").body();
            String session = opened.replaceAll("[^0-9]", "");
            // each try uses it, so they are further apart than its timeout
            Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(2500)).until(
                    () -> nodes.send(1, "PUT", "/kv/s", "x", "Longhaul-Once", session + "/1").statusCode() == 410);
            assertEquals(2, client.increment("n", 1));
        }
    }
}
