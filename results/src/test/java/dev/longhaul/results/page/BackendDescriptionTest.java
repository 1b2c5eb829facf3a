package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pages, figures and exports follow the description in run.json, whatever the backend is called. */
class BackendDescriptionTest {
    private static final Path OWN_NODE = Path.of("src/test/resources/golden-run");
    private static final Path PRODUCT = Path.of("src/test/resources/stored-runs/lost-writes");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String KEY = "backend_description";
    private static final String COMPOSE = """
            {"kind": "emulated", "label": "Compose", "phrase": "as <i>Compose</i> services",
             "setup": "Compose started <i>each</i> service.", "limitations": ["Volumes are <i>copies</i>."]}""";

    @TempDir
    private Path folder;

    @Test
    void anUnknownBackendIsReportedInItsOwnWords() throws IOException {
        Analysis compose = Analysis.of(RunReader.read(copy(PRODUCT, "compose", COMPOSE)));

        Map<String, String> files = Report.files(compose);
        String comparison = Files.readString(ComparisonReport.write(Comparison.of(compose,
                Analysis.of(RunReader.read(OWN_NODE))), folder));

        String report = new ReportParts(files.get(PageFiles.REPORT)).text();
        DecisionPageTest.assertHas(report, "as &lt;i&gt;Compose&lt;/i&gt; services", "Backend compose",
                "Compose started &lt;i&gt;each&lt;/i&gt; service.", "Volumes are &lt;i&gt;copies&lt;/i&gt;.",
                "All nodes shared one host");
        assertFalse(report.contains("delaying the bytes of each TCP stream"), "the backend has no proxy");
        DecisionPageTest.assertHas(new ReportParts(files.get(PageFiles.DECISION)).text(), "emulated on one host");
        DecisionPageTest.assertHas(new ReportParts(files.get(PageFiles.RECORD)).text(),
                "The trials ran as &lt;i&gt;Compose&lt;/i&gt; services.");
        DecisionPageTest.assertHas(comparison, "compose and processes runs");
        assertTrue(files.get("summary.csv").contains(",compose,"));
        assertEquals("compose", JSON.readTree(files.get("metrics.json")).at("/run/backend").asText());
        files.forEach((name, text) -> assertFalse(text.replace("\\<", "").contains("<i>"), name));
    }

    @Test
    void writeLatencyIsShownWithTheMeasuredOverheadOfTheLinks() throws IOException {
        Analysis analysis = Analysis.of(RunReader.read(PRODUCT.resolveSibling("timeouts")));

        DecisionPageTest.assertHas(new ReportParts(Report.files(analysis).get(PageFiles.REPORT)).text(),
                "Link overhead: " + analysis.run().header().backendFacts().get("overhead_of_links"));
    }

    @ParameterizedTest
    @CsvSource({"processes, on local processes", "containers, in containers", "simulated, in simulation",
            "installation, on an existing cluster"})
    void anOlderDirectoryIsDescribedByItsNameAndNothingElseDependsOnTheName(String name, String phrase)
            throws IOException {
        Path older = copy(OWN_NODE, name, "");
        Path written = Files.createDirectory(folder.resolve("written"));
        new RunWriter(written, RunReader.header(older)).close();
        String description = JSON.readTree(written.resolve("run.json").toFile()).get(KEY).toString();

        Map<String, String> expected = Report.files(Analysis.of(RunReader.read(older)));
        Map<String, String> renamed = Report.files(Analysis.of(RunReader.read(copy(OWN_NODE, "zzz", description))));

        assertTrue(expected.get("report.md").contains("trials " + phrase));
        renamed.replaceAll((file, text) -> text.replace("zzz", name));
        assertEquals(expected, renamed);
    }

    @Test
    void anUnknownKindIsRefusedAndNotGuessed() throws IOException {
        Path run = copy(OWN_NODE, "compose", COMPOSE.replace("emulated", "remote"));

        String message = assertThrows(RunFormatException.class, () -> RunReader.read(run)).getMessage();

        assertTrue(message.contains("run.json") && message.contains("remote"), message);
    }

    /** Copies a run as if another backend had produced it. An empty description is left out, as in older runs. */
    private Path copy(Path run, String backend, String description) throws IOException {
        Path copy = Files.createDirectory(folder.resolve(backend));
        try (Stream<Path> files = Files.list(run)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        for (String name : List.of("run.json", "trials.ndjson")) {
            Files.writeString(copy.resolve(name), Files.readString(run.resolve(name))
                    .replaceAll("\"backend\": ?\"\\w+\"", "\"backend\":\"" + backend + "\""));
        }
        if (!description.isEmpty()) {
            ObjectNode header = (ObjectNode) JSON.readTree(copy.resolve("run.json").toFile());
            JSON.writeValue(copy.resolve("run.json").toFile(), header.set(KEY, JSON.readTree(description)));
        }
        return copy;
    }
}
