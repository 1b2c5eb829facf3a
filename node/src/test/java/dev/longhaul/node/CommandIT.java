package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command as a person meets it: what it prints, and its exit codes. */
class CommandIT {
    @TempDir
    private Path temporary;

    private NodeProcess start(String... more) throws IOException {
        String[] args = {"0", "--listen", "127.0.0.1:0", "--rest", "127.0.0.1:0", "--data-dir",
                temporary.resolve("data").toString()};
        String[] all = java.util.Arrays.copyOf(args, args.length + more.length);
        System.arraycopy(more, 0, all, args.length, more.length);
        return new NodeProcess(all);
    }

    private static void assertRefused(NodeProcess node, int exitCode, String start) throws IOException {
        String line = node.line();
        assertTrue(line.startsWith("longhaul-node: " + start), line);
        assertNull(node.line());
        assertEquals(exitCode, node.waitFor());
    }

    @Test
    void itSaysWhenItIsReadyAndStopsAtSigterm() throws IOException {
        NodeProcess node = start();
        String ready = node.line();
        try {
            assertTrue(
                    ready.matches(
                            "longhaul-node 0 ready: rest 127.0.0.1:[0-9]+ peers 127.0.0.1:[0-9]+ data .* seed [0-9]+"),
                    ready);
            node.terminate();
            int exitCode = node.waitFor();
            assertTrue(exitCode == 0 || exitCode == 143, "exit code " + exitCode);
            assertNull(node.line());
        } finally {
            node.kill();
        }
    }

    @Test
    void badSettingsEndItWithTwo() throws IOException {
        assertRefused(start("--heartbeat", "800"), 2,
                "--heartbeat 800: the heartbeat interval must be shorter than the minimum election timeout");
    }

    @Tag("extended")
    @Test
    void anAddressInUseEndsItWithThree() throws IOException {
        NodeProcess node = start();
        try {
            Address rest = NodeProcess.address(node.line(), "rest");
            assertRefused(new NodeProcess("1", "--listen", "127.0.0.1:0", "--rest", rest.toString(), "--data-dir",
                    temporary.resolve("other").toString()), 3, "--rest " + rest + ": cannot listen on this address");
        } finally {
            node.kill();
        }
    }

    @Tag("long")
    @Test
    void aDamagedLogEndsItWithFour() throws IOException {
        NodeProcess node = start();
        node.line();
        node.kill();
        Path log = temporary.resolve("data").resolve(LogSegment.name(1));
        byte[] content = Files.readAllBytes(log);
        content[2] ^= 1;
        Files.write(log, content);
        assertRefused(start(), 4, log + " at byte 0: the segment header is corrupt");
    }

    @Tag("long")
    @Test
    void theDataOfAnotherNodeEndsItWithTwo() throws IOException {
        NodeProcess node = start();
        node.line();
        node.kill();
        assertRefused(new NodeProcess("1", "--listen", "127.0.0.1:0", "--rest", "127.0.0.1:0", "--data-dir",
                temporary.resolve("data").toString()), 2,
                "--data-dir " + temporary.resolve("data") + ": the directory belongs to node 0, but this is node 1");
    }

    private static HttpResponse<String> ask(String method, Address rest, int key, byte[] body) throws Exception {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://" + rest + "/kv/k" + key))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Tag("extended")
    @Test
    void aNodeWhoseMemoryIsFullSaysSoAndTakesWritesAgainWhenThereIsRoom() throws Exception {
        NodeProcess node = new NodeProcess(List.of("-Xmx64m"), "0", "--peers", "0=127.0.0.1:1", "--listen",
                "127.0.0.1:0", "--rest", "127.0.0.1:0", "--data-dir", temporary.resolve("data").toString());
        try {
            Address rest = NodeProcess.address(node.line(), "rest");
            byte[] value = new byte[KeyOperation.MAX_VALUE];
            Awaitility.await().until(() -> ask("PUT", rest, 0, value).statusCode() == 200);
            int stored = 1;
            HttpResponse<String> answer = ask("PUT", rest, stored, value);
            while (answer.statusCode() == 200 && stored < 100) {
                stored++;
                answer = ask("PUT", rest, stored, value);
            }
            assertEquals(503, answer.statusCode());
            assertTrue(answer.body().contains("the node's memory is full"), answer.body());
            for (int key = 0; key < stored; key++) {
                assertEquals(200, ask("DELETE", rest, key, new byte[0]).statusCode(), "key " + key);
            }
            Awaitility.await().atMost(Duration.ofSeconds(30))
                    .until(() -> ask("PUT", rest, 0, new byte[1000]).statusCode() == 200);
        } finally {
            node.kill();
        }
    }
}
