package dev.longhaul.chaos.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.PacketEffects;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.text.PacketText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Burst loss, duplication, reordering and an MTU in the user's files, and the links that they select or refuse. */
class PacketFaultsTest {
    @TempDir
    private Path folder;

    private String topology(String packets) throws IOException {
        return Files.writeString(folder.resolve("offices.yaml"), """
                title: Three offices
                nodes: [fra, ams, waw]
                source: assumed
                roundTrips: {fra: {ams: 10, waw: 20}, ams: {waw: 20}}
                local: {roundTrip: 0.3, source: assumed}
                loss: {oneWay: {fra: {ams: 60%}}, source: assumed}
                packets:\s""" + packets).toString();
    }

    private static RunConfig run(String topology, String faults, String property, String value) {
        return new RunProperties(Map.of("regions", topology, "faults", faults, property, value)).run(1);
    }

    @Test
    void entriesOfATopologyAddUpAndApplyInBothDirections() throws IOException {
        World world = World.load(topology("[{duplication: 1%, mtu: 1400, icmp: true},"
                + " {between: [ams, fra], lossBurst: 4, reordering: 2%, mtu: 1280, icmp: false}]"));

        assertThat(world.packets(LinkId.nodes(0, 1))).isEqualTo(world.packets(LinkId.client(1, 0)))
                .isEqualTo(new PacketEffects(4, 0.01, 0.02, 1280, false));
        assertThat(world.packets(LinkId.client(0, 0))).isEqualTo(PacketEffects.NONE);
        assertThat(PacketText.of(WorldRecords.of(world))).containsExactly(
                "Links with loss in bursts of 4 packets on average, 1% duplication, 2% reordering and an MTU of 1280"
                        + " bytes (without ICMP errors): between fra and ams.",
                "Links with 1% duplication and an MTU of 1400 bytes (with ICMP errors): between fra and waw;"
                        + " between ams and waw.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{duplication: 1}]                     | with a percent sign
            [{mtu: 1400}]                          | icmp
            [{mtu: 100, icmp: true}]               | 576
            [{between: [fra, wav], reordering: 1%}] | no such site
            [{between: [fra, waw], lossBurst: 4}]  | lose no packets
            [{lossBurst: 1.2}]                     | at most 54.5%
            """)
    void aWrongEntryIsRefusedAtItsLine(String packets, String expected) {
        assertThatThrownBy(() -> World.load(topology(packets))).hasMessageContainingAll("offices.yaml:7:", expected);
    }

    @Test
    void suchATopologySelectsPacketLinksAndIsNeverSimulated() throws IOException {
        String topology = topology("[{reordering: 1%}]");

        RunConfig run = run(topology, "kill", "cluster", "auto");

        assertThat(run.images().links()).contains(LinkServer.PACKETS);
        assertThat(run.images().mayFallBack()).isFalse();
        assertThat(run.get(Settings.TWIN)).isZero();
        assertRefusedWithoutPackets(topology, "kill");
    }

    @ParameterizedTest
    @ValueSource(strings = {"burst_loss", "duplicate", "reorder", "mtu"})
    void suchAFaultSelectsPacketLinks(String fault) {
        assertThat(run("three-az", fault, "cluster", "auto").images().links()).contains(LinkServer.PACKETS);
        assertThat(run("three-az", "each", "links", "packets").schedules()).contains(new ScheduleChoice.Named(fault));
        assertRefusedWithoutPackets("three-az", fault);
    }

    private static void assertRefusedWithoutPackets(String topology, String faults) {
        Map.of("simulated", "cluster", "processes", "cluster", "longhaul", "links", "toxiproxy", "links")
                .forEach((value, property) -> assertThatThrownBy(() -> run(topology, faults, property, value))
                        .isInstanceOf(BadChoice.class).hasMessageContaining("-Dlinks=packets"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auto      | fault: burst_loss, rate: 90%, burst: 2 | Use longer bursts
            auto      | fault: reorder, rate: 101%             | from 0% to 100%
            auto      | fault: mtu, size: 1400, icmp: maybe    | true
            simulated | fault: duplicate, rate: 1%             | needs packet links
            """)
    void aWrongStepIsRefusedAtItsLine(String backend, String step, String expected) throws IOException {
        Path file = Files.writeString(folder.resolve("steps.yaml"),
                "schedule:\n  - {at: 1s, target: leader, for: 1s, " + step + "}\n");

        assertThatThrownBy(() -> run("three-az", file.toString(), "cluster", backend))
                .hasMessageContainingAll("steps.yaml:2:", expected);
    }

    @Test
    void rejectIsAnAliasOfRefuse() {
        assertThat(run("three-az", "reject", "links", "packets").schedules())
                .containsExactly(new ScheduleChoice.Named("refuse"));
    }
}
