package dev.longhaul.chaos.product.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.Watch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** A small store on loopback with a leader that the test chooses: its answers, and the logs of its three nodes. */
public final class MadeUpStore implements Ground, AutoCloseable {
    private static final int SIZE = 3;

    private record Value(String text, int version) {}

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<BlockingQueue<String>> logs = new ArrayList<>();
    private final Map<String, Value> store = new ConcurrentHashMap<>();
    private volatile int leader;
    private volatile int term;

    public MadeUpStore() throws IOException {
        for (int node = 0; node < SIZE; node++) {
            int id = node;
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> answer(id, exchange));
            server.start();
            servers.add(server);
            logs.add(new LinkedBlockingQueue<>());
        }
        elect(0);
    }

    /** Replaces the store with a function from a request and its body to a response such as "200 text". */
    public void answerWith(BiFunction<HttpExchange, String, String> product) {
        for (HttpServer server : servers) {
            server.removeContext("/");
            server.createContext("/", exchange -> {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                String[] response = product.apply(exchange, body).split(" ", 2);
                send(exchange, Integer.parseInt(response[0]), response[1]);
            });
        }
    }

    /** The node leads from now on, in a new term. */
    void elect(int node) {
        term++;
        leader = node;
        for (int id = 0; id < SIZE; id++) {
            logs.get(id).add("{\"at\":\"" + Instant.now() + "\",\"text\":\"" + (id == node ? "won" : "follows")
                    + "\",\"term\":" + term + ",\"members\":3}");
        }
    }

    private void answer(int node, HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String path = exchange.getRequestURI().getPath();
        String key = path.replace("/lines/", "/keys/");
        if (key.equals("/leader")) {
            send(exchange, 200, "{\"leader\":\"n" + leader + "\",\"term\":" + term + "}");
        } else if (!key.startsWith("/keys/")) {
            send(exchange, 404, "{}");
        } else if (node != leader) {
            send(exchange, 421, "{}");
        } else if (exchange.getRequestMethod().equals("PUT")) {
            Value now = store.merge(key, new Value(body, 1), (old, next) -> new Value(body, old.version() + 1));
            send(exchange, 200, "{\"version\":" + now.version() + ",\"age\":7}");
        } else {
            Value found = store.get(key);
            send(exchange, found == null ? 404 : 200, found == null
                    ? "{}"
                    : path.startsWith("/lines/")
                            ? found.text() + "\n"
                            : "{\"value\":\"" + found.text() + "\",\"version\":" + found.version() + ",\"age\":8}");
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    /** A node's process, which prints its log until its reader is interrupted. */
    Watch.Running process(int node) {
        return new Watch.Running() {
            @Override
            public boolean alive() {
                return true;
            }

            @Override
            public boolean ending() {
                return false;
            }

            @Override
            public String name() {
                return "n" + node;
            }

            @Override
            public long pid() {
                return -1;
            }

            @Override
            public void lines(Consumer<String> line) throws InterruptedException {
                while (true) {
                    line.accept(logs.get(node).take());
                }
            }
        };
    }

    @Override
    public int size() {
        return SIZE;
    }

    @Override
    public String listen(int node, String port) {
        return "127.0.0.1:" + reached(node, port).getPort();
    }

    @Override
    public String dialled(int from, int to, String port) {
        return "n" + to + ":1";
    }

    @Override
    public InetSocketAddress reached(int node, String port) {
        return servers.get(node).getAddress();
    }

    @Override
    public String data(int node) {
        return "/data";
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }
}
