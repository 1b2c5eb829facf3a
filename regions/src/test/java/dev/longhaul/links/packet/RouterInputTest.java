package dev.longhaul.links.packet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.links.LinkException;
import dev.longhaul.links.packet.LinkProfile.Action;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No packet and no command may stop the router. */
class RouterInputTest extends RouterFixture {
    @Test
    void truncatedPacketsAndIpv6AreIgnored() {
        set(THERE, LinkProfile.OPEN);
        for (int length = 0; length < Packet.IP + 40; length++) {
            send(new Packet(ip(THERE, Packet.TCP, 40).bytes().limit(length)));
        }
        for (int versionAndLength : new int[]{0x65, 0x44, 0x4f}) {
            send(new Packet(ip(THERE, UDP, 40).bytes().put(Packet.IP, (byte) versionAndLength)));
        }

        assertThat(take()).isEmpty();
    }

    @Test
    void randomHeadersAreForwardedRejectedOrIgnored() {
        Random random = new Random(1);
        for (LinkProfile profile : List.of(LinkProfile.OPEN, REJECT,
                new LinkProfile(Action.FORWARD, 0, 0, 0, 0, 0, 0, 0, 1, true))) {
            client.set(Map.of(THERE, profile, BACK, profile));
            for (int count = 0; count < 5000; count++) {
                Packet packet = ip(THERE, 0, 20 + random.nextInt(80));
                random.nextBytes(packet.bytes().array());
                packet.bytes().put(Packet.IP, (byte) (0x40 + random.nextInt(16)))
                        .putShort(Packet.IP + 6, (short) (random.nextInt(2) << 14 | random.nextInt(2)))
                        .put(Packet.IP + 9, (byte) random.nextInt(UDP + 1))
                        .putLong(Packet.IP + 12, random.nextBoolean() ? THERE : BACK);
                send(packet);
            }
            assertThat(take()).isNotEmpty().allMatch(Packet::isValid);
        }
    }

    @Test
    void aProfileIsReadBackAsItWasSet() {
        LinkProfile profile = new LinkProfile(Action.REJECT, 1, 2, 3, 0.4, 5.5, 0.6, 1e-7, 800, true);
        set(THERE, profile);

        assertThat(client.links()).isEqualTo(Map.of(THERE, new RouterClient.Status(profile, 0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "halt", "clear", "clear x", "watch", "watch -1", "set 1",
            "set x DROP,0,0,0,0,0,0,0,0,false", "set 1 DROP,0", "set 1 HOLD,0,0,0,0,0,0,0,0,false",
            "set 1 DROP,-1,0,0,0,0,0,0,0,false", "set 1 DROP,0,9223372036854775807,0,0,0,0,0,0,false",
            "set 1 DROP,0,0,0,1.5,0,0,0,0,false", "set 1 DROP,0,0,0,0,NaN,0,0,0,false",
            "set 1 DROP,0,0,0,0,0,0,0,0,false 2"})
    void anInvalidCommandChangesNothing(String command) {
        set(THERE, DROP);
        RouterClient faulty = new RouterClient(line -> RouterCommands.execute(router, command, START));

        assertThatThrownBy(faulty::links).isInstanceOf(LinkException.class)
                .hasMessageStartingWith("the packet router refused a command: error ");
        assertThat(client.links()).isEqualTo(Map.of(THERE, new RouterClient.Status(DROP, 0)));
    }
}
