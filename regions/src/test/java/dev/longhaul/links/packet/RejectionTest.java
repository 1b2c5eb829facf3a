package dev.longhaul.links.packet;

import static dev.longhaul.links.packet.Packet.ACK;
import static dev.longhaul.links.packet.Packet.FIN;
import static dev.longhaul.links.packet.Packet.IP;
import static dev.longhaul.links.packet.Packet.RST;
import static dev.longhaul.links.packet.Packet.SYN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.links.packet.LinkProfile.Action;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The TCP resets and ICMP errors with which the router answers. */
class RejectionTest extends RouterFixture {
    @BeforeEach
    void open() {
        set(THERE, LinkProfile.OPEN);
        set(BACK, LinkProfile.OPEN);
    }

    private static Packet tcp(long link, int flags, int sequence, int acknowledged) {
        Packet packet = ip(link, Packet.TCP, 40);
        packet.bytes().position(packet.transport()).putInt(link == THERE ? PORTS : Integer.rotateLeft(PORTS, 16))
                .putInt(sequence).putInt(acknowledged).put((byte) 0x50).put((byte) flags).clear();
        return packet;
    }

    /** Afterwards the dialer expects 501, and the acceptor 101. */
    private void connect(long link) {
        send(tcp(link, SYN, 100, 0));
        send(tcp(Long.rotateLeft(link, 32), SYN | ACK, 500, 101));
        send(tcp(link, ACK, 101, 501));
        assertThat(take()).hasSize(3);
    }

    private Packet answerTo(Packet packet) {
        send(packet);
        List<Packet> answers = take();
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    /** RFC 1071: the words of a valid header, its checksum included, add up to a multiple of 0xffff. */
    private static void assertChecksum(Packet packet, int from, int to, int pseudoHeader) {
        int sum = IntStream.iterate(from, at -> at < to, at -> at + 2).map(packet.bytes()::getChar).sum();
        assertThat((sum + pseudoHeader) % 0xffff).isZero();
    }

    private static void assertReset(Packet packet, long link, int sequence) {
        assertThat(packet.has(RST)).isTrue();
        assertThat(packet.addresses()).isEqualTo(link);
        assertThat(packet.ports()).isEqualTo(tcp(link, 0, 0, 0).ports());
        assertThat(packet.sequence()).isEqualTo(sequence);
        assertChecksum(packet, IP, IP + 20, 0);
        assertChecksum(packet, IP + 12, IP + 40, Packet.TCP + 20);
    }

    private static void assertUnreachable(Packet error, int code, int mtu, Packet cause) {
        assertThat(error.protocol()).isEqualTo(Packet.ICMP);
        assertThat(error.addresses()).isEqualTo(BACK);
        assertThat(error.bytes().getShort(IP + 20)).isEqualTo((short) (0x0300 | code));
        assertThat(error.bytes().getInt(IP + 24)).isEqualTo(mtu);
        assertThat(error.bytes().slice(IP + 28, 28)).isEqualTo(cause.bytes().slice(IP, 28));
        assertChecksum(error, IP, IP + 20, 0);
        assertChecksum(error, IP + 20, IP + error.size(), 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anMtuStopsLargerPacketsThatMustNotBeFragmented(boolean reports) {
        set(THERE, new LinkProfile(Action.FORWARD, 0, 0, 0, 0, 0, 0, 0, 1400, reports));
        Packet fragmentable = udp(THERE, 1, 1401);
        fragmentable.bytes().put(IP + 6, (byte) 0);
        assertThat(answerTo(fragmentable)).isEqualTo(fragmentable);
        assertThat(answerTo(udp(THERE, 2, 1400))).isEqualTo(udp(THERE, 2, 1400));

        send(udp(THERE, 3, 1401));

        assertThat(take()).hasSize(reports ? 1 : 0)
                .allSatisfy(error -> assertUnreachable(error, 4, 1400, udp(THERE, 3, 1401)));
    }

    @Test
    void aRejectingLinkRefusesConnectionsDatagramsAndPings() {
        set(THERE, REJECT);
        Packet refusal = answerTo(tcp(THERE, SYN, 100, 0));
        assertReset(refusal, BACK, 0);
        assertThat(refusal.has(ACK)).isTrue();
        assertThat(refusal.acknowledged()).isEqualTo(101);

        Packet ping = ip(THERE, Packet.ICMP, 84);
        ping.bytes().put(ping.transport(), (byte) 8);
        for (Packet cause : List.of(udp(THERE, 1, 100), ping)) {
            assertUnreachable(answerTo(cause), 3, 0, cause);
        }
    }

    @Test
    void aPairWithoutALinkIsRejectedButAnErrorGetsNoAnswer() {
        client.clear(0);
        send(answerTo(udp(THERE, 1, 100)));
        send(answerTo(tcp(THERE, SYN, 100, 0)));
        Packet laterFragment = udp(THERE, 1, 100);
        laterFragment.bytes().putShort(IP + 6, (short) 185);
        send(laterFragment);

        assertThat(take()).isEmpty();
    }

    @Test
    void rejectingResetsBothEndsOfAnIdleConnectionForGood() {
        connect(THERE);

        set(THERE, REJECT);

        assertThat(take()).satisfiesExactly(reset -> assertReset(reset, BACK, 501),
                reset -> assertReset(reset, THERE, 101));
        set(THERE, LinkProfile.OPEN);
        assertReset(answerTo(tcp(THERE, ACK, 101, 777)), BACK, 777);
        assertReset(answerTo(tcp(BACK, ACK, 501, 888)), THERE, 888);
        connect(THERE);
    }

    @Test
    void aRejectingLinkStillCarriesRepliesToTheOtherSide() {
        set(THERE, REJECT);
        connect(BACK);
    }

    @Test
    void aHalfClosedConnectionIsResetButAClosedOneIsForgotten() {
        connect(THERE);
        answerTo(tcp(BACK, FIN | ACK, 501, 101));
        set(THERE, REJECT);
        assertThat(take()).hasSize(2).allMatch(packet -> packet.has(RST));

        set(THERE, LinkProfile.OPEN);
        connect(THERE);
        answerTo(tcp(BACK, FIN | ACK, 501, 101));
        answerTo(tcp(THERE, FIN | ACK, 101, 502));
        set(THERE, REJECT);
        assertThat(take()).isEmpty();
    }

    @Test
    void clearingResetsAllConnectionsOfWhichALinkKnowsALimitedNumber() {
        for (int ports = 0; ports < TcpConnections.LIMIT + 10; ports++) {
            Packet syn = tcp(THERE, SYN, 100, 0);
            syn.bytes().putInt(syn.transport(), ports);
            send(syn);
        }

        client.clear(0);

        assertThat(take()).hasSize(2 * TcpConnections.LIMIT).allMatch(packet -> packet.has(RST));
        assertThat(client.links()).isEmpty();
    }
}
