package dev.longhaul.links;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.longhaul.links.embedded.EmbeddedToxiproxy;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinkLossTest {
    private static final LinkId THERE = LinkId.nodes(0, 1);
    /** With this RTT, no retransmission happens during a test. */
    private static final long HOUR = 3_600_000_000_000L;
    private static final double ALMOST_ALL = 0.999_999;

    private final EmbeddedToxiproxy server = EmbeddedToxiproxy.start(Settings.defaults().withSeed(1));
    private final Links links = new Links(new ToxiproxyClient(server.host(), server.port()), "loss-", true);
    private final LinkLoss loss = new LinkLoss(links, new InetSocketAddress(server.host(), server.port()));

    @AfterEach
    void close() {
        links.close();
        server.close();
    }

    /** An answer in the other direction shows that the proxy has had time to pass on what was sent. */
    private static void assertNothingArrives(Wire wire) {
        int answers = wire.answers().size();
        wire.answer("answer");
        await().until(() -> wire.answers().size() > answers);
        assertEquals(List.of(), wire.texts());
    }

    @Test
    void lossStallsOneDirectionRespectsAPartitionAndDropsNoByte() throws IOException {
        try (Wire wire = new Wire(links, THERE)) {
            loss.set(THERE, ALMOST_ALL, 0, HOUR);
            wire.send("first");
            wire.send("second");
            assertNothingArrives(wire);

            links.cut(List.of(THERE));
            loss.set(THERE, 0, 0, HOUR);
            assertNothingArrives(wire);

            links.heal(List.of(THERE));
            await().until(() -> wire.texts().equals(List.of("first", "second")));
        }
    }

    @Test
    void aServerWithoutTheToxicIsReportedWithTheFix() throws IOException {
        HttpServer toxiproxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        toxiproxy.createContext("/", exchange -> {
            exchange.sendResponseHeaders(400, 0);
            exchange.getResponseBody().write("{\"error\":\"invalid toxic type\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        toxiproxy.start();
        try {
            links.open(THERE, "127.0.0.1:0", "127.0.0.1:" + toxiproxy.getAddress().getPort());
            LinkLoss other = new LinkLoss(links, toxiproxy.getAddress());
            other.set(THERE, 0, 0, HOUR);

            String message = assertThrows(LinkException.class, () -> other.set(THERE, 0.1, 0, HOUR)).getMessage();

            assertTrue(message.contains("-Dproxy=longhaul"), message);
        } finally {
            toxiproxy.stop(0);
        }
    }
}
