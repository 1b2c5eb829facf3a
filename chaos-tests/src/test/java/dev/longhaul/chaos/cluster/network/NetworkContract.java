package dev.longhaul.chaos.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.longhaul.chaos.cluster.network.Impairment.State;
import dev.longhaul.chaos.cluster.network.Network.Moment;
import dev.longhaul.chaos.cluster.network.RelayCluster.Connection;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.PacketEffects;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** What every {@link Network} must do to real connections. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class NetworkContract {
    private static final long MILLI = 1_000_000;
    private static final int SILENCE_MILLIS = 100;
    private static final LinkId THERE = LinkId.nodes(0, 1);
    private static final LinkId BACK = THERE.reversed();
    private static final LinkId CLIENT = LinkId.client(0, 1);
    private static final List<LinkId> ALL = List.of(THERE, BACK, CLIENT, CLIENT.reversed());

    private static RelayCluster cluster;
    private static Network network;
    private static boolean closed;

    @Parameter
    NetworkUnderTest candidate;

    @BeforeParameterizedClassInvocation
    static void start(NetworkUnderTest candidate) throws IOException {
        closed = false;
        cluster = new RelayCluster((RealBackend) candidate.backend.get());
        network = cluster.start(List.of(THERE, BACK, CLIENT));
    }

    @AfterEach
    void heal() {
        if (!closed) {
            network.heal(ALL);
        }
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }

    @Test
    void eachCapabilityThatItClaimsWorks() throws IOException {
        assertThat(network.description()).isNotBlank();
        assertThat(network.supports()).contains(Capability.DELAY, Capability.PARTITION);
        for (Capability capability : network.supports()) {
            Impairment impairment = switch (capability) {
                case DELAY -> new Impairment(State.OPEN, 20 * MILLI, 15 * MILLI, 0, 0);
                case PARTITION -> Impairment.PARTITION;
                case BANDWIDTH -> new Impairment(State.OPEN, 0, 0, 50, 0);
                case REFUSAL -> new Impairment(State.REFUSING, 0, 0, 0, 0);
                case PACKET_LOSS -> new Impairment(State.OPEN, 0, 0, 0, 0.3);
                case PACKETS -> new Impairment(State.OPEN, 0, 0, 0, 0, PacketEffects.limitedTo(600, false));
            };
            try (Connection connection = cluster.connect(THERE)) {
                network.impair(Map.of(THERE, impairment));
                assertThat(network.verify(ALL)).isNotBlank();
                assertEffect(capability, connection.sender(), connection.receiver());
                network.heal(List.of(THERE));
            }
            try (Connection healed = cluster.connect(THERE)) {
                transfer(healed.sender(), healed.receiver(), 1);
            }
        }
    }

    private static void assertEffect(Capability capability, Socket from, Socket to) throws IOException {
        LongSummaryStatistics times = new LongSummaryStatistics();
        switch (capability) {
            case DELAY -> {
                // Only the jitter can make a byte arrive before the mean delay.
                while (times.getMin() >= 20 * MILLI && times.getCount() < 200) {
                    times.accept(transfer(from, to, 1));
                }
                assertThat(times.getMin()).isBetween(5 * MILLI, 20 * MILLI - 1);
            }
            case PARTITION -> assertBlocked(from, to);
            case BANDWIDTH -> assertThat(transfer(from, to, 20_000)).isGreaterThan(250 * MILLI);
            case REFUSAL -> {
                assertClosed(from);
                assertThatThrownBy(() -> cluster.connect(THERE)).isInstanceOf(ConnectException.class);
            }
            case PACKET_LOSS -> {
                // A lost packet costs at least TCP's shortest retransmission timeout.
                while (times.getMax() < 200 * MILLI && times.getCount() < 200) {
                    times.accept(transfer(from, to, 1));
                }
                assertThat(times.getMax()).isGreaterThanOrEqualTo(200 * MILLI);
            }
            case PACKETS -> {
                // The small packet passes. The large one is dropped, and blocks the connection.
                transfer(from, to, 100);
                from.getOutputStream().write(new byte[1000]);
                assertBlocked(from, to);
            }
            default -> throw new AssertionError("add a check for " + capability);
        }
    }

    @Test
    void aClientCanConnectAgainAfterARefusal() throws IOException {
        if (!network.supports().contains(Capability.REFUSAL)) {
            return;
        }
        Impairment refusal = new Impairment(State.REFUSING, 0, 0, 0, 0);
        try (Connection client = cluster.connect(CLIENT)) {
            network.impair(Map.of(CLIENT, refusal, CLIENT.reversed(), refusal));
            assertClosed(client.sender());
        }
        network.heal(ALL);
        try (Connection client = cluster.connect(CLIENT)) {
            transfer(client.sender(), client.receiver(), 1);
        }
    }

    @Test
    void aDelayAppliesToOneDirectionWhoeverDialed() throws IOException {
        try (Connection out = cluster.connect(THERE);
                Connection in = cluster.connect(BACK);
                Connection client = cluster.connect(CLIENT)) {
            network.impair(
                    Map.of(THERE, Impairment.delay(50 * MILLI), CLIENT.reversed(), Impairment.delay(50 * MILLI)));
            assertThat(transfer(out.sender(), out.receiver(), 1)).isGreaterThanOrEqualTo(50 * MILLI);
            assertThat(transfer(in.receiver(), in.sender(), 1)).isGreaterThanOrEqualTo(50 * MILLI);
            assertThat(transfer(client.receiver(), client.sender(), 1)).isGreaterThanOrEqualTo(50 * MILLI);

            Impairment beyondPatience = Impairment.delay(10 * RelayCluster.PATIENCE_MILLIS * MILLI);
            network.impair(Map.of(THERE, beyondPatience, CLIENT.reversed(), beyondPatience));
            transfer(in.sender(), in.receiver(), 1);
            transfer(client.sender(), client.receiver(), 1);

            network.heal(ALL);
            transfer(out.sender(), out.receiver(), 1);
        }
    }

    @Test
    void aOneWayPartitionSparesTheOtherDirection() throws IOException {
        try (Connection out = cluster.connect(THERE); Connection in = cluster.connect(BACK)) {
            network.impair(Map.of(THERE, Impairment.PARTITION));
            assertBlocked(out.sender(), out.receiver());
            transfer(in.sender(), in.receiver(), 1);
            assertBlocked(in.receiver(), in.sender());
        }
    }

    @Test
    void aPartitionBlocksBothDirectionsAndTheConnectionsContinueAfterTheHeal() throws IOException {
        try (Connection nodes = cluster.connect(THERE); Connection client = cluster.connect(CLIENT)) {
            long before = System.nanoTime();
            Moment moment = network.impair(Map.of(THERE, Impairment.PARTITION, BACK, Impairment.PARTITION, CLIENT,
                    Impairment.PARTITION, CLIENT.reversed(), Impairment.PARTITION));
            assertThat(List.of(before, moment.firstCall(), moment.betweenNodes(), moment.lastReturn(),
                    System.nanoTime())).isSorted();
            assertThat(moment.betweenNodes()).isGreaterThan(moment.firstCall());
            for (Connection connection : List.of(nodes, client)) {
                assertBlocked(connection.sender(), connection.receiver());
                assertBlocked(connection.receiver(), connection.sender());
            }

            network.heal(ALL);
            for (Socket end : List.of(nodes.sender(), nodes.receiver(), client.sender(), client.receiver())) {
                assertThat(end.getInputStream().read()).isEqualTo(1);
            }
        }
    }

    @Test
    void trafficIsCountedByDirection() throws IOException {
        Map<LinkId, Long> before = network.traffic();
        try (Connection connection = cluster.connect(THERE)) {
            transfer(connection.sender(), connection.receiver(), 30_000);
            transfer(connection.receiver(), connection.sender(), 1000);
            Map<LinkId, Long> after = network.traffic();
            if (candidate.countsTraffic) {
                assertThat(after).containsOnlyKeys(THERE, BACK);
                assertThat(after.get(THERE) - before.get(THERE)).isBetween(30_000L, 40_000L);
                assertThat(after.get(BACK) - before.get(BACK)).isBetween(1000L, 10_000L);
            } else {
                assertThat(after).isEmpty();
            }
        }
    }

    @Test
    void verifyFailsWhenALinkIsNotAsItWasSet() {
        for (Impairment impairment : List.of(Impairment.delay(10 * MILLI), Impairment.PARTITION)) {
            network.impair(Map.of(THERE, impairment));
            network.verify(List.of(THERE));
            candidate.tampering.accept(network);
            assertThatThrownBy(() -> network.verify(List.of(THERE))).isInstanceOf(LinkException.class)
                    .hasMessageContaining(THERE.toString());
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void closeLeavesNoConnectionAndNoLink() throws IOException {
        try (Connection connection = cluster.connect(THERE)) {
            closed = true;
            network.close();
            network.close();
            assertThatThrownBy(() -> transfer(connection.sender(), connection.receiver(), 1))
                    .isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> cluster.connect(THERE)).isInstanceOf(ConnectException.class);
        assertThatThrownBy(() -> network.impair(Map.of(THERE, Impairment.PARTITION))).isInstanceOf(LinkException.class);
    }

    /** Returns the nanoseconds until all bytes have arrived. */
    private static long transfer(Socket from, Socket to, int bytes) throws IOException {
        long sent = System.nanoTime();
        from.getOutputStream().write(new byte[bytes]);
        if (to.getInputStream().readNBytes(bytes).length < bytes) {
            throw new EOFException("the connection is closed");
        }
        return System.nanoTime() - sent;
    }

    /** Sends the byte 1, which must not arrive yet. */
    private static void assertBlocked(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(1);
        to.setSoTimeout(SILENCE_MILLIS);
        assertThatThrownBy(() -> to.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        to.setSoTimeout(RelayCluster.PATIENCE_MILLIS);
    }

    private static void assertClosed(Socket sender) {
        assertThat(catchThrowable(() -> transfer(sender, sender, 1))).isInstanceOfAny(EOFException.class,
                SocketException.class);
    }
}
