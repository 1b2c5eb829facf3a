package dev.longhaul.links.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a server tells of itself, and how it reaches names. */
class ReportingTest {

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final EmbeddedToxiproxy server = EmbeddedToxiproxy.start(Settings.defaults().withStock(true),
            new Reporting(log::add, true, true));

    @AfterEach
    void close() {
        server.close();
    }

    private HttpResponse<String> send(String method, String path, String body)
            throws IOException, InterruptedException {
        return HttpClient.newHttpClient().send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** The port of a new proxy. */
    private int proxy(String name, String upstream) throws IOException, InterruptedException {
        String made = send("POST", "/proxies",
                "{\"name\":\"" + name + "\",\"listen\":\"127.0.0.1:0\",\"upstream\":\"" + upstream + "\"}").body();
        return Integer.parseInt(made.replaceAll("(?s).*127\\.0\\.0\\.1:(\\d+)\",\"upstream.*", "$1"));
    }

    private static void talk(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void anUpstreamThatCannotBeReachedIsToldOnceACause() throws Exception {
        int port = proxy("web", "http://localhost:80");
        talk(port);
        talk(port);
        assertEquals(List.of("proxy web: unable to open connection to upstream http://localhost:80: address "
                + "http://localhost:80: too many colons in address"), log);
        talk(proxy("closed", "127.0.0.1:" + Ports.free()));
        assertTrue(log.get(1).startsWith("proxy closed: unable to open connection to upstream 127.0.0.1:")
                && log.get(1).endsWith(": connection refused"), log::toString);
    }

    @Test
    void metricsHaveTheBytesOfEachProxyAlsoAfterItIsGone() throws Exception {
        try (ServerSocket upstream = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            int port = proxy("db", "127.0.0.1:" + upstream.getLocalPort());
            try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port); Socket far = upstream.accept()) {
                client.getOutputStream().write(new byte[5]);
                assertEquals(5, far.getInputStream().readNBytes(5).length);
            }
            String line = "toxiproxy_proxy_sent_bytes_total{direction=\"upstream\",listener=\"127.0.0.1:" + port
                    + "\",proxy=\"db\",upstream=\"127.0.0.1:" + upstream.getLocalPort() + "\"} 5\n";
            Awaitility.await().until(() -> send("GET", "/metrics", "").body().contains(line));
            send("DELETE", "/proxies/db", "");
            String text = send("GET", "/metrics", "").body();
            assertTrue(text.contains(line) && text.contains("\nprocess_open_fds "), text);
        }
    }

    @Test
    void aDisabledProxyOnAHostNameIsEnabledByAReset() throws Exception {
        InetAddress here = InetAddress.getLocalHost();
        assumeTrue(here.isLoopbackAddress() && !here.getHostName().equals("localhost"),
                "this machine's name is not that of its loopback");
        send("POST", "/proxies", "{\"name\":\"off\",\"listen\":\"" + here.getHostName()
                + ":0\",\"upstream\":\"127.0.0.1:9\",\"enabled\":false}");
        assertEquals(204, send("POST", "/reset", "").statusCode());
        assertTrue(send("GET", "/proxies/off", "").body().contains("\"enabled\":true"));
    }

    @Test
    void allAddressesOfANameAreTried() throws Exception {
        EventLoopGroup group = group();
        try (ServerSocket upstream = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                Dialer dialer = new Dialer(group.next())) {
            CompletableFuture<Channel> opened = new CompletableFuture<>();
            List<InetAddress> addresses = List.of(InetAddress.getByName("::1"),
                    InetAddress.getByName("127.0.0.1"));
            dialer.dial(addresses, upstream.getLocalPort(), ChannelInboundHandlerAdapter::new, opened::complete,
                    opened::completeExceptionally);
            opened.get(20, TimeUnit.SECONDS).close().sync();
        } finally {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    @SuppressWarnings("deprecation")
    private static EventLoopGroup group() {
        return new NioEventLoopGroup(1);
    }
}
