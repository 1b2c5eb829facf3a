package dev.longhaul.chaos.tool.distance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.tool.distance.SimulatedDistances.Effort;
import dev.longhaul.regions.Distances;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.page.RoundTripPage;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.SimulatedCell.DisturbanceTotals;
import dev.longhaul.results.record.store.SweepDirectory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatedDistancesTest {
    private static final Effort LITTLE = new Effort(10, 20_000, 1, 10);

    @TempDir
    private Path directory;

    private String run(Map<String, String> properties) throws Exception {
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        new SimulatedDistances(DistancePlan.of(properties), LITTLE,
                new PrintStream(told, true, StandardCharsets.UTF_8)).run(directory, "test", "again");
        return told.toString(StandardCharsets.UTF_8);
    }

    /** Raft's paper has 150-300 ms for a round trip far below: at 300 ms a vote comes back when its term is over. */
    @Tag("long")
    @Test
    void aShortTimeoutHoldsLeadersNearByAndNoneFarAway() throws Exception {
        String told = run(Map.of("cluster", "simulated", "systems", "longhaul", "timeouts", "150-300", "distances",
                "8,300"));

        List<SimulatedCell> cells = SweepDirectory.read(directory).cells();
        assertEquals(List.of("8ms", "300ms"), cells.stream().map(cell -> cell.cell().world()).toList());
        assertEquals(0, cells.get(0).quiet().elections());
        assertTrue(cells.get(1).quiet().leaderless() > cells.get(1).quiet().nanos() / 2, told);
        assertEquals(3, told.lines().count(), told);
        assertTrue(told.contains("but not pauses, disk stalls or outages"), told);
        String page = Files.readString(RoundTripPage.write(directory));
        assertTrue(page.contains("cannot keep a leader at 300\u00a0ms RTT"), page);
        assertTrue(page.contains("This page has no trials on real nodes"), page);
    }

    @Test
    void theUsersTopologyIsStretchedAndMarked() throws Exception {
        run(Map.of("cluster", "simulated", "systems", "longhaul", "regions", "us-eu-ap", "distances", "20,400"));

        List<WorldRecord> worlds = SweepDirectory.read(directory).header().worlds();
        World own = World.load("us-eu-ap");
        assertEquals(List.of(20_000_000L, Distances.longest(own), 400_000_000L),
                worlds.stream().map(DistancePoint::longestRtt).toList());
        assertEquals(own.nodes(), worlds.getFirst().nodes());
        String page = Files.readString(RoundTripPage.write(directory));
        assertTrue(page.contains(">today<"));
        String downtime = page.split("after a leader failure \\(simulated\\)")[1].split("<td[^>]*><b>")[1];
        assertTrue(Character.isDigit(downtime.charAt(0)), downtime);
    }

    /** Its followers wait for 5 to 15 s, and the limit is that of another product. */
    @Tag("long")
    @Test
    void aProductWaitsByItsOwnTimersAndHasTheLimitOfItsFamily() throws Exception {
        run(Map.of("cluster", "simulated", "systems", "openbao", "distances", "18,50,100"));

        SimulatedCell cell = SweepDirectory.read(directory).cells().get(0);
        assertEquals("openbao", cell.cell().system());
        assertTrue(cell.kinds().stream().flatMap(kind -> kind.timeToLeader().observed().stream())
                .allMatch(time -> time > 4_000_000_000L), cell::toString);
        assertTrue(Files.readString(RoundTripPage.write(directory)).contains("HashiCorp’s limit for Vault: 8 ms"));
    }

    @Test
    void aProductWithoutTrialsDoesNotHold() throws Exception {
        run(Map.of("cluster", "simulated", "systems", "etcd", "distances", "8,50"));

        String page = Files.readString(RoundTripPage.write(directory));

        assertTrue(page.contains("etcd has no trials, and its simulated timers show no break."), page);
        assertTrue(page.contains("The timers of etcd cause no election at up to"), page);
    }

    /** Without us-east-1, the other two sites are the longest RTT apart, and the lease lasts 500 ms. */
    @Tag("long")
    @Test
    void aProductsTimersBreakWhereTheirLeaseIsTooShort() throws Exception {
        run(Map.of("cluster", "simulated", "systems", "openbao", "timeouts", "1000-2000/100", "regions", "us-eu-ap",
                "distances", "290,610"));

        String page = Files.readString(RoundTripPage.write(directory)).replace('\u00a0', ' ');

        assertTrue(page.contains("openbao does not resume writes at 610 ms RTT (simulated)"), page);
        assertTrue(page.contains("openbao breaks at 610 ms (simulated)."), page);
        assertTrue(page.contains("its leader lease, 500 ms, is shorter than the RTT to the remaining quorum, 610 ms"),
                page);
        String export = Files.readString(directory.resolve("distance.json"));
        assertTrue(export.contains("\"breaks\"") && !export.contains("\"holds\""), export);
    }

    /** Half of the heartbeats of 75 ms are lost, each for 200 ms at least. */
    @Tag("long")
    @Test
    void packetsMayBeLostNowAndThenButNotAllTheTime() throws Exception {
        run(Map.of("cluster", "simulated", "systems", "longhaul", "timeouts", "150-300", "distances", "18"));

        Map<String, Integer> elected = SweepDirectory.read(directory).cells().get(0).disturbances().stream()
                .collect(Collectors.toMap(DisturbanceTotals::fault, DisturbanceTotals::elected));
        assertEquals(10, elected.get("loss 50"), elected::toString);
        assertEquals(0, elected.get("slow 1"), elected::toString);
        String page = Files.readString(RoundTripPage.write(directory));
        assertTrue(page.contains("elections begin at "), page);
    }

    @Tag("long")
    @Test
    void severalSystemsStandInOnePictureToo() throws Exception {
        run(Map.of("cluster", "simulated", "systems", "longhaul,etcd", "distances", "8,18,50"));

        RoundTripPage.write(directory);

        String picture = Files.readString(directory.resolve("pictures/distance-time-to-leader.svg"));
        assertTrue(picture.contains(">Built-in node<") && picture.contains(">etcd<"), picture);
    }
}
