package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.report.page.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
        String first = AdviseCommand.write(new Document("", "First"), directory);
        String second = AdviseCommand.write(new Document("", "Second"), directory);

        assertThat(Path.of(first.substring("page: ".length()))).hasFileName("advice.html").content().contains("First");
        assertThat(Path.of(second.substring("page: ".length()))).content().contains("Second");
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsAnErrorOnlyIfTheUserChoseIt() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(AdviseCommand.write(new Document("", "Any"), file)).startsWith("No page was written")
                .endsWith("--runs DIR.");
        assertThat(BadUsageTest.errors("advise", "--regions", "three-az", "--runs", file.toString())).singleElement()
                .asString().contains("is not a directory");
    }

    @Test
    void adviceThatUsesNoTopologyIsGivenOnce() throws IOException {
        Path file = Files.writeString(directory.resolve("patroni.yml"), "loop_wait: 10\nttl: 30\nretry_timeout: 10");
        Path runs = directory.resolve("runs");

        assertThat(new CommandLine(new AdviseCommand()).execute(file.toString(), "--runs", runs.toString())).isZero();
        assertThat(runs.toFile().list()).hasSize(1);
    }

    @Tag("extended")
    @Test
    void aFileWithoutATopologyIsJudgedInTheThreeDefaultOnes() throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.env"), "ETCD_ELECTION_TIMEOUT=2000");
        Path runs = directory.resolve("runs");

        assertThat(new CommandLine(new AdviseCommand()).execute(file.toString(), "--runs", runs.toString())).isZero();
        assertThat(runs.toFile().list()).hasSize(3);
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
