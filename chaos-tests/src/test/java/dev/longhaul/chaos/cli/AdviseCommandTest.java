package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.longhaul.chaos.Schemas;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.text.Warnings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class AdviseCommandTest {
    @TempDir
    private Path directory;

    @Test
    void eachPageGetsANewDirectory() throws IOException {
        String first = AdviseCommand.write(new Document("", "First"), Map.of(), directory);
        String second = AdviseCommand.write(new Document("", "Second"), Map.of(), directory);

        assertThat(Path.of(first.substring("page: ".length()))).hasFileName("advice.html").content().contains("First");
        assertThat(Path.of(second.substring("page: ".length()))).content().contains("Second");
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsAnErrorOnlyIfTheUserChoseIt() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(AdviseCommand.write(new Document("", "Any"), Map.of(), file)).startsWith("No page was written")
                .endsWith("--runs DIR.");
        assertThat(BadUsageTest.errors("advise", "--regions", "three-az", "--runs", file.toString())).singleElement()
                .asString().contains("is not a directory");
    }

    /** Runs the command, checks its screen and the schema of its JSON, and returns that. */
    private JsonNode advise(String name, String text, String... options) throws IOException {
        Path runs = directory.resolve("runs");
        String[] arguments = Stream.concat(Stream.of(Files.writeString(directory.resolve(name), text).toString(),
                "--runs", runs.toString()), Stream.of(options)).toArray(String[]::new);
        Warnings.clear();
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(new CommandLine(new AdviseCommand()).execute(arguments)).isZero();
        } finally {
            System.setOut(console);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8).lines()).hasSizeLessThanOrEqualTo(25);
        assertThat(runs.toFile().list()).hasSize(1);
        Path written = runs.toFile().listFiles()[0].toPath();
        assertThat(Schemas.checkDirectory(written)).containsExactly("advice.json");
        return new ObjectMapper().readTree(written.resolve("advice.json").toFile());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{patroni: [a, a, b], etcd: [a, b, c]} | []",
            "{patroni: [a, b], etcd: [a, b, b]} | [\"b\"]", "{patroni: [c], etcd: [a, b, c]} | [\"c\"]"})
    void aStudysCandidateSaysWhereTheProcessesOfItsFileRun(String sites, String critical) throws IOException {
        Path study = Files.writeString(directory.resolve("study.yaml"), """
                topology: {nodes: [a, b, c], roundTrips: {a: {b: 4, c: 12}, b: {c: 12}}}
                candidates:
                  Raft: stretched
                  Ours: {system: two-region-database, config: patroni.yml, sites: %s}
                """.formatted(sites));

        JsonNode advice = advise("patroni.yml", "loop_wait: 10", "-Dregions=" + study);

        assertThat(advice.get("topologies")).hasSize(1);
        assertThat(advice.at("/topologies/0/critical_sites")).hasToString(critical);
    }

    @Test
    void arithmeticNeedsOnlyOneExample() throws IOException {
        JsonNode advice = advise("patroni.yml", "loop_wait: 10\nttl: 30\nretry_timeout: 30");

        assertThat(advice.get("topologies")).hasSize(1);
        assertThat(advice.at("/topologies/0/products/0/recommended/values/ttl").asInt()).isEqualTo(70);
    }

    @Tag("long")
    @Test
    void theJsonOfASimulationFollowsItsSchema() throws IOException {
        Path sites = Files.writeString(directory.resolve("sites.yaml"), """
                title: t
                source: assumed
                nodes: [a, b, c]
                roundTrips: {a: {b: 9, c: 9}, b: {c: 9}}
                local: {roundTrip: 0.3, source: assumed}
                failures: {leaderKill: 4, source: assumed}
                disturbances: [{kind: silence, length: 800ms, perDay: 6}]
                """);

        assertThat(advise("vault.hcl", "storage raft { performance_multiplier = 1 }", "-Dregions=" + sites)
                .at("/topologies/0/products/0/current/elections_per_month/value").asDouble()).isBetween(175.0, 190.0);
    }

    @Tag("extended")
    @Test
    void aFileWithoutATopologyIsJudgedInThreeExamples() throws IOException {
        assertThat(advise("etcd.env", "ETCD_ELECTION_TIMEOUT=2000").findValuesAsText("example"))
                .containsExactly("true", "true", "true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1000-2000 | performance_multiplier=5 (OpenBao", "ttl=60,loop_wait=5 | '+'",
            "ttl=60+tickTime=5 | Patroni has no timing setting", "performance_multiplier=9999 | at most 1 hour"})
    void unclearTimeoutsAreRefused(String word, String error) {
        assertThat(String.join(" ", BadUsageTest.errors("advise", "--timeouts", word))).contains(word, error);
    }

    @Test
    void aggressiveIsASwitch() {
        assertThat(BadUsageTest.errors("advise", "-Daggressive=very")).singleElement().asString()
                .contains("-Daggressive=very", "Valid values: on, off");
    }
}
