package dev.longhaul.results.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.section.Finding;
import dev.longhaul.results.page.section.FindingList;
import dev.longhaul.results.page.section.RecordInputs;
import dev.longhaul.results.page.text.SharedRun;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No page or export that a user may publish quotes text that a product wrote. */
class SharedPagesTest {
    private static final Path STORED = Path.of("src/test/resources/stored-runs");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MARKER = "hunter2";
    private static final String LINE = "error: cannot use " + MARKER;
    private static final List<String> PUBLISHED = List.of(PageFiles.DECISION, PageFiles.RECORD, PageFiles.REPORT,
            "report.md", "junit.xml", "findings.json");
    /** Each key that can hold a product's text. */
    private static final Set<String> FREE_TEXT = Set.of("reason", "why", "given_up", "text", "error", "proof",
            "detail");

    @TempDir
    private Path folder;

    private void copy(Path stored) throws IOException {
        for (String name : stored.toFile().list((parent, name) -> name.contains("json"))) {
            try (InputStream in = Files.newInputStream(stored.resolve(name))) {
                Files.copy(name.endsWith(".gz") ? new GZIPInputStream(in) : in,
                        folder.resolve(name.replace(".gz", "")));
            }
        }
        // An author makes every run write a record.
        new RecordInputs("Ada", "", List.of()).write(folder);

    }

    private void header(Consumer<ObjectNode> change) throws IOException {
        ObjectNode header = (ObjectNode) JSON.readTree(folder.resolve("run.json").toFile());
        change.accept(header);
        JSON.writeValue(folder.resolve("run.json").toFile(), header);
    }

