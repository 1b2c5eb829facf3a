package dev.longhaul.chaos.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.links.LinkException;
import dev.longhaul.links.embedded.EmbeddedToxiproxy;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What only a network of proxies must handle. */
class ToxiproxyNetworkTest {
    private static final LinkId LINK = LinkId.nodes(0, 1);

    @AutoClose
    private final ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    ToxiproxyNetworkTest() throws IOException {
    }

    private LoopbackNetwork network(IntSupplier proxyPorts) {
        return new LoopbackNetwork(EmbeddedToxiproxy.start(Settings.defaults()),
                new ToxiproxyNetwork.Cluster("t", World.load("single-zone"), true), (id, port) -> node.getLocalPort(),
                proxyPorts);
    }

    @Test
    void aLinkTakesAnotherPortWhenItsPortIsInUseButNotForever() {
        int taken = node.getLocalPort();
        try (LoopbackNetwork network = network(
                IntStream.concat(IntStream.of(taken, 0), IntStream.generate(() -> taken).limit(100))
                        .iterator()::nextInt)) {
            assertThat(network.connect(LINK, "peer")).doesNotEndWith(":" + taken);
            assertThatThrownBy(() -> network.connect(LINK.reversed(), "peer")).isInstanceOf(LinkException.class)
                    .hasMessageContaining("address already in use");
        }
    }

    @Tag("long")
    @Test
    void aRefusalIsDialedAndReadBack() throws IOException {
        try (LoopbackNetwork network = network(() -> 0)) {
            network.connect(LINK, "peer");
            network.impair(Map.of(LINK, new Impairment(Impairment.State.REFUSING, 0, 0, 0, 0)));
            assertThat(network.verify(List.of(LINK))).endsWith("n0-n1 refused a test connection");

            ToxiproxyNetwork.client(network.control()).getProxy("t-n0-n1").enable();
            assertThatThrownBy(() -> network.verify(List.of(LINK))).isInstanceOf(LinkException.class)
                    .hasMessageContaining("the proxy accepts connections, but should not");
        }
    }
}
