package dev.longhaul.chaos.runner.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.TrialSettings;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.chaos.runner.console.Summary;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.text.LinkNotes;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trials that a later run adds to those of an earlier one, in virtual time. */
class EarlierTrialsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    @TempDir
    private Path folder;
    private Path first;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @BeforeEach
    void runTheFirst() throws IOException {
        first = run("seed", "1");
    }

    private Path run(String... given) throws IOException {
        Map<String, String> all = new TreeMap<>(Map.of("cluster", "simulated", "regions", "single-zone", "timeouts",
                "150-300", "protection", "none", "suites", "TimeToLeader", "faults", "kill", "trials", "2"));
        for (int i = 0; i < given.length; i += 2) {
            all.put(given[i], given[i + 1]);
        }
        console.reset();
        return new Experiment(new RunProperties(all).run(2), new PrintStream(console))
                .run(folder.resolve("runs")).directory();
    }

    @Test
    void theLaterRunHasBothAndTheEarlierOneStaysAsItWas() throws IOException {
        Run before = RunReader.read(first);
        Run both = RunReader.read(run("add", first.toString()));
        assertEquals(before.trials(), RunReader.read(first).trials());
        assertEquals(List.of("t1", "t2", "t3", "t4"), both.trials().stream().map(TrialRecord::trial).toList());
        assertEquals(List.of("c1", "c1", "c2", "c2"), both.trials().stream().map(TrialRecord::cluster).toList());
        assertEquals(before.trials(), both.trials().subList(0, 2));
        assertEquals(before.events(), both.events().subList(0, before.events().size()));
        assertTrue(both.operations().containsAll(before.operations()));
        assertTrue(both.trials().get(2).t() > before.header().wall(), "the clock goes on");
        RunHeader header = both.header();
        assertEquals(4, header.cells().get(0).trials().get(TrialKind.KILL));
        assertEquals(List.of(new EarlierRun(before.header().id(), before.header().startedAt(),
                before.header().command(), 1)), header.earlierRuns());
        Path third = run("add", folder.resolve("runs").resolve(header.id()).toString(), "seed", "3");
        assertEquals(List.of(1L, 2L),
                RunReader.header(third).earlierRuns().stream().map(EarlierRun::seed).toList());
        assertEquals(6, RunReader.trials(third).size());
    }

    /** Their order tells whether clients were late. */
    @Test
    void theLinesOfTheEarlierHistoryStayInTheirOrder() throws IOException {
        List<String> before = Files.readAllLines(first.resolve("history.ndjson"));
        List<String> both = Files.readAllLines(run("add", first.toString()).resolve("history.ndjson"));
        assertTrue(IntStream.range(1, before.size()).anyMatch(
                line -> before.get(line).contains("invoke") && before.get(line - 1).contains("invoke")), "overlap");
        assertEquals(before, both.subList(0, before.size()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"timeouts | 50-100 | the earlier run has no configuration single-zone 50-100",
            "regions | three-az | the earlier run has no topology three-az. Use -Dregions=single-zone",
            "seed | 1 | would repeat its trials. Remove -Dseed"})
    void whatDiffersIsNamed(String property, String value, String told) throws IOException {
        String message = assertThrows(BadChoice.class, () -> run("add", first.toString(), property, value))
                .getMessage();
        assertTrue(message.startsWith("-Dadd=" + first + ": ") && message.contains(told), message);
        try (var runs = Files.list(folder.resolve("runs"))) {
            assertEquals(List.of(first), runs.toList(), "nothing is left of a run that was refused");
        }
    }

    private static void rewrite(Path file, Consumer<ObjectNode> change) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line : Files.readAllLines(file)) {
            JsonNode node = JSON.readTree(line);
            change.accept((ObjectNode) node);
            text.append(node).append('\n');
        }
        Files.writeString(file, text.toString());
    }

    private void header(Consumer<ObjectNode> change) throws IOException {
        ObjectNode header = (ObjectNode) JSON.readTree(first.resolve("run.json").toFile());
        change.accept(header);
        JSON.writeValue(first.resolve("run.json").toFile(), header);
    }

    @Test
    void aRunWithTheEarlierBuiltInSpikesIsAddedToWithAWarning() throws IOException {
        header(header -> header.at("/worlds/0/links").forEach(link -> ((ObjectNode) link)
                .put("episode_length", 10_000_000_000L).put("episode_factor", 4.0).remove("episode_added")));

        assertEquals(4, RunReader.trials(run("add", first.toString())).size());
        assertTrue(console.toString().contains("longer and larger latency spikes"), console::toString);
    }

    @Test
    void anotherVersionAndAnotherDistanceAreNamedWithBothValues() throws IOException {
        header(run -> ((ObjectNode) run.path("systems").path(0)).put("version", "0.0.1"));
        String version = assertThrows(BadChoice.class, () -> run("add", first.toString())).getMessage();
        assertTrue(version.contains("longhaul's version was 0.0.1 and is "), version);
        header(run -> ((ObjectNode) run.path("worlds").path(0).path("links").path(0)).put("delay", 7_000_000));
        String link = assertThrows(BadChoice.class, () -> run("add", first.toString())).getMessage();
        assertTrue(link.contains("the link from node 0 to 1 (7.0 ms before, "), link);
    }

    @Test
    void theWordingOfEarlierVersionsIsNoDifference() throws IOException {
        header(run -> ((ObjectNode) run.path("systems").path(0)).put("links", "Longhaul's embedded proxy, in process"));
        RunHeader later = RunReader.header(first);
        header(run -> ((ObjectNode) run.put("seed", "9").path("systems").path(0))
                .put("links", "Longhaul's own link server, in the harness")
                .put("title", "Longhaul's own node, on Raft"));
        assertEquals(Optional.empty(), SameKind.difference(RunReader.header(first), later));
    }

    @Test
    void trialsAtTheLeaderAreNotPooledWithTrialsAtTheNearestNode() throws IOException {
        EarlierTrials unrecorded = EarlierTrials.read(first);
        header(run -> ((ObjectNode) run.at("/systems/0")).put("routing", "stay"));
        assertEquals(1, new Addition(unrecorded, RunReader.header(first), false).header().cells().size());
        header(run -> ((ObjectNode) run.at("/systems/0")).put("routing", "nearest"));
        EarlierTrials nearest = EarlierTrials.read(first);

        assertEquals(List.of("longhaul+earlier+routing=leader", "longhaul"),
                new Addition(unrecorded, nearest.header(), false).header().cells().stream()
                        .map(cell -> cell.cell().system()).toList());
        String difference = "the client routing of longhaul (leader and nearest)";
        assertTrue(new Addition(unrecorded, nearest.header(), false).warnings().toString().contains(difference));
        assertTrue(LinkNotes.difference(unrecorded.header(), nearest.header()).orElseThrow().contains(difference));
        assertTrue(assertThrows(IOException.class, () -> MergeRules.check(List.of(unrecorded, nearest)))
                .getMessage().contains(difference));
    }

    @Test
    void trialsWithoutDetoursAreNotPooledWithNewOnes() throws IOException {
        header(run -> ((ObjectNode) run.at("/systems/0")).put("routing", "leader"));
        EarlierTrials released = EarlierTrials.read(first);
        header(run -> ((ObjectNode) run.at("/systems/0")).putObject("clients").put("detours", true)
                .put("logs_in", false).put("login_share", 0));
        EarlierTrials today = EarlierTrials.read(first);

        assertEquals(List.of("longhaul+earlier+routing=no-detours", "longhaul"),
                new Addition(released, today.header(), false).header().cells().stream()
                        .map(cell -> cell.cell().system()).toList());
        assertTrue(assertThrows(IOException.class, () -> MergeRules.check(List.of(released, today)))
                .getMessage().contains("the client routing of longhaul (no-detours and detours)"));
    }

    @Test
    void packetLinksAreNotPooledWithAProxy() throws IOException {
        header(run -> ((ObjectNode) run.path("backend_description")).put("kind", "emulated"));
        RunHeader proxied = RunReader.header(first);
        header(run -> ((ObjectNode) run.path("backend_description")).put("packets", true));
        assertEquals(Optional.of("the earlier run used the embedded proxy, but this run uses packet links. Use"
                + " -Dlinks=longhaul."), SameKind.difference(proxied, RunReader.header(first)));
        assertTrue(LinkNotes.difference(proxied, RunReader.header(first)).orElseThrow()
                .contains("the second run used packet links"));
        assertEquals(Optional.empty(), LinkNotes.difference(proxied, proxied));
    }

    /** Every build of Longhaul has another. */
    @Test
    void theImageOfLonghaulsNodesMattersOnlyWhereTheyRun() throws IOException {
        for (String system : List.of("longhaul", "etcd")) {
            header(run -> {
                ((ObjectNode) run.path("cells").path(0).path("cell")).put("system", system);
                run.putObject("backend_facts").put("node_image", "one");
                run.put("seed", "1");
            });
            RunHeader before = RunReader.header(first);
            header(run -> {
                run.putObject("backend_facts").put("node_image", "another");
                run.put("seed", "2");
            });
            assertEquals(system.equals("longhaul"), SameKind.difference(before, RunReader.header(first)).isPresent());
        }
    }

    @Test
    void aRunThatWasCutOffGivesAllThatItHas() throws IOException {
        header(run -> run.put("status", "running").put("exit_code", -1).put("wall", 0));
        Files.writeString(first.resolve("events.ndjson"), "{\"event\":\"down\",\"t\":12,\"clu",
                StandardOpenOption.APPEND);
        List<String> trials = Files.readAllLines(first.resolve("trials.ndjson"));
        Files.writeString(first.resolve("trials.ndjson"), trials.get(0) + "\n");
        Run both = RunReader.read(run("add", first.toString()));
        assertEquals(List.of("t1", "t3"), both.trials().stream().map(TrialRecord::trial).toList(),
                "the second was under way: its name is taken");
        assertEquals(List.of(), both.remarks());
    }

    @Test
    void thePrintedCommandCompletesARunThatWasKilledTwice() throws IOException {
        Path killed = first;
        for (int seed = 2; seed <= 3; seed++) {
            first = killed;
            header(run -> run.put("status", "running").put("exit_code", -1).put("wall", 0).remove("lines"));
            Files.write(killed.resolve("trials.ndjson"),
                    Files.readAllLines(killed.resolve("trials.ndjson")).subList(0, 1));
            Files.writeString(killed.resolve("trials.ndjson"), "{\"t\":12,\"clu", StandardOpenOption.APPEND);
            assertThat(Summary.ending(Analysis.of(RunReader.read(killed)), killed))
                    .contains("  mvn verify -Pcross-region -Dcluster=simulated", "-Dtrials=2 -Dadd=" + killed + "\n");
            killed = run("add", killed.toString(), "seed", "" + seed);
        }

        assertEquals(Map.of("longhaul", 2), pools(killed));
        assertThat(printed()).doesNotContain("Warning", "partial", "missing trials");
        assertThat(killed.resolve("report.html")).content().doesNotContain("did not finish", "results are partial");
    }

    @Test
    void aDirectoryOfFormatFiveIsWrittenAnewInTodays() throws IOException {
        header(run -> {
            run.put("format", 5).remove(List.of("systems", "earlier_runs"));
            run.path("cells").forEach(cell -> ((ObjectNode) cell.path("cell")).remove("system"));
        });
        rewrite(first.resolve("trials.ndjson"), trial -> ((ObjectNode) trial.path("cell")).remove("system"));
        Files.delete(first.resolve("accesses.ndjson"));
        Files.delete(first.resolve("steps.ndjson"));
        Path both = run("add", first.toString());
        assertEquals(4, RunReader.trials(both).size());
        for (String line : Files.readAllLines(both.resolve("trials.ndjson"))) {
            assertEquals("longhaul", JSON.readTree(line).at("/cell/system").textValue());
        }
        assertEquals("longhaul", RunReader.header(both).systems().get(0).name());
    }

    @Test
    void whatIsNoRunIsRefused() {
        String message = assertThrows(BadChoice.class, () -> run("add", folder.toString())).getMessage();
        assertTrue(message.contains("is not a run directory"), message);
    }

    private String printed() {
        return console.toString().replaceAll("\\s+", " ");
    }

    /** Returns the number of trials by system, which must agree with the plan and the list of systems. */
    private static Map<String, Integer> pools(Path directory) throws IOException {
        Run run = RunReader.read(directory);
        Map<String, Integer> pools = new TreeMap<>();
        run.trials().forEach(trial -> pools.merge(trial.cell().system(), 1, Integer::sum));
        assertEquals(pools, run.header().cells().stream().collect(Collectors.toMap(
                planned -> run.header().system(planned.cell()).orElseThrow().name(),
                planned -> planned.trials().get(TrialKind.KILL))));
        return pools;
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"client.rate, 20, 0.5", "client.keys, 4, own", "client.timeout, 2s, 1s", "load, on, off"})
    void trialsWithAnotherSettingAreReportedSeparately(String name, String before, String now) throws IOException {
        Path both = run("add", first.toString(), name, now);
        assertEquals(Map.of("longhaul", 2, "longhaul+earlier+" + name + "=" + before, 2), pools(both));
        assertThat(printed()).containsSubsequence("Warning", "-D" + name + "=" + before, "-D" + name + "=" + now);
        assertThat(RunReader.trials(both)).allMatch(trial -> trial.cell().own());
        assertThat(both.resolve("report.html")).content().contains("Earlier trials had other settings");
    }

    @Test
    void eachFurtherRunJoinsTheTrialsWithItsSettings() throws IOException {
        Path second = run("add", first.toString(), "client.rate", "5");
        Path third = run("add", second.toString(), "seed", "3");
        assertEquals(Map.of("longhaul", 4, "longhaul+earlier+client.rate=5", 2), pools(third));
        assertEquals(Map.of("longhaul", 2, "longhaul+earlier+load=on", 2, "longhaul+earlier+client.rate=20+load=on", 4),
                pools(run("add", third.toString(), "seed", "4", "client.rate", "5", "load", "off")));
    }

    @Test
    void spellingsAndHarmlessSettingsSeparateNothing() throws IOException {
        assertEquals(Map.of("longhaul", 5), pools(run("add", first.toString(), "client.rate", "20.0", "client.timeout",
                "2000ms", "trials", "3")));
        assertThat(printed()).doesNotContain("Warning");
    }

    @Test
    void aRunWithoutRecordedSettingsIsJudgedByItsCommand() throws IOException {
        header(run -> run.put("command", "longhaul run -Dclient.rate=5 -Dclient.timeout=2 s -Dauthor='A -Dload=off'")
                .remove("settings"));
        assertEquals(Map.of("longhaul", 2, "longhaul+earlier+client.rate=5", 2), pools(run("add", first.toString())));
        assertEquals(Map.of("longhaul", 4), pools(run("add", first.toString(), "client.rate", "5")));
        assertThat(printed()).contains("recorded no settings", "-Dclient.keys=4 -Dclient.rate=5");
    }

    @Test
    void trialsThatAnOlderReleaseMixedGetNoFurtherOnes() throws IOException {
        header(run -> run.putArray("earlier_runs").addObject().put("id", "a").put("started_at", "").put("seed", "9")
                .put("command", "longhaul run -Dclient.rate=0.5"));
        assertEquals(Map.of("longhaul", 2, "longhaul+earlier+client.rate=various", 2),
                pools(run("add", first.toString())));
    }

    @Test
    void nodeSettingsAreComparedWithARunThatListsNoSystems() throws IOException {
        header(run -> run.remove("systems"));
        assertThrows(BadChoice.class, () -> run("add", first.toString(), "node.election-timer", "last-contact"));
    }

    @Test
    void aDefaultThatDependsOnTheSystemsIsKept() throws IOException {
        header(run -> ((ObjectNode) run.path("settings")).put("client.keys", "100"));
        Path both = run("add", first.toString());
        assertEquals("100", RunReader.header(both).settings().get("client.keys"));
        assertEquals(Map.of("longhaul", 4), pools(both));
    }

    @Tag("long")
    @Test
    void randomSchedulesThatDrewTheirWorkloadAreNotPooledWithTheExplicitDefault() throws IOException {
        Path drawn = run("suites", "Safety", "faults", "random", "trials", "1", "seed", "5");
        Path both = run("suites", "Safety", "faults", "random", "trials", "1", "workload", "mixed", "add",
                drawn.toString());
        assertThat(systems(both)).containsOnly("longhaul", "longhaul+earlier+workload=unset");
        assertThat(printed()).contains("earlier trials used no -Dworkload, but this run uses -Dworkload=mixed");
        assertThat(systems(run("add", both.toString(), "seed", "3")))
                .containsOnly("longhaul", "longhaul+earlier+workload=mixed");
        assertThat(printed()).contains("earlier trials used -Dworkload=mixed, but this run uses no -Dworkload");
        assertThat(systems(run("add", first.toString(), "workload", "mixed"))).containsOnly("longhaul");
    }

    @ParameterizedTest
    @CsvSource({"catch_up, 20, 1", "catch_up, 5, 0", "kill, 20, 0"})
    void anExplicitDefaultRateDiffersOnlyWhereTransfersWouldLowerIt(String kind, String rate, int differences)
            throws IOException {
        header(run -> {
            ((ObjectNode) run.at("/cells/0/trials")).put(kind, 1);
            ((ObjectNode) run.path("settings")).put("client.rate", rate);
        });
        TrialSettings implicit = TrialSettings.of(RunReader.header(first));
        header(run -> run.put("command", run.path("command").asText() + " -Dclient.rate=" + rate));
        TrialSettings explicit = TrialSettings.of(RunReader.header(first));
        assertThat(implicit.differences(explicit)).hasSize(differences).isEqualTo(explicit.differences(implicit));
        assertThat(implicit.differences(implicit)).isEmpty();
    }

    private static List<String> systems(Path directory) throws IOException {
        return RunReader.trials(directory).stream().map(trial -> trial.cell().system()).toList();
    }

    @Test
    void onlyTheOwnerCanReadTheCopyOfALog() throws IOException {
        Path log = Files.createDirectories(first.resolve("logs/c1-etcd")).resolve("n0-etcd.log");
        Files.setPosixFilePermissions(Files.writeString(log, "started"), PosixFilePermissions.fromString("rw-r--r--"));
        Path copy = run("add", first.toString()).resolve(first.relativize(log));
        assertEquals("started", Files.readString(copy));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(copy)));
    }
}