    private void lines(String name, Consumer<ObjectNode> change) throws IOException {
        Path file = folder.resolve(name + ".ndjson");
        List<String> changed = new ArrayList<>();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            ObjectNode record = (ObjectNode) JSON.readTree(line);
            change.accept(record);
            changed.add(record.toString());
        }
        Files.write(file, changed);
    }

    private static void plant(JsonNode node) {
        // No product writes a warning about the inputs, or the count of calls that proves a disk fault.
        if (node.path("kind").asText().matches("input|disk.*")) {
            return;
        }
        node.forEach(SharedPagesTest::plant);
        FREE_TEXT.stream().filter(key -> node.path(key).isTextual()).forEach(key -> ((ObjectNode) node).put(key,
                node.get(key).asText().isEmpty() ? LINE : node.get(key).asText() + ": " + LINE));
    }

    /** Adds an exit and each kind of note to the start of every trial. */
    private void addEvents() throws IOException {
        List<String> events = new ArrayList<>();
        for (TrialRecord trial : RunReader.trials(folder)) {
            ObjectNode event = JSON.createObjectNode().put("t", trial.t() + 1).put("cluster", trial.cluster())
                    .put("trial", trial.trial()).put("node", 0);
            events.add(event.deepCopy().put("event", "exited").put("status", "status 1").put("error", "").toString());
            Stream.of("change", "fact", "warning").forEach(kind -> events
                    .add(event.deepCopy().put("event", "note").put("kind", kind).put("text", "").toString()));
        }
        Files.write(folder.resolve("events.ndjson"), events, StandardOpenOption.APPEND);
    }

    private static void giveUp(ObjectNode header, String why) {
        header.get("cells").forEach(cell -> ((ObjectNode) cell).put("given_up", why).withArray("left_out").addObject()
                .put("kind", cell.get("trials").fieldNames().next()).put("trials", 1).put("why", why));
    }

    private String pages() throws IOException {
        ObjectNode counts = JSON.createObjectNode();
        for (String name : folder.toFile().list((parent, name) -> name.endsWith(".ndjson"))) {
            counts.put(name, Files.readAllLines(folder.resolve(name)).size());
        }
        header(header -> header.set("lines", counts));
        Report.write(folder);
        StringBuilder text = new StringBuilder();
        for (String page : PUBLISHED) {
            text.append(published(page));
        }
        return text.toString().replaceAll("<[^>]*>", "").replace('\u00a0', ' ');
    }

    private String published(String name) throws IOException {
        return Files.exists(folder.resolve(name)) ? Files.readString(folder.resolve(name)) : "";
    }

    private void assertNothingIsQuoted() throws IOException {
        pages();
        List<String> quotes = new ArrayList<>();
        for (String name : PUBLISHED) {
            String text = published(name);
            Pattern.compile(MARKER).matcher(text).results().limit(3).forEach(
                    found -> quotes.add(name + ": " + text.substring(Math.max(0, found.start() - 160), found.end())));
        }
        assertThat(quotes).isEmpty();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("dev.longhaul.results.page.ReleasedExportsTest#storedRuns")
    void noFreeTextOfAStoredRunReachesThePages(Path stored) throws IOException {
        copy(stored);
        addEvents();
        header(header -> {
            header.get("cells").forEach(cell -> ((ObjectNode) cell).putArray("left_out"));
            giveUp(header, "");
            plant(header);
            ((ObjectNode) header.get("backend_facts")).put("client_programs_started_again", LINE);
            List.of(true, false).forEach(retried -> header.withArray("harness_failures").addObject()
                    .put("where", "somewhere " + retried).put("cause", LINE).put("retried", retried));
        });
        for (String file : List.of("trials", "events", "faults", "probes")) {
            lines(file, SharedPagesTest::plant);
        }
        lines("steps", step -> step.put("result", LINE).put("done", false));
        assertNothingIsQuoted();
        assertThat(folder.resolve("trials.ndjson")).content().contains(MARKER);

        Iterator<String> states = Stream.iterate(0, n -> n + 1).map(n -> n % 2 == 0 ? "none" : "other").iterator();
        lines("trials", trial -> trial.put("outcome", "not_recovered").put("cause", states.next()).put("valid",
                trial.get("cause").asText().equals("none")));
        assertNothingIsQuoted();
    }

    @Test
    void aCorruptedValueIsNotQuoted() throws IOException {
        copy(STORED.resolve("shard"));
        lines("probes", probe -> {
            if (probe.get("kind").asText().equals("read_back")) {
                probe.put("result", "corrupted").put("value", MARKER);
            }
        });
        assertThat(pages()).contains("kept returning another value", "kept returning “unknown value 1”");
        assertNothingIsQuoted();
    }

    @Test
    void aValueThatNobodyWroteIsNotQuoted() throws IOException {
        copy(STORED.resolve("shard"));
        lines("history", request -> {
            if (request.path("op").asText().equals("get") && request.path("outcome").asText().equals("ok")) {
                request.put("value", MARKER);
            }
        });
        assertNothingIsQuoted();
        assertThat(published(PageFiles.REPORT)).contains("Unsafe", "unknown value 1");
    }

    @Test
    void thePagesKeepThatAProxyRefusedAProbe() throws IOException {
        Run run = RunReader.read(Path.of("src/test/resources/causes/slow-checks"));

        assertThat(SharedRun.of(run).probes()).extracting(Probe::reason).contains(Probe.NO_SERVER);
    }

    @Test
    void theErrorOfAnUnreadableValueIsNotQuoted() throws IOException {
        copy(STORED.resolve("shard"));
        lines("probes", probe -> {
            if (probe.get("kind").asText().equals("read_back")) {
                probe.put("result", "unreadable").put("reason", LINE);
            }
        });
        assertNothingIsQuoted();
        assertThat(published("junit.xml")).contains("its reads kept failing (error)");
    }

    @ParameterizedTest
    @CsvSource({"unexpected-exit, It exited. Last error: " + LINE, "no-recovery-kill, It failed in trial t1: " + LINE,
            "lost-writes-kill, One was lost. Key k was written but became " + MARKER, "verdict, It failed: " + LINE})
    void theBaselineOfAnEarlierReleaseIsNotQuoted(String check, String evidence) throws IOException {
        copy(STORED.resolve("shard"));
        Finding finding = new Finding("other/etcd/" + check, "etcd", "Its title", evidence, "", "", 1, 0,
                Optional.empty(), Optional.empty());
        new RecordInputs("", "", List.of(new FindingList.Baseline("old", "", List.of(finding), List.of())))
                .write(folder);
        assertThat(pages()).contains(evidence.substring(0, 9)).doesNotContain(MARKER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "h1p2-"})
    void thePagesNameTheLogLine(String prefix) throws IOException {
        copy(STORED.resolve("shard"));
        Files.writeString(Files.createDirectories(folder.resolve("logs/" + prefix + "c9-etcd")).resolve("n0-etcd.log"),
                "--- Longhaul: start 1 ---\nstarting etcd\n" + LINE + " or 5be1c07d94a3f26e8810cd47\nstopped\n");
        header(header -> giveUp(header, "node 0 of cluster c9 exited unexpectedly with status 1: " + LINE
                + " or (secret) | Full log: /home/ada/runs/1/logs/c9-etcd/n0-etcd.log"));
        String place = "exited unexpectedly with status 1; see logs/" + prefix + "c9-etcd/n0-etcd.log, line 3";
        assertThat(pages()).doesNotContain(MARKER, "/home/ada");
        for (String page : List.of(PageFiles.DECISION, PageFiles.REPORT, "report.md")) {
            assertThat(published(page).replace('\u00a0', ' ')).contains(place);
        }
    }

    /** A product may print anything, even a sentence that older runs knew as Longhaul's. */
    @Test
    void aRunThatStoresItsOwnWordsShowsOnlyThose() throws IOException {
        copy(STORED.resolve("shard"));
        header(header -> {
            giveUp(header, "a reason that no list has: " + MARKER);
            header.findParents("given_up")
                    .forEach(cell -> ((ObjectNode) cell).put("own_words", "a reason that no list has"));
            header.findParents("why")
                    .forEach(left -> ((ObjectNode) left).put("why", MARKER + " exited").put("own_words", ""));
        });
        lines("trials", trial -> trial.put("outcome", "not_recovered").put("reason", MARKER + " did not rejoin")
                .put("own_words", ""));
        assertNothingIsQuoted();
        assertThat(pages()).contains("a reason that no list has; see run.json");
    }

    @Test
    void theFindingOfAnExitNamesTheLogLine() throws IOException {
        copy(STORED.resolve("shard"));
        addEvents();
        lines("events", SharedPagesTest::plant);
        for (TrialRecord trial : RunReader.trials(folder)) {
            Files.writeString(Files.createDirectories(folder.resolve("logs/" + trial.cluster() + "-etcd"))
                    .resolve("n0-etcd.log"), "starting etcd\n" + LINE + "\n");
        }
        assertThat(pages()).containsPattern("Last error: see logs/c\\d-etcd/n0-etcd.log, line 2");
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("dev.longhaul.results.page.ReleasedExportsTest#storedRuns")
    void longhaulsOwnReasonsStayWhole(Path stored) throws IOException {
        Run run = RunReader.read(stored);
        Run shared = SharedRun.of(run);
        assertThat(shared.header()).isEqualTo(run.header());
        assertThat(shared.trials()).map(TrialRecord::reason)
                .isEqualTo(run.trials().stream().map(TrialRecord::reason).toList());
        assertThat(shared.probes().equals(run.probes())).isTrue();
    }
}
