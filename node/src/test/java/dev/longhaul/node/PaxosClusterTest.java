package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.client.LonghaulClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that agree without a leader, over real sockets and files. */
class PaxosClusterTest {
    private static final String[] PAXOS = {"--protocol", "paxos"};

    @TempDir
    private Path directory;

    private static void await(LocalNodes nodes, int id, String field, String value) {
        Awaitility.await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertEquals(value, nodes.status(id, field)));
    }

    private static void awaitAll(LocalNodes nodes) {
        for (int id = 0; id < 3; id++) {
            await(nodes, id, "state", "Peer");
        }
    }

    private static void answers(String body, HttpResponse<String> answer) {
        assertEquals("200 " + body, answer.statusCode() + " " + answer.body());
    }

    @Test
    void everyOperationWorksAtEveryNode() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, 3, PAXOS)) {
            awaitAll(nodes);
            answers("{\"index\":1,\"version\":1}", nodes.send(0, "PUT", "/kv/a", "one"));
            answers("{\"index\":2,\"version\":2}", nodes.send(1, "POST", "/kv/a/append", "+two"));
            HttpResponse<String> read = nodes.get(2, "/kv/a");
            answers("one+two", read);
            assertEquals("\"2\"", read.headers().firstValue("ETag").orElseThrow());
            assertEquals("majority", read.headers().firstValue("Longhaul-Read").orElseThrow());
            assertTrue(read.headers().firstValue("Longhaul-Term").isEmpty());
            answers("{\"index\":1,\"version\":1,\"value\":5}", nodes.send(2, "POST", "/kv/n/increment", "5"));
            answers("{\"index\":2,\"version\":2,\"value\":6}", nodes.send(0, "POST", "/kv/n/increment", ""));

            assertEquals(412, nodes.send(0, "PUT", "/kv/a", "x", "If-Match", "\"1\"").statusCode());
            answers("{\"index\":3,\"version\":3}", nodes.send(1, "PUT", "/kv/a", "x", "If-Match", "\"1\", \"2\""));
            answers("{\"index\":4,\"version\":4}", nodes.send(2, "DELETE", "/kv/a", ""));
            assertEquals(404, nodes.get(0, "/kv/a").statusCode());
            assertEquals(404, nodes.send(0, "DELETE", "/kv/a", "").statusCode());
            answers("{\"index\":5,\"version\":5}", nodes.send(0, "PUT", "/kv/a", "y", "If-None-Match", "*"));
            assertEquals("true", nodes.get(0, "/kv/a?read=stale").headers().firstValue("Longhaul-Stale").orElseThrow());
        }
    }

    /** Conflicts stand where Raft has term and leader. */
    @Test
    void theStatusTellsConflictsAndNoLeader() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, 3, PAXOS)) {
            awaitAll(nodes);
            nodes.send(0, "PUT", "/kv/a", "one");
            nodes.send(1, "PUT", "/kv/a", "two");
            String status = nodes.get(1, "/status").body();
            assertTrue(status.contains("\"handed_on\":1,"), status);
            assertTrue(!status.contains("term") && !status.contains("leader"), status);
            assertEquals(501, nodes.send(0, "POST", "/sessions", "").statusCode());
            assertEquals(501, nodes.send(0, "PUT", "/kv/a", "x", "Longhaul-Once", "1/1").statusCode());
            assertEquals(501, nodes.send(0, "POST", "/leader", "").statusCode());
            assertEquals(501, nodes.get(0, "/members").statusCode());
        }
    }

    @Tag("extended")
    @Test
    void twoOfThreeGoOnAndAllIsThereAfterRestarts() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, 3, "--protocol", "paxos", "--segment-bytes", "65536")) {
            awaitAll(nodes);
            String long1 = "x".repeat(20_000);
            for (int i = 0; i < 20; i++) {
                assertEquals(200, nodes.send(i % 3, "PUT", "/kv/key" + i % 4, long1 + i).statusCode());
            }
            nodes.stop(0);
            answers("{\"index\":6,\"version\":6}", nodes.send(1, "PUT", "/kv/key0", "last"));
            nodes.stop(1);
            nodes.stop(2);
            for (int id = 0; id < 3; id++) {
                nodes.start(id);
            }
            answers("last", nodes.get(0, "/kv/key0"));
            answers(long1 + 19, nodes.get(1, "/kv/key3"));
        }
        try (Stream<Path> files = Files.list(directory.resolve("node-1/paxos"))) {
            assertTrue(files.anyMatch(file -> file.getFileName().toString().startsWith("snapshot-")));
        }
    }

    @Tag("extended")
    @Test
    void theClientWorksWithoutSessions() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, 3, PAXOS)) {
            awaitAll(nodes);
            List<URI> all = Stream.of(0, 1, 2).map(id -> URI.create("http://" + nodes.rest(id))).toList();
            try (LonghaulClient client = new LonghaulClient(all, Duration.ofSeconds(20))) {
                assertEquals(1, client.put("a", "one"));
                assertEquals(OptionalLong.empty(), client.putIf("a", 7, new byte[0]));
                assertEquals(3, client.increment("n", 3));
                nodes.stop(0);
                assertEquals("one", client.get("a").orElseThrow().text());
                assertEquals(5, client.increment("n", 2));
                assertTrue(client.delete("a"));
            }
        }
    }

    @Test
    void nothingIsToldBeforeItIsDurable() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, 3, "--protocol", "paxos", "--fault-injection", "on")) {
            awaitAll(nodes);
            assertEquals(200, nodes.send(0, "PUT", "/kv/a", "one").statusCode());
            assertEquals(200, nodes.send(0, "PUT", "/faults/disk?stalled=true", "").statusCode());
            assertEquals(504, nodes.send(0, "PUT", "/kv/a", "two", "Longhaul-Timeout-Ms", "500").statusCode());
            answers("one", nodes.get(1, "/kv/a"));
            assertEquals(200, nodes.send(0, "PUT", "/faults/disk?stalled=false", "").statusCode());
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> answers("two", nodes.get(1, "/kv/a")));
        }
    }

    @Test
    void aNodeWithoutItsDataTakesNoPart() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, 3, PAXOS)) {
            awaitAll(nodes);
            nodes.send(0, "PUT", "/kv/a", "one");
            nodes.stop(0);
            Files.move(directory.resolve("node-0"), directory.resolve("lost"));
            nodes.start(0);
            await(nodes, 0, "state", "Waiting");
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .until(() -> nodes.get(0, "/status").body().contains("will never vote again"));
            assertEquals(503, nodes.get(0, "/kv/a").statusCode());
            answers("one", nodes.get(1, "/kv/a"));
            nodes.stop(0);
            Files.move(directory.resolve("node-0"), directory.resolve("empty"));
            Files.move(directory.resolve("lost"), directory.resolve("node-0"));
            nodes.start(0);
            answers("one", nodes.get(0, "/kv/a"));
        }
    }

    @Test
    void nodesOfTwoProtocolsRefuseEachOther() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory, PAXOS, 3)) {
            nodes.start(0);
            nodes.start(1);
            nodes.start(2, "--protocol", "raft");
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> nodes.remarks.stream()
                    .anyMatch(text -> text.startsWith("0: node 2") && text.contains("Restart that node with"
                            + " --protocol paxos")));
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> nodes.remarks.stream()
                    .anyMatch(text -> text.startsWith("2: node 0") && text.contains("Restart that node with"
                            + " --protocol raft")));
            assertEquals("Waiting", nodes.status(0, "state"));
        }
        LocalNodes other = new LocalNodes(directory, new String[]{"--protocol", "raft"}, 3);
        assertTrue(assertThrows(BadConfig.class, () -> other.start(0)).getMessage()
                .contains("contains data written with --protocol paxos"));
        assertTrue(assertThrows(BadConfig.class, () -> other.start(2, PAXOS)).getMessage()
                .contains("contains data written with --protocol raft"));
        other.close();
    }
}
