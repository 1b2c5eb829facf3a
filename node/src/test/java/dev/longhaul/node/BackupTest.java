package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.Bytes;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.ServerId;
import dev.longhaul.raft.Write;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bulk writes, backups, restores and compaction on request. */
class BackupTest {
    private static final String[] FLAGS = {"--election-timeout", "300-600"};

    @TempDir
    private Path temporary;

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().pollDelay(Duration.ZERO).ignoreExceptions().atMost(Duration.ofSeconds(60)).until(condition);
    }

    private static void write(LocalNodes nodes, int node, String method, String path, String body) {
        await(() -> nodes.send(node, method, path, body, "Longhaul-Timeout-Ms", "3000").statusCode() == 200);
    }

    private static String keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> "\"k" + i + "\":\"" + "v".repeat(1000) + i + "\"")
                .collect(Collectors.joining(",", "{", "}"));
    }

    private Path backUp(LocalNodes nodes, int node, String query) {
        Path file = temporary.resolve("backup");
        await(() -> {
            try (InputStream in = URI.create("http://" + nodes.rest(node) + "/snapshot" + query).toURL().openStream()) {
                Files.write(file, in.readAllBytes());
                return true;
            }
        });
        return file;
    }

    private static String restore(int node, Path backup, Path cluster) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Restore.run(new String[]{Integer.toString(node), "--from", backup.toString(), "--data-dir",
                cluster.resolve("node-" + node).toString()}, new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Tag("extended")
    @Test
    void aFollowersBackupBecomesANewClusterThatOverridesASurvivingOldNode() throws IOException {
        Path old = temporary.resolve("old");
        Path backup;
        String version;
        try (LocalNodes nodes = new LocalNodes(old, 3, FLAGS)) {
            write(nodes, 0, "POST", "/kv", keys(256));
            await(() -> nodes.leader() >= 0);
            backup = backUp(nodes, (nodes.leader() + 1) % 3, "");
            version = nodes.read(0, "/kv/k7").headers().firstValue("ETag").orElseThrow();
            write(nodes, 0, "PUT", "/kv/later", "lost");
            assertEquals("lost", nodes.read(2, "/kv/later?read=follower").body());
        }
        Path restored = temporary.resolve("new");
        assertTrue(restore(0, backup, restored).contains("keys 256"));
        restore(1, backup, restored);
        Files.move(old.resolve("node-2"), restored.resolve("node-2"));
        try (LocalNodes nodes = new LocalNodes(restored, 3, FLAGS)) {
            for (int node = 0; node < 3; node++) {
                assertEquals("v".repeat(1000) + 255, nodes.read(node, "/kv/k255?read=follower").body());
                assertEquals(404, nodes.read(node, "/kv/later?read=follower").statusCode());
            }
            assertEquals(version, nodes.read(0, "/kv/k7").headers().firstValue("ETag").orElseThrow());
            write(nodes, 2, "PUT", "/kv/new", "v");
        }
    }

    @Test
    void aRestoreRefusesDamagedFilesAndExistingData() throws IOException {
        Path old = temporary.resolve("old");
        Path backup;
        String index;
        try (LocalNodes nodes = new LocalNodes(old, 1, FLAGS)) {
            write(nodes, 0, "POST", "/kv", keys(200));
            backup = backUp(nodes, 0, "");
            index = nodes.send(0, "POST", "/snapshot", "").body().replaceAll("\\D", "");
            await(() -> nodes.status(0, "snapshot_index").equals(index));
        }
        assertTrue(assertThrows(BadConfig.class, () -> restore(0, backup, old)).getMessage().contains("not empty"));
        byte[] intact = Files.readAllBytes(backup);
        byte[] flipped = intact.clone();
        flipped[flipped.length / 2] ^= 1;
        byte[] snapshot = Files.readAllBytes(old.resolve("node-0").resolve(SnapshotFiles.name(Long.parseLong(index))));
        Path target = temporary.resolve("new");
        for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, SnapshotWriter.BLOCK), new byte[0], new byte[8],
                snapshot, "{\"error\":\"no leader\"}".getBytes(StandardCharsets.UTF_8))) {
            Files.write(backup, damaged);
            assertTrue(assertThrows(CannotStart.class, () -> restore(0, backup, target)).getMessage()
                    .contains("Nothing was restored"));
            assertFalse(Files.exists(target));
        }
    }

    @Tag("extended")
    @Test
    void aNodeSendsOneBackupAtATimeAndRecoversFromAnAbandonedOne() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary.resolve("old"), 1, FLAGS)) {
            // more than the socket buffers hold
            for (int key = 0; key < 16; key++) {
                write(nodes, 0, "PUT", "/kv/" + key, "v".repeat(KeyOperation.MAX_VALUE));
            }
            try (Socket slow = new Socket()) {
                slow.setReceiveBufferSize(4096);
                slow.connect(nodes.rest(0).socket());
                slow.getOutputStream().write("GET /snapshot HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                assertEquals("HTTP/1.1 200", new String(slow.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
                assertEquals(503, nodes.get(0, "/snapshot").statusCode());
                write(nodes, 0, "PUT", "/kv/meanwhile", "v");
            }
            write(nodes, 0, "HEAD", "/snapshot", "");
            assertTrue(restore(0, backUp(nodes, 0, ""), temporary.resolve("new")).contains("keys 17"));
        }
    }

    @Tag("extended")
    @Test
    void aFollowerInstallsASnapshotAfterCompactionAndServesAStaleBackupAlone() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary.resolve("old"), 3, FLAGS)) {
            await(() -> nodes.leader() >= 0 && !nodes.get(2, "/status").body().contains("waits_for"));
            nodes.stop(2);
            write(nodes, 0, "POST", "/kv", keys(200));
            for (int node : List.of(0, 1)) {
                nodes.read(node, "/kv/k0?read=follower");
                long index = Long.parseLong(nodes.send(node, "POST", "/snapshot", "").body().replaceAll("\\D", ""));
                await(() -> Long.parseLong(nodes.status(node, "snapshot_index")) >= index);
            }
            nodes.start(2);
            await(() -> nodes.status(2, "snapshots_installed").equals("1"));
            nodes.stop(0);
            nodes.stop(1);
            assertTrue(nodes.send(2, "GET", "/snapshot", "", "Longhaul-Timeout-Ms", "100").statusCode() >= 503);
            assertTrue(restore(0, backUp(nodes, 2, "?stale=true"), temporary.resolve("new")).contains("keys 200"));
        }
    }

    @Test
    void theLogMayGrowToAQuarterOfALargeSnapshot() throws IOException {
        try (FileStorage storage = FileStorage.open(temporary, new ServerId(0), 65_536).storage()) {
            SnapshotThread thread = new SnapshotThread(storage, new Inbox());
            append(storage, 1);
            assertTrue(thread.isDue());
            storage.use(storage.snapshots().write(1, 1, Bytes.EMPTY, out -> out.write(new byte[1_000_000])));
            append(storage, 2);
            append(storage, 3);
            assertFalse(thread.isDue());
            append(storage, 4);
            assertTrue(thread.isDue());
        }
    }

    private static void append(FileStorage storage, long index) throws IOException {
        storage.write(new Write(index, Optional.empty(), OptionalLong.empty(),
                List.of(new Entry(index, 1, Entry.Kind.COMMAND, Bytes.of(new byte[100_000])))));
    }

    @Test
    void anInvalidBulkWriteWritesNothingAndPaxosHasNoBackup() throws IOException {
        try (LocalNodes nodes = new LocalNodes(temporary, 1, "--protocol", "paxos")) {
            for (String body : List.of("", "{}", "[]", "{\"k0\":1}", "{\"k0\":\"v\"", "{\"k0\":\"v\"}{}",
                    "{\"k0\":\"v\",\"\":\"v\"}", "{\"k0\":\"v\",\"k0\":\"w\"}", keys(257))) {
                assertEquals(400, nodes.send(0, "POST", "/kv", body).statusCode(), body);
            }
            assertEquals(400, nodes.send(0, "POST", "/kv", keys(1), "If-Match", "*").statusCode());
            assertEquals(404, nodes.read(0, "/kv/k0").statusCode());
            write(nodes, 0, "POST", "/kv", keys(2));
            assertEquals("v".repeat(1000) + 1, nodes.read(0, "/kv/k1").body());
            assertEquals(501, nodes.get(0, "/snapshot").statusCode());
        }
    }
}
