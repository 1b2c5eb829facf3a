package dev.longhaul.chaos.tool.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.fault.Trouble;
import dev.longhaul.chaos.fault.Which;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.simulation.NamedSchedule;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepPlanTest {
    private static final String RIGHT = """
            title: Right
            worlds:
              - us-eu-ap
              - {world: us-eu-ap, nodes: [us-east-1, us-east-1, eu-west-1]}
              - {nodes: [3, 5], roundTrip: [1 ms, 40 ms], like: us-eu-ap}
            timeouts: [150-300/50, 400-600]
            heartbeat: [0.5, 50 ms]
            protection: [all, none, [stickiness, prevote]]
            faults: [kill, cut-off]
            clients: resting
            failovers: {least: 50, most: 400, precision: 5 %, of: p99}
            quiet: {most: 2 d, elections: 100}
            writes: {windows: 2}
            """;

    @TempDir
    Path folder;

    private SweepPlan read(String text) throws IOException {
        return SweepPlan.read(Files.writeString(folder.resolve("s.yaml"), text));
    }

    @Test
    void aFileIsAGridOfWorldsProtectionsAndTimeouts() throws IOException {
        SweepPlan plan = read(RIGHT);
        assertEquals(List.of("us-eu-ap", "us-eu-ap[us-east-1 x2, eu-west-1]", "3@1ms", "3@40ms", "5@1ms", "5@40ms"),
                plan.worlds().stream().map(World::name).toList());
        assertEquals(List.of("150-300/50", "400-600", "400-600/50"),
                plan.cells().stream().map(cell -> cell.timeouts().label()).distinct().toList());
        assertEquals(List.of("all", "none", "prevote,stickiness"),
                plan.cells().stream().map(Cell::protection).distinct().toList());
        assertEquals(6 * 3 * 3, plan.cells().size());
        assertEquals(List.of(TrialKind.KILL, TrialKind.CUT_OFF), plan.extent().kinds());
        assertEquals(400, plan.extent().most());
        assertEquals(0.05, plan.extent().precision());
        assertEquals(0.99, plan.extent().quantile());
        assertEquals(Clients.RESTING, plan.extent().clients());
        assertEquals(2 * 86_400_000_000_000L, plan.extent().quiet());
        assertEquals(2, plan.extent().writes());
    }

    private static List<String> disturbances(SweepPlan plan) {
        return plan.extent().disturbances().stream().map(NamedSchedule::name).toList();
    }

    @Test
    void faultsAreThoseThatTakeTheLeaderAwayAndOthersWithEveryCombinationOfTheirMeasures() throws IOException {
        SweepPlan plan = read(RIGHT.replace("[kill, cut-off]", "[power-cut, region-loss, bridge, pause, "
                + "{fault: slow, delay: [50 ms, 200 ms], target: [leader, follower], links: into, for: 10 s}, "
                + "{fault: clock-rate, factor: 1.5, for: 5 s}]"));
        assertEquals(List.of(TrialKind.POWER_CUT, TrialKind.REGION_LOSS, TrialKind.PAUSE), plan.extent().kinds());
        assertEquals(List.of("bridge", "slow, delay 50 ms, target leader, links into, for 10 s",
                "slow, delay 50 ms, target follower, links into, for 10 s",
                "slow, delay 200 ms, target leader, links into, for 10 s",
                "slow, delay 200 ms, target follower, links into, for 10 s", "clock-rate, factor 1.5, for 5 s"),
                disturbances(plan));
        var slow = plan.extent().disturbances().get(2).schedule().schedule(plan.worlds().get(0),
                plan.cells().get(0).timeouts(), new Streams(1), "simulated");
        assertEquals(new Fault.OnLinks(Which.INTO, Target.FOLLOWER, new Trouble.Slow(50_000_000)),
                slow.steps().get(0).fault());
        assertEquals(10_000_000_000L, slow.steps().get(0).lasts());
        assertEquals(13_000_000_000L, slow.length(), "a second before, two after it");
    }

    @Test
    void madeWorldsAreEquallyFarApartAndBehaveLikeTheOneNamed() throws IOException {
        World made = read(RIGHT).worlds().get(3);
        assertTrue(made.nodeLinks().stream().allMatch(link -> made.roundTrip(link) == 40_000_000));
        assertEquals(100_000, made.roundTrip(LinkId.client(0, 0)));
        assertEquals(World.load("us-eu-ap").episodes(), made.episodes());
    }

    @Test
    void adaptiveTimeoutsNameTheirHeartbeat() throws IOException {
        String both = RIGHT.replace("400-600", "adaptive, 400-600");
        assertEquals(List.of("150-300/50", "adaptive", "400-600", "400-600/50"),
                read(both).cells().stream().map(cell -> cell.timeouts().label()).distinct().toList());
        assertThrows(ProfileException.class, () -> read(both + "election-timer: last-contact\n"));
    }

    @Test
    void electionTimersAreThoseOfTheFileOrOfRaftsPaper() throws IOException {
        assertEquals(ElectionTimer.RESET, read(RIGHT).extent().timer());
        assertEquals(ElectionTimer.LAST_CONTACT,
                read(RIGHT + "election-timer: last-contact\n").extent().timer());
    }

    @Tag("long")
    @Test
    void anotherFileHasAnotherDigest() throws IOException {
        assertEquals(read(RIGHT).digest(), read(RIGHT).digest());
        assertNotEquals(read(RIGHT).digest(), read(RIGHT + "seed: 2\n").digest());
        assertTrue(read(RIGHT).folder(Path.of("x")).toString().matches("x.s-[0-9a-f]{8}"));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
            "title: Right|titel: Right|1:1: titel: unknown key; did you mean 'title'?",
            "- us-eu-ap|- us-eu-app|3:5: worlds: unknown topology 'us-eu-app'; did you mean 'us-eu-ap'?",
            "us-east-1, eu-west-1|us-east-1, eu-wst-1|4:53: worlds.nodes: unknown region 'eu-wst-1' in the topology "
                    + "us-eu-ap; "
                    + "did you mean 'eu-west-1'?",
            "world: us-eu-ap|wold: us-eu-ap|4:6: worlds.wold: unknown key; did you mean 'world'?",
            "1 ms, 40 ms|1 ms, 40 sek|5:39: worlds.roundTrip: unknown time unit 'sek'; did you mean 'sec'?",
            "1 ms, 40 ms|1 ms, 40|5:39: worlds.roundTrip: invalid duration '40'. Use a number and a unit",
            "[3, 5]|[3, 500]|5:17: worlds.nodes: invalid node count '500'. Use a whole number from 1 to 101",
            "[3, 5]|[2]|2:1: worlds: '2@1ms' has 2 nodes, too few to keep a quorum",
            "400-600]|400]|6:24: timeouts: '400': invalid election timeout."
                    + " Use MIN-MAX or MIN-MAX/HEARTBEAT in milliseconds",
            "400-600]|600-400]|6:24: timeouts: '600-400': the values must satisfy 0 < HEARTBEAT < MIN <= MAX",
            "400-600]|150-300/50]|6:24: timeouts: this entry is listed twice",
            "50 ms|400 ms|7:18: heartbeat: 400 ms is invalid for the election timeouts 400-600",
            "stickiness, prevote|stickyness|8:26: protection: 'stickyness': unknown value; did you mean 'stickiness'?",
            "kill, cut-off|kill, cutof|9:16: faults: unknown value 'cutof'; did you mean 'cut-off'?",
            "kill, cut-off|kill, ring|9:16: faults: the fault 'ring' needs at least 5 nodes, but topology us-eu-ap "
                    + "has 3",
            "kill, cut-off|flapping, flapping|9:20: faults: this entry is listed twice",
            "kill, cut-off|kill, {fault: slwo, for: 1 s}|9:24: faults.fault: unknown value 'slwo'; did you mean "
                    + "'slow'?",
            "kill, cut-off|{fault: slow, dely: 5 ms}|9:24: faults.dely: unknown key; did you mean 'delay'?",
            "kill, cut-off|{fault: slow, delay: 5, for: 1 s}|9:31: faults.delay: invalid duration '5'",
            "kill, cut-off|{fault: slow, delay: [5 ms, 2 h], for: 1 s}|9:38: faults.delay: 2 h is out of range",
            "kill, cut-off|{fault: slow, delay: 5 ms}|9:10: faults.for: required key is missing",
            "kill, cut-off|{fault: kill, delay: 5 ms, for: 1 s}|9:24: faults.delay: the fault 'kill' does not take"
                    + " this key",
            "kill, cut-off|{fault: kill, target: region us-est-1, for: 1 s}|9:24: faults.target: topology us-eu-ap "
                    + "has no node in region 'us-est-1'; did you mean 'us-east-1'?",
            "clients: resting|clients: sleeping|10:10: clients: unknown value 'sleeping'",
            "most: 400|most: 0|11:30: failovers.most: 0 is out of range. Use a value from 1 to 20000",
            "least: 50|least: 401|11:20: failovers.least: 401 is out of range. Use a value from 1 to 400",
            "precision: 5 %|precision: tight|11:46: failovers.precision: invalid fraction 'tight'",
            "of: p99|of: p95|11:55: failovers.of: unknown value 'p95'; did you mean 'p99'?",
            "most: 400|most: 298|11:51: failovers.of: a p99 needs at least 299 trials, but 'most' is 298",
            "150-300/50, 400-600|150-300/50|7:1: heartbeat: this key has no effect",
            "roundTrip: [1 ms, 40 ms]|roundtrip: 1 ms|5:21: worlds.roundtrip: unknown key; did you mean 'roundTrip'?",
            "elections: 100|elections: 4d|12:31: quiet.elections: invalid number '4d'",
            "most: 2 d|most: 2 dayz|12:15: quiet.most: unknown time unit 'dayz'; did you mean 'day'?",
            "windows: 2|windows: 1.5|13:19: writes.windows: 1.5 is not an integer"})
    void aMistakeIsNamedWithItsPlaceTheReasonAndTheNearestWord(String right, String wrong, String expected)
            throws IOException {
        String text = RIGHT.replace(right, wrong);
        assertFalse(text.equals(RIGHT), "nothing was replaced");
        Path file = folder.resolve("s.yaml");
        String message = assertThrows(ProfileException.class, () -> read(text)).getMessage();
        assertTrue(message.startsWith(file + ":" + expected), message);
    }

    @Test
    void aFaultThatNobodyWouldFeelIsRefused() throws IOException {
        String unfelt = RIGHT.replace("clients: resting\n", "").replace("cut-off", "disk-slow");
        String message = assertThrows(ProfileException.class, () -> read(unfelt)).getMessage();
        assertTrue(message.contains(":9:16: faults: disk-slow has no effect on a cluster without writes. Add "
                + "'clients: working'"), message);
        assertEquals(List.of("disk-slow"), disturbances(read(RIGHT.replace("cut-off", "disk-slow"))));
    }

    @Test
    void aMissingFileAndOneThatMeasuresNothingAreRefused() {
        String missing = assertThrows(ProfileException.class, () -> SweepPlan.read(folder.resolve("none.yaml")))
                .getMessage();
        assertTrue(missing.contains("no such file"), missing);
        String nothing = assertThrows(ProfileException.class,
                () -> read("title: t\nworlds: [us-eu-ap]\ntimeouts: [150-300]\n")).getMessage();
        assertTrue(nothing.contains("the sweep measures nothing"), nothing);
    }

    @Test
    void theExamplesAreRight() {
        for (String name : List.of("example", "faults", "latency", "packet-loss")) {
            Path file = Path.of("sweeps", name + ".yaml");
            assertFalse(SweepPlan.read(file).cells().isEmpty(), name);
        }
    }
}
