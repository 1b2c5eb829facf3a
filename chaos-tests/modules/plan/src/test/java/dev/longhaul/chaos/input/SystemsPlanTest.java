package dev.longhaul.chaos.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.container.LinkServer;
import dev.longhaul.chaos.input.schedule.ScheduleChoice;
import dev.longhaul.chaos.plan.Plan;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which cells a run has where other systems are chosen, and which choices are refused before anything starts. */
class SystemsPlanTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path folder;

    private static final String EQUAL = Path.of("src", "test", "resources", "installations", "equal-nodes.yaml")
            .toString();

    private static RunConfig selection(String... given) {
        Map<String, String> properties = new HashMap<>(Map.of("regions", "three-az"));
        for (int i = 0; i < given.length; i += 2) {
            properties.put(given[i], given[i + 1]);
        }
        return new RunProperties(properties).run(7);
    }

    private static List<CellPlan> cells(String... given) {
        return Plan.of(selection(given)).cells();
    }

    private static List<String> labels(String... given) {
        return cells(given).stream().map(cell -> cell.cell().label()).toList();
    }

    private static void assertRefused(String told, String... given) {
        String message = assertThrows(BadChoice.class, () -> selection(given)).getMessage();
        assertTrue(message.contains(told), message);
        assertEquals(1, message.lines().count(), message);
    }

    @Test
    void eachSystemOfAComparisonStandsAsItIsShipped() {
        assertEquals(List.of("three-az 800-1200", "three-az etcd 1000-2000/100", "three-az openbao 5000-10000/500"),
                labels("systems", "longhaul,etcd,openbao"));
    }

    @Test
    void longhaulAloneIsWhatItIsWithoutTheProperty() {
        RunConfig without = selection();
        RunConfig named = selection("systems", "longhaul");
        assertEquals(without.systems(), named.systems());
        assertEquals(without.budget(), named.budget());
        assertEquals(without.images(), named.images());
        assertEquals(4, labels("systems", "longhaul").size());
    }

    @Test
    void aSettingBecomesEachSystemsOwn() {
        assertEquals(List.of("three-az 1000-2000", "three-az etcd 1000-2000/100", "three-az openbao 1000-2000/100"),
                labels("systems", "longhaul,etcd,openbao", "timeouts", "1000-2000"));
        assertEquals(List.of("three-az etcd 150-300/15", "three-az etcd 1000-2000/100"),
                labels("systems", "etcd", "timeouts", "150-300,default"));
    }

    @Test
    void twoWordsForOneSettingAreOneCell() {
        assertEquals(List.of("three-az etcd 1000-2000/100"),
                labels("systems", "etcd", "timeouts", "default,1000-2000"));
    }

    @Test
    void aSettingThatASystemCannotHaveIsRefusedWithTheNearest() {
        assertRefused("-Dtimeouts=150-300: openbao does not support the election timeout 150-300: the minimum must be"
                + " 1000 to 10000 ms in steps of 1000",
                "systems", "longhaul,openbao", "timeouts", "1000-2000,150-300");
        assertRefused("nearest supported setting is 1000-2000, or 'default'", "systems", "openbao", "timeouts",
                "150-300");
    }

    @Test
    void aMisspeltSystemIsRefusedWithTheNearest() {
        assertRefused("-Dsystems=etdc: unknown value; did you mean 'etcd'?", "systems", "etdc");
        assertRefused("'etcd' is listed twice", "systems", "etcd,etcd");
        assertRefused("both systems have the name 'etcd'. Rename", "systems", "systems/etcd.yaml,etcd");
    }

    @Test
    void otherSystemsNeedContainers() {
        assertEquals("containers", selection("systems", "longhaul,etcd").backend());
        assertEquals("auto", selection().backend());
        assertEquals("processes", selection("systems", "longhaul,longhaul-paxos", "cluster", "processes").backend());
        assertEquals("simulated", selection("systems", "longhaul,longhaul-paxos", "cluster", "simulated").backend());
        assertRefused("-Dcluster=processes: etcd needs containers. Use -Dcluster=containers", "systems", "etcd",
                "cluster", "processes");
    }

    @Test
    void otherSystemsHaveNoColdStartAndNoUnprotectedCellAndThatIsTold() {
        CellPlan etcd = cells("systems", "etcd").get(0);
        assertEquals(0, etcd.count(TrialKind.COLD_START));
        assertEquals(List.of(TrialKind.COLD_START), etcd.never().stream().map(LeftOut::kind).toList());
        assertEquals(List.of(6, 6), List.of(etcd.count(TrialKind.KILL), etcd.count(TrialKind.CUT_OFF)));
    }

    @Test
    void faultsFromInsideANodeAreLeftOutOfOthersWithTheReason() {
        List<CellPlan> cells = cells("systems", "longhaul,etcd", "faults",
                "pause,disk_full,disk_error,clock_step,random");
        assertEquals(List.of(4, 3), cells.stream().map(cell -> cell.count(TrialKind.SCHEDULE)).toList());
        Set<String> why = cells.get(1).never().stream().map(LeftOut::why).collect(Collectors.toSet());
        assertEquals(Set.of("etcd does not support clock_step, which needs the built-in Raft node",
                "random schedules include clock faults, which etcd does not support"), why);
    }

    @Test
    void whereNobodyLeadsNothingIsPlannedThatIsAboutLeadersAndEachNodeHasItsTurn() throws IOException {
        String zone = "us-south-dal10-a";
        Path seven = Files.writeString(folder.resolve("seven.yaml"),
                Files.readString(Path.of("..", "regions", "profiles", "single-zone.yaml")).replaceFirst("nodes: .*",
                        "nodes: " + Collections.nCopies(7, zone)));
        CellPlan equal = cells("systems", EQUAL, "regions", seven.toString()).get(0);
        assertEquals(List.of(7, 7, 1), Stream.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.WRITES)
                .map(equal::count).toList());
        assertEquals(Set.of(TrialKind.COLD_START, TrialKind.QUIET, TrialKind.BRIDGE),
                equal.never().stream().map(LeftOut::kind).collect(Collectors.toSet()));
        assertEquals(2, cells("systems", EQUAL, "trials", "2").get(0).count(TrialKind.KILL));
    }

    /** The region of a leader is no measure for a system that has none. */
    @Test
    void allSystemsLoseTheSameRegionsWhereOneOfThemHasNoLeader() {
        for (CellPlan cell : cells("systems", "etcd," + EQUAL, "faults", "region")) {
            assertEquals(List.of(new ScheduleChoice.EachRegion(false)), cell.rounds().choices(), cell.cell()::label);
        }
        assertEquals(0, cells("systems", "etcd", "faults", "region").get(0).count(TrialKind.SCHEDULE));
    }

    @Test
    void operationsThatASystemDoesNotHaveAreRefusedWithTheWorkloadsThatItHas() {
        assertRefused(
                "-Dworkload=counter: etcd has no operation for 'add'. Workloads"
                        + " that all selected systems support: mixed, register,",
                "systems", "etcd,openbao", "workload", "counter");
    }

    @Test
    void protectionIsOfLonghaulAlone() {
        assertRefused("applies only to the built-in node", "systems", "etcd", "protection", "none");
        assertEquals(List.of("three-az 800-1200 protection=none", "three-az etcd 1000-2000/100"),
                labels("systems", "longhaul,etcd", "protection", "none"));
    }

    @Test
    void whereOthersStandAllHaveTheSameLinks() {
        assertEquals(Optional.empty(), selection().images().links());
        assertEquals(Optional.of(LinkServer.PACKETS), selection("systems", "longhaul,etcd").images().links());
        assertEquals(Optional.of(LinkServer.TOXIPROXY),
                selection("systems", "longhaul,etcd", "links", "toxiproxy").images().links());
        assertRefused("selects the links between containers", "links", "longhaul", "cluster", "processes");
    }

    @Test
    void aRunHasNoBudgetUnlessOneIsGiven() {
        assertEquals(RunConfig.NO_BUDGET, selection("systems", "etcd").budget());
        assertEquals(60 * SECOND, selection("systems", "etcd", "budget", "1m").budget());
    }

    @Test
    void schedulesFromFilesAndTheChaosJobAreOfLonghaulAlone() {
        BadChoice refused = assertThrows(BadChoice.class,
                () -> new RunProperties(Map.of("systems", "etcd", "regions", "three-az")).chaos(1));
        assertTrue(
                refused.getMessage().startsWith("-Dsystems=etcd: chaos mode uses faults that only the built-in node"),
                refused.getMessage());
    }

    @Test
    void aDescriptorOfOnesOwnIsNamedByItsPath() throws IOException {
        Path mine = folder.resolve("mine.yaml");
        Files.copy(Path.of("systems", "etcd.yaml"), mine);
        assertEquals(List.of("three-az mine 1000-2000/100"), labels("systems", mine.toString()));

        Path taken = folder.resolve("longhaul.yaml");
        Files.copy(mine, taken);
        assertRefused("is reserved for the built-in node", "systems", taken.toString());
    }

    @Test
    void aDescriptorThatDoesNotSayHowLongANodeWaitsIsRefused() throws IOException {
        String text = Files.readString(Path.of("systems", "etcd.yaml"));
        int begin = text.indexOf("\ntimeouts:");
        Path mine = folder.resolve("mine.yaml");
        Files.writeString(mine, text.substring(0, begin) + text.substring(text.indexOf("\nready:")));
        assertRefused("for example timeouts: {usual: 1 s}", "systems", mine.toString());

        Files.writeString(mine, text.substring(0, begin) + "\ntimeouts: {usual: 1 s}"
                + text.substring(text.indexOf("\nready:")));
        assertEquals(List.of("three-az mine 1000-2000/100"), labels("systems", mine.toString()));
        assertRefused("mine does not support the election timeout 150-300", "systems", mine.toString(), "timeouts",
                "150-300");
    }

    @Test
    void eachFaultSparesTheDisksOfAProduct() {
        assertEquals(3, cells("systems", "etcd", "faults", "each").get(0).never().stream()
                .filter(left -> left.why().contains("only if -Dfaults names it")).count());
    }
}
