package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.network.Impairment;
import dev.longhaul.links.LinkException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node has no way around its links. {@link PacketRouterAcceptance} has the slower cases. */
@Tag("long")
@Timeout(300)
class PacketIsolationIT extends PacketPodsFixture {
    @Test
    void onlyAnOpenLinkCarriesPacketsWhileANodeStartsAndRestartsAndAfterTheRouterDies()
            throws InterruptedException {
        network.impair(Map.of(THERE, Impairment.PARTITION));
        for (int start = 1; start <= 2; start++) {
            assertThat(tryEveryWay()).contains("direct filtered", "subnet filtered", "broadcast filtered",
                    "multicast filtered", "link sent", "frames impossible").doesNotContain("ipv6 sent");
        }
        network.heal(List.of(THERE));
        tryEveryWay();
        awaitHeard("3 link");

        engine.killContainerCmd(router).exec();
        await().atMost(PATIENCE).untilAsserted(() -> assertThatThrownBy(network::check)
                .isInstanceOf(LinkException.class)
                .hasMessageContaining("the packet router has stopped: it was killed"));
        assertThat(tryEveryWay()).contains("direct filtered");

        // Node 1 prints in order of arrival, so its own datagram follows everything that got through.
        exec(holder(1), probe("send", "127.0.0.1", "1"));
        assertThat(awaitHeard("plain")).containsExactly("ready", "3 link", "plain");
    }
}
