package dev.longhaul.chaos.experiment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.scenario.BadChoice;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.EarlierRun;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.report.page.LinkNotes;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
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
        return new Experiment(new RunProperties(all).run(2), new PrintStream(OutputStream.nullOutputStream()))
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
        assertEquals(List.of("t1", "t3", "t4"), both.trials().stream().map(TrialRecord::trial).toList(),
                "the second was under way: its name is taken");
        assertEquals(List.of(), both.remarks());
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
}
