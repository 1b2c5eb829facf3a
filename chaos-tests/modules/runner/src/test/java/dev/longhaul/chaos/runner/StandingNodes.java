package dev.longhaul.chaos.runner;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/**
 * Three nodes that somebody else runs, on loopback: one store, led by the first node that is up, or by nobody. A node is down while there is a file
 * with its name and answers nobody then. One of which there is a file {@code cut-NAME} is cut off from the others.
 */
final class StandingNodes implements AutoCloseable {
    private static final int SIZE = 3;

    private record Value(String text, int version) {}

    private final Path folder;
    private final boolean led;
    private final List<HttpServer> servers = new ArrayList<>();
    private final Map<String, Value> store = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    StandingNodes(Path folder) throws IOException {
        this(folder, Optional.empty());
    }

    /** Nodes that are all alike: each serves while it reaches another one. */
    static StandingNodes equal(Path folder) throws IOException {
        return new StandingNodes(folder, Optional.empty(), false);
    }

    /** @param secure they speak TLS */
    StandingNodes(Path folder, Optional<SSLContext> secure) throws IOException {
        this(folder, secure, true);
    }

    private StandingNodes(Path folder, Optional<SSLContext> secure, boolean led) throws IOException {
        this.led = led;
        this.folder = folder;
        for (int node = 0; node < SIZE; node++) {
            int id = node;
            HttpServer server = server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), secure);
            server.setExecutor(threads);
            server.createContext("/", exchange -> answer(id, exchange));
            server.start();
            servers.add(server);
        }
    }

    private static HttpServer server(InetSocketAddress address, Optional<SSLContext> secure) throws IOException {
        if (secure.isEmpty()) {
            return HttpServer.create(address, 0);
        }
        HttpsServer server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(secure.get()));
        return server;
    }

    int port(int node) {
        return servers.get(node).getAddress().getPort();
    }

    private boolean down(int node) {
        return Files.exists(folder.resolve("n" + node));
    }

    private boolean leads(int node) {
        for (int before = 0; before < node; before++) {
            if (!down(before)) {
                return false;
            }
        }
        return !down(node);
    }

    private boolean serves(int node) {
        return led
                ? leads(node)
                : reachesOthers(node) && IntStream.range(0, SIZE).filter(other -> other != node)
                        .anyMatch(this::reachesOthers);
    }

    private boolean reachesOthers(int node) {
        return !down(node) && !Files.exists(folder.resolve("cut-n" + node));
    }

    private void answer(int node, HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String key = exchange.getRequestURI().getPath();
        if (down(node)) {
            exchange.close();
        } else if (key.equals("/status")) {
            send(exchange, 200, "{\"state\":\"" + (leads(node) ? "Leader" : "Follower") + "\",\"current_term\":0}");
        } else if (key.equals("/members")) {
            send(exchange, 200, Files.exists(folder.resolve("removed")) ? "{\"voters\":[1]}" : "{\"voters\":[0,1]}");
        } else if (!serves(node)) {
            send(exchange, 503, "");
        } else if (exchange.getRequestMethod().equals("PUT")) {
            Value now = store.merge(key, new Value(body, 1), (old, next) -> new Value(body, old.version() + 1));
            send(exchange, 200, "{\"version\":" + now.version() + "}");
        } else {
            Value found = store.get(key);
            send(exchange, found == null ? 404 : 200, found == null ? "" : found.text());
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        threads.shutdownNow();
    }
}
