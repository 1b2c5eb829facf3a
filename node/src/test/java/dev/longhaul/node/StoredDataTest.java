package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The node opens the data directories that release 3f0dd075 wrote: three of a Paxos cluster, and one of a single Raft
 * node. Each directory has a snapshot and a log after it.
 */
class StoredDataTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        try (ZipInputStream zip = new ZipInputStream(getClass().getResourceAsStream("/released/3f0dd075-data.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(directory.resolve(entry.getName()));
                } else {
                    Files.copy(zip, directory.resolve(entry.getName()));
                }
            }
        }
    }

    @Tag("long")
    @Test
    void aPaxosClusterKeepsItsValuesVersionsAndTombstones() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory.resolve("paxos"), 3, "--protocol", "paxos")) {
            for (int id = 0; id < 3; id++) {
                assertEquals("5", nodes.status(id, "keys"), "keys that node " + id + " read from its own disk");
            }
            for (int id = 0; id < 3; id++) {
                assertValues(nodes, id);
            }
            assertEquals("\"12\"", version(nodes.read(1, "/kv/large")));
            assertEquals(200, nodes.send(2, "PUT", "/kv/deleted", "again").statusCode());
            assertEquals("\"3\"", version(nodes.read(2, "/kv/deleted")));
        }
    }

    @Test
    void aRaftNodeKeepsItsValuesVersionsAndSessions() throws IOException {
        try (LocalNodes nodes = new LocalNodes(directory.resolve("raft"), 1, "--election-timeout", "150-300")) {
            assertValues(nodes, 0);
            assertNotEquals("0", nodes.status(0, "snapshot_index"));
            assertEquals("\"18\"", version(nodes.read(0, "/kv/large")));
            assertEquals(200, nodes.send(0, "POST", "/kv/counter/increment", "", "Longhaul-Once", "21/1").statusCode());
        }
    }

    private static void assertValues(LocalNodes nodes, int id) {
        assertEquals("in the snapshot", nodes.read(id, "/kv/early").body());
        assertEquals("in the log", nodes.read(id, "/kv/late").body());
        assertEquals("x".repeat(9000), nodes.read(id, "/kv/large").body());
        assertEquals("2", nodes.read(id, "/kv/counter").body());
        assertEquals(404, nodes.read(id, "/kv/deleted").statusCode());
    }

    private static String version(HttpResponse<String> response) {
        return response.headers().firstValue("ETag").orElse("no ETag in " + response);
    }
}
