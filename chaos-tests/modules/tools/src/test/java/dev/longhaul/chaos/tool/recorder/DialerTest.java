package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.Heartbeat.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A series of connection requests in virtual time. The test decides which of them counts as answered, and when. */
@Timeout(30)
class DialerTest {
    private static final long RTT = 100;

    @ParameterizedTest(name = "request {0}, answered at {1} ms")
    @CsvSource({"3, 6000, 5900, 5600", "0, 6100, 6000, 5900"})
    void theEndOfASilenceIsBoundedEvenIfTcpRepeatsARequest(int winner, long answered, long dialed, long failed)
            throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        LinkWatch watch = new LinkWatch("b", 7, new SharedClock(0), line -> {});
        watch.accept(new Heartbeat(0, 1, 1, 0, 0, 0, 0, 7, 0, 0), RTT * MILLI, 0);
        try (ServerSocket peer = new ServerSocket(0, 50, loopback); Selector selector = Selector.open()) {
            Dialer dialer = new Dialer(loopback, new InetSocketAddress(loopback, peer.getLocalPort()), selector, watch,
                    this);
            Set<SelectionKey> requests = new LinkedHashSet<>();
            for (long now = 5000; now <= 5900; now += 300) {
                dialer.tick(now * MILLI);
                requests.addAll(selector.keys());
            }
            while (selector.selectedKeys().size() < 4) {
                selector.select();
            }
            assertThat(dialer.answered(List.copyOf(requests).get(winner), answered * MILLI)).isTrue();
            assertThat(List.of(dialer.dialed(), dialer.failed())).containsExactly(dialed * MILLI, failed * MILLI);
            dialer.close();
        }
    }
}
