package dev.longhaul.chaos.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longhaul.chaos.Schemas;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.results.figure.Documented;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.ComparisonReport;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.study.Comparison;
import dev.longhaul.results.record.FailedTest;
import dev.longhaul.results.record.RunReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The schemas describe every key in the files of runs and sweeps. */
class RunSchemaTest {
    private static final Path STORED = Path.of("../results/src/test/resources");

    @TempDir
    private Path directory;

    static List<Path> storedRuns() throws IOException {
        try (Stream<Path> files = Files.walk(STORED)) {
            return files.filter(file -> file.endsWith("run.json")).map(Path::getParent).sorted().toList();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("storedRuns")
    void aStoredRunAndItsNewExportsMatch(Path run) throws IOException {
        Report.write(Analysis.of(RunReader.read(run)), directory);

        assertThat(Schemas.checkDirectory(run)).contains("run.json", "trials.ndjson");
        assertThat(Schemas.checkDirectory(directory)).contains("metrics.json", "summary.csv");
    }

    @Test
    void storedSimulationsMatch() throws IOException {
        assertThat(Schemas.checkDirectory(STORED.resolve("golden-sweep"))).contains("sweep.json", "cells.ndjson");
        Schemas.check("twins", STORED.resolve("golden-twin/twins.ndjson"));
    }

    @Tag("long")
    @Test
    void aNewRunAndItsComparisonMatch() throws IOException {
        RunProperties properties = new RunProperties(Map.of("cluster", "simulated", "regions", "us-eu-ap", "timeouts",
                "adaptive", "trials", "1", "distances", "300", "seed", "1", "author", "An SRE"));
        var run = new Experiment(properties.run(1),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8)).run(directory);
        Path page = ComparisonReport.write(Comparison.of(run.analysis(), run.analysis()), directory.resolve("c.html"));
        new FailedTest("a test", "a failure").write(run.directory());
        Documented.write(run.directory(), List.of(new Documented("a product", "a manual", Map.of("steps", "none"))));

        assertThat(Schemas.checkDirectory(run.directory())).contains("run.json", "probes.ndjson", "metrics.json",
                "verdicts.json", "findings.json", "record-inputs.json", "summary.csv", "failed-test.json",
                "documented.json", "distance.json");
        Schemas.check("comparison", ComparisonReport.json(page));
    }

    @ParameterizedTest
    @CsvSource({"trials, ndjson, '{} {\"cell\": {\"zzz\": 1}}'", "summary, csv, 'world,zzz'", "zzz, json, {}",
            "metrics, json, '{\"cells\": [{\"twin\": {\"elections\": {\"zzz\": 1}}}]}'"})
    void anUndocumentedKeyOrFileNamesItsSchema(String name, String extension, String content) throws IOException {
        Files.writeString(directory.resolve(name + "." + extension), content);

        assertThatThrownBy(() -> Schemas.checkDirectory(directory))
                .hasMessageContainingAll("Extend docs/schemas/" + name + ".schema.json", "zzz");
    }
}
