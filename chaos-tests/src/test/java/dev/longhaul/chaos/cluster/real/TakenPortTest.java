package dev.longhaul.chaos.cluster.real;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.place.ClusterPlace.Route;
import dev.longhaul.links.LinkException;
import dev.longhaul.links.Links;
import dev.longhaul.links.embedded.EmbeddedToxiproxy;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class TakenPortTest {
    private static final String UPSTREAM = "127.0.0.1:1";

    @Test
    void aLinkTakesAnotherPortWhenItsBindIsRefusedButNotForEver() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                EmbeddedToxiproxy server = EmbeddedToxiproxy.start(Settings.defaults());
                Links links = new Links(new ToxiproxyClient(server.host(), server.port()), "t-")) {
            Route taken = new Route("127.0.0.1:" + other.getLocalPort(), UPSTREAM);
            Iterator<Route> routes = List.of(taken, new Route("127.0.0.1:0", UPSTREAM)).iterator();

            assertNotEquals(taken.listen(), ClusterLinks.open(links, LinkId.nodes(0, 1), "", routes::next));
            assertTrue(links.isOpen(LinkId.nodes(0, 1)));

            String message = assertThrows(LinkException.class,
                    () -> ClusterLinks.open(links, LinkId.nodes(0, 2), "", () -> taken)).getMessage();
            assertTrue(message.contains("address already in use"), message);
        }
    }
}
