package dev.longhaul.chaos.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import dev.longhaul.chaos.cluster.network.Impairment;
import dev.longhaul.links.LinkException;
import dev.longhaul.regions.LinkId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The router and its pods from the inside: their privileges, their ports, and a router that gets no CPU time. */
@Timeout(300)
class PacketRouterAcceptance extends PacketPodsFixture {
    private static final int NET_ADMIN = 12;
    private static final int NET_RAW = 13;

    @Test
    void noNodeCanChangeItsWiring() throws InterruptedException {
        NodeContainer node = pods.pod(1).latest().orElseThrow();
        String status = node.run(List.of("grep", "CapBnd", "/proc/self/status"), PATIENCE).printed();
        assertThat(Long.parseLong(status.split("\\s+")[1], 16) & (1 << NET_ADMIN | 1 << NET_RAW)).isZero();
        assertThat(node.run(List.of("nft", "list", "ruleset"), PATIENCE).printed()).contains("not permitted");

        for (String capability : List.of("NET_ADMIN", "NET_RAW")) {
            Launch launch = new Launch(image, List.of("true"), List.of(), Map.of(), Map.of(), "", List.of(capability));
            assertThatThrownBy(() -> pods.pod(0).start(launch)).isInstanceOf(EngineException.class)
                    .hasMessageContaining(capability + " could bypass packet links");
        }
    }

    /** Docker turns IPv6 off in the pods, but other engines leave it on. This pod's cable ends in the pod itself. */
    @Test
    void aPodThatHasIpv6FiltersIt() throws IOException, InterruptedException {
        String script = "ip link add eth0 type veth peer name end; ip link set end up; ip link set eth0 up\n"
                + "ip address add fe80::46/64 dev eth0 nodad; ip address add $OWN/28 dev eth0\n"
                + BuiltImage.script(PacketPods.SCRIPT) + "exec \"$@\"";
        HostConfig host = HostConfig.newHostConfig().withNetworkMode("none").withCapAdd(Capability.NET_ADMIN)
                .withSysctls(Map.of("net.ipv6.conf.default.disable_ipv6", "0"));

        assertThat(ContainerCommand.runOnce(engine, engine.createContainerCmd(image).withHostConfig(host)
                .withEnv("SUBNET=198.18.0.0/28", "ENGINE=198.18.0.1", "ROUTER=198.18.0.2", "OWN=198.18.0.3")
                .withEntrypoint("/bin/sh", "-c", script, "sh").withCmd(probe("try", "198.18.0.4", "198.18.0.15")),
                PATIENCE)).contains("ipv6 filtered");
    }

    @Test
    void theRouterHasNoPort() {
        assertThat(engine.inspectContainerCmd(router).exec().getNetworkSettings().getPorts().getBindings())
                .isNullOrEmpty();
        // Docker's name server listens on this loopback address in every container.
        assertThat(exec(router, List.of("ss", "-Htuln")).lines()).allMatch(line -> line.contains(" 127.0.0.11:"));
    }

    @Test
    void aClientRegionsPodForwardsForTheHarnessButNotForANode() throws IOException {
        network.connect(LinkId.client(0, 0), "data");
        network.connect(LinkId.client(0, 1), "data");
        network.impair(Map.of(THERE, Impairment.PARTITION));

        InetSocketAddress address = pods.throughClientPod(0, PodSet.port(0, 1));
        try (Socket client = new Socket(address.getAddress(), address.getPort())) {
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(exec(holder(1), List.of("ss", "-Htn")))
                    .as("connections, with %s open", client).contains(pods.clientAddress(0) + ":"));
        }
        assertThat(exec(holder(0), probe("dial", pods.clientAddress(0)))).isEqualTo("refused");
    }

    @Test
    void aRouterWithoutItsDeviceForwardsNothing() throws InterruptedException {
        exec(router, List.of("ip", "route", "del", "default", "dev", "tun0", "table", "100"));
        assertThat(tryEveryWay()).contains("link sent");

        exec(holder(1), probe("send", "127.0.0.1", "1"));
        assertThat(awaitHeard("plain")).containsExactly("ready", "plain");
    }

    @Test
    void aRouterThatCrashesSaysWhy() {
        exec(router, List.of("sh", "-c", "ip link delete tun0 &"));

        await().atMost(PATIENCE).untilAsserted(() -> assertThatThrownBy(network::check)
                .hasMessageContainingAll("the packet router has stopped: exit code 1", "IOException"));
    }

    @Test
    void aStarvedRouterReportsItsStallAndThenItsLostPackets() {
        network.check();
        engine.pauseContainerCmd(router).exec();
        exec(holder(0), probe("send", pods.nodeAddress(1), "1"));
        long sent = System.nanoTime();
        long margin = STALL_THRESHOLD.toNanos();
        await().until(() -> System.nanoTime() - sent > 4 * margin);
        long resumed = System.nanoTime();
        engine.unpauseContainerCmd(router).exec();
        awaitHeard("plain");
        network.check();
        assertThat(stalls).anyMatch(stall -> stall.start() - sent < margin && resumed - stall.end() < margin);

        engine.pauseContainerCmd(router).exec();
        exec(holder(0), probe("send", pods.nodeAddress(1), "12000"));
        engine.unpauseContainerCmd(router).exec();
        assertThatThrownBy(network::check).isInstanceOf(LinkException.class)
                .hasMessageMatching("the packet router was overloaded and dropped 20\\d\\d packets.*");
    }
}
