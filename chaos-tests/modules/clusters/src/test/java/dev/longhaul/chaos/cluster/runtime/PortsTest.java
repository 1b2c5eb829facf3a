package dev.longhaul.chaos.cluster.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.container.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PortsTest {
    private static final int CHILDREN = 100;

    @BeforeEach
    void onlyProcessesTakePorts() {
        assumeTrue(Host.isLinux(), "nodes run as processes only on Linux");
    }

    @Test
    void aPortCanBeBoundWhileChildProcessesStart() throws IOException {
        CompletableFuture<Void> children = CompletableFuture.runAsync(PortsTest::startChildren);
        try {
            do {
                int port = Ports.take();
                try (ServerSocket bound = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                    assertEquals(port, bound.getLocalPort());
                } finally {
                    Ports.release(port);
                }
            } while (!children.isDone());
        } finally {
            children.join();
        }
    }

    private static void startChildren() {
        try {
            for (int i = 0; i < CHILDREN; i++) {
                new ProcessBuilder("true").start().onExit().join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aPortThatAProgramListensOnIsNotTaken() throws IOException {
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertFalse(Ports.take(listening.getLocalPort()));
        }
    }

    @Test
    void thePortOfAnotherHarnessIsNotTakenUntilThatHarnessDies() throws Exception {
        Process other = JavaProgram.of(OtherHarness.class).start();
        int port;
        try {
            port = Integer.parseInt(other.inputReader().readLine());
            assertFalse(Ports.take(port));
        } finally {
            other.destroyForcibly().waitFor();
        }
        assertTrue(Ports.take(port));
        Ports.release(port);
    }

    /** Holds a port without listening on it, as a harness does while a node is down. */
    static final class OtherHarness {
        private OtherHarness() {
        }

        public static void main(String[] args) throws IOException {
            System.out.println(Ports.take());
            System.in.read();
        }
    }
}
