package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.regions.CloudSites;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.page.document.TerminalText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopologyTextTest {
    @TempDir
    private Path folder;

    private World file(String name, String yaml) throws IOException {
        return World.load(Files.writeString(folder.resolve(name + ".yaml"), yaml).toString());
    }

    @Test
    void showsRolesRttsLossAndSources() throws IOException {
        World world = file("dc", """
                title: Two data centers
                nodes: [east, east, west, west]
                clients: [east, home]
                source: our pings
                roundTrips: {east: {west: 24.5, home: 0.031}}
                oneWay: {west: {home: 10}, home: {west: 30}}
                local: {roundTrip: 0.3, source: assumed}
                """).withRoles(List.of(NodeRole.VOTER, NodeRole.VOTER, NodeRole.WITNESS, NodeRole.NON_VOTER))
                .withLoss(Map.of(new RegionPair("east", "west"), 0.1, new RegionPair("west", "east"), 0.1));

        assertThat(String.join("\n", TopologyText.lines(world))).startsWith("""
                Topology dc: Two data centers
                  RTT in ms; packet loss per round trip, as ping reports it; 'one way' is from the row's site to the \
                column's
                  Site  Nodes and clients       east            west                 home
                  east  2 voters, 1 client      0.3             24.5, loss 19%       0.031
                  west  1 non-voter, 1 witness  24.5, loss 19%  0.3                  40.0 (one way 10.0)
                  home  1 client                0.031           40.0 (one way 30.0)  -
                """).containsPattern("topology file +our pings").containsPattern("RTT within a site +assumed")
                .containsPattern("jitter, drift, latency spikes +off");
        assertThat(String.join("\n", TopologyText.lines(world.withLoss(Map.of(new RegionPair("east", "west"), 0.02)))))
                .contains("24.5, loss 2% (one way 2%)", "24.5, loss 2% (one way 0%)");
    }

    @Test
    void labelsEachInputOfTheExposure() throws IOException {
        World world = file("exposed", """
                title: Exposed
                nodes: [a, b]
                source: assumed
                roundTrips: {a: {b: 20}}
                local: {roundTrip: 0.3, source: assumed}
                disturbances:
                  - {kind: silence, together: true, length: 300ms-1.5s, perDay: 2}
                  - {kind: silence, between: [a, b], length: 5s, perMonth: 0.5, source: a guess}
                  - {kind: pause, length: 2s, count: 14, in: 30d, source: our monitoring}
                failures: {leaderKill: 4, source: assumed}
                """);

        assertThat(TopologyText.lines(world)).map(String::strip).endsWith("Exposure",
                "Silences at a, b at once: 2 per day, of 300 ms to 1.5 s (assumed)",
                "Silences between a and b: 0.5 per month, of 5 s (assumed: a guess)",
                "Pauses at each of a, b: 14 in 30 d, of 2 s (measured: our monitoring)",
                "Leader kills: 4 per year (assumed)");
    }

    @Test
    void manySitesStayShortUnlessAllAreRequested() {
        List<String> sites = CloudSites.byCloud().get("azure");
        World world = World.load(String.join(",", sites));
        List<String> brief = TopologyText.lines(world);
        List<String> all = TopologyText.allLines(world);

        assertThat(brief).hasSizeLessThan(30).allMatch(line -> line.length() <= TerminalText.WIDTH);
        assertThat(String.join(" ", brief)).contains("Not shown: 46 more sites. The RTTs between all sites range");
        assertThat(all).allMatch(line -> line.length() <= TerminalText.WIDTH);
        assertThat(all.stream().filter(line -> line.matches(" +\\d+ azure:\\S+ +1 voter, 1 client .*"))
                .mapToInt(line -> line.split("client +")[1].split(" +").length).sum()).isEqualTo(54 * 54);
    }

    @Test
    void longNamesWrapAndLeaveTheRttsWhole() throws IOException {
        String name = "x".repeat(150);
        World world = file("long", "title: Long\nnodes: [" + name + ", b]\nclients: []\nsource: assumed\n"
                + "roundTrips: {b: {" + name + ": 123.4}}\n");

        assertThat(TopologyText.lines(world)).allMatch(line -> line.length() <= TerminalText.WIDTH)
                .filteredOn(line -> line.contains("123.4")).hasSize(2);
    }

    @Test
    void aFileWithTheNameOfABuiltInTopologyIsStillTheUsers() throws IOException {
        assertThat(World.load("us-eu-ap").builtIn()).isTrue();
        assertThat(file("us-eu-ap", "title: Mine\nnodes: [a]\nclients: []\n").builtIn()).isFalse();
    }
}
