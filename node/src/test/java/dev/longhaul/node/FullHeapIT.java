package dev.longhaul.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.EventLoopGroup;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that runs out of memory exits with code 4, even if the heap has no room left for the message. */
@Tag("extended")
class FullHeapIT {
    @TempDir
    private Path directory;

    /** With {@code --help} no event loop runs, so only the handler of uncaught errors can end the process. */
    @ParameterizedTest
    @CsvSource({"heap, --protocol=paxos", "heap, --help", "socket-thread, --protocol=raft"})
    void theNodeExitsAndSaysWhy(String failure, String flag) throws Exception {
        Path log = directory.resolve("log");
        String classPath = System.getProperty("longhaul.jar", "target/longhaul-node.jar") + File.pathSeparator
                + "target/test-classes";
        Process node = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx24m", "-cp", classPath, Filler.class.getName(),
                failure, "0", flag, "--peers", "0=127.0.0.1:1", "--listen", "127.0.0.1:0", "--rest",
                "127.0.0.1:0", "--data-dir", directory.resolve("data").toString())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(node.waitFor(60, TimeUnit.SECONDS), "the node hangs");
        } finally {
            node.destroyForcibly();
        }
        List<String> lines = Files.readAllLines(log);
        assertEquals(4, node.exitValue(), lines.toString());
        assertTrue(lines.get(lines.size() - 1).contains("out of memory"), lines.toString());
    }

    /** Starts a node, then fills its heap or fails a task on a socket thread, where Netty catches the error. */
    static final class Filler {
        private static Object[] kept;

        private Filler() {
        }

        public static void main(String[] args) {
            Main.main(Arrays.copyOfRange(args, 1, args.length));
            if (args[0].equals("socket-thread")) {
                EventLoopGroup sockets = SocketThreads.group("test");
                sockets.execute(() -> kept = new Object[100_000_000]);
            } else {
                fill();
            }
        }

        /** Ends with the error of the smallest allocation that fails. */
        private static void fill() {
            for (int size = 1 << 16;;) {
                try {
                    Object[] next = new Object[size];
                    next[0] = kept;
                    kept = next;
                } catch (OutOfMemoryError full) {
                    size /= 2;
                    if (size == 0) {
                        throw full;
                    }
                }
            }
        }
    }
}
