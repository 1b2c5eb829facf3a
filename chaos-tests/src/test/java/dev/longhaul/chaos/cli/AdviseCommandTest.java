package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.report.page.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void aggressiveIsASwitch() {
        assertThat(BadUsageTest.errors("advise", "-Daggressive=very")).singleElement().asString()
                .contains("-Daggressive=very", "Valid values: on, off");
    }
}
