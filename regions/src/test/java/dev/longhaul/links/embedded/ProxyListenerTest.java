package dev.longhaul.links.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProxyListenerTest {
    private static final int CHILDREN = 100;

    @Test
    void aClosedListenerFreesItsPortWhileChildProcessesStart() {
        String address = Ports.address();
        CompletableFuture<Void> children = CompletableFuture.runAsync(ProxyListenerTest::startChildren);
        try {
            do {
                try (ProxyListener listener = ProxyListener.open(ListenAddress.parse(address, Map.of()), any -> {})) {
                    assertEquals(address, listener.boundTo());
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
}
