package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** First members whose data directories are empty, of new clusters and of others, all started by the command that they always had. */
class LostDataTest {
    private static final String[] FLAGS = {"--election-timeout", "300-600"};

    @TempDir
    private Path temporary;

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60)).until(condition);
    }

    private static void put(LocalNodes nodes, int asked, String key) {
        await(() -> nodes.send(asked, "PUT", "/kv/" + key, "v", "Longhaul-Timeout-Ms", "3000").statusCode() == 200);
    }

    private void lose(int id) throws IOException {
        Files.move(temporary.resolve("node-" + id), Files.createTempDirectory(temporary, "lost").resolve("data"));
    }

    private static boolean waitsFor(LocalNodes nodes, int id, String what) {
        return nodes.status(id, "waits_for").startsWith(what);
    }

    private static boolean votes(LocalNodes nodes, int id) {
        return !nodes.get(id, "/status").body().contains("waits_for");
    }

    /** Node 2 was away when the write was acknowledged by the other two, of which one has lost it. */
    @Tag("long")
    @Test
    void anEmptyMemberDoesNotVoteBeforeItHasWhatWasCommitted() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, FLAGS)) {
            put(nodes, 0, "first");
            // two may have begun the cluster before it heard that it is a new one
            await(() -> votes(nodes, 1));
            nodes.stop(2);
            put(nodes, 0, "precious");
            nodes.stop(0);
            nodes.stop(1);
            lose(1);
            nodes.start(1);
            nodes.start(2);
            await(() -> nodes.remarks.stream().anyMatch(said -> said.startsWith("1: this node cannot vote yet."
                    + " It is waiting for a leader, because --data-dir " + temporary.resolve("node-1")
                    + " was empty and there is data on node 2")
                    && said.contains("Start node 0")));
            assertEquals("null", nodes.status(2, "leader"));
            nodes.start(0);
            assertEquals("v", nodes.read(1, "/kv/precious").body());
            await(() -> votes(nodes, 1));
            nodes.stop(0);
            put(nodes, 1, "last");
        }
    }

    /** Whoever runs it decides what is given up: the node that still has data begins a cluster of one, and the others join it. */
    @Tag("long")
    @Test
    void aMajorityWithoutDataBeginsNoNewCluster() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 3, FLAGS)) {
            put(nodes, 0, "precious");
            for (int id = 0; id < 3; id++) {
                nodes.stop(id);
            }
            lose(1);
            lose(2);
            nodes.start(1);
            nodes.start(2);
            await(() -> waitsFor(nodes, 1, "node 0 to respond") && waitsFor(nodes, 2, "node 0 to respond"));
            nodes.start(0);
            await(() -> waitsFor(nodes, 1, "a leader") && waitsFor(nodes, 2, "a leader"));
            assertEquals("null", nodes.status(0, "leader"));
        }
        lose(1);
        try (LocalNodes nodes = new LocalNodes(temporary, 1, FLAGS)) {
            assertEquals("v", nodes.read(0, "/kv/precious").body());
            nodes.join(1);
            assertEquals("v", nodes.read(1, "/kv/precious").body());
        }
    }

    /** It was not told of the others, but they reach it before it would lead. */
    @Tag("long")
    @Test
    void theFirstMemberOfAClusterThatHasGrownBeginsNoNewOne() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 1, "--election-timeout", "1000-2000")) {
            nodes.join(1);
            nodes.join(2);
            await(() -> nodes.get(0, "/members").body().replaceAll("[^a-z]", "").split("voter", -1).length == 4);
            put(nodes, 1, "precious");
            nodes.stop(0);
            lose(0);
            nodes.start(0);
            assertEquals("v", nodes.read(0, "/kv/precious").body());
            await(() -> votes(nodes, 0));
        }
    }

    /** Each starts when the one before has waited for long, and the first is started twice. */
    @Tag("long")
    @Test
    void aNewClusterBeginsWhenAllItsMembersAreThere() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, FLAGS, 3)) {
            nodes.start(0);
            await(() -> waitsFor(nodes, 0, "node 1 and node 2 to respond"));
            nodes.stop(0);
            nodes.start(0);
            nodes.start(1);
            await(() -> waitsFor(nodes, 0, "node 2 to respond") && waitsFor(nodes, 1, "node 2 to respond"));
            nodes.start(2);
            put(nodes, 0, "first");
            await(() -> nodes.leader() >= 0);
            assertTrue(nodes.remarks.isEmpty(), nodes.remarks::toString);
        }
    }

    /** Nodes of the first release ask nobody whether the cluster is new, and answer who does. */
    @Tag("long")
    @Test
    void aNewClusterMayHaveNodesOfTheFirstRelease() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, FLAGS, 3)) {
            nodes.start(0);
            nodes.start(1);
            nodes.start(2, ReleasedNode::start);
            put(nodes, 0, "first");
        }
    }
}
