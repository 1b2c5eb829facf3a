package dev.longhaul.chaos.example;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A key-value store. Each node copies writes to its peers, and keeps whichever value arrives last. */
final class Store implements AutoCloseable {
    private final Map<String, String> entries = new ConcurrentHashMap<>();
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> peers;
    private final HttpServer server;

    /** @param peers the host:port of each peer */
    Store(int port, List<String> peers) throws IOException {
        this.peers = peers;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    public static void main(String[] arguments) throws IOException {
        new Store(Integer.parseInt(arguments[0]), List.of(arguments[1].split(",")));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String key = exchange.getRequestURI().getPath();
        String value = new String(exchange.getRequestBody().readAllBytes());
        if (exchange.getRequestMethod().equals("PUT")) {
            entries.put(key, value);
            if (!exchange.getRequestHeaders().containsKey("Copy")) {
                peers.forEach(peer -> copy(peer, key, value));
            }
        }
        byte[] found = entries.getOrDefault(key, "").getBytes();
        exchange.sendResponseHeaders(found.length == 0 ? 404 : 200, 0);
        exchange.getResponseBody().write(found);
        exchange.close();
    }

    private void copy(String peer, String key, String value) {
        client.sendAsync(HttpRequest.newBuilder(URI.create("http://" + peer + key)).header("Copy", "yes")
                .PUT(BodyPublishers.ofString(value)).build(), BodyHandlers.discarding());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
