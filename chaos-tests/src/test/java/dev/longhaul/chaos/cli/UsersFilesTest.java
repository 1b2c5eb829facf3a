package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command replaces its own earlier output, but no file of the user's. */
class UsersFilesTest {
    private static final String RUN = "../results/src/test/resources/golden-run";

    @TempDir
    private Path folder;
    private final StringWriter errors = new StringWriter();

    private int execute(String command) {
        String[] words = command.replace("RUN", RUN).split(" ");
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace("@", folder.toString());
        }
        return Main.line().setErr(new PrintWriter(errors, true)).execute(words);
    }

    @ParameterizedTest
    @CsvSource({"compare RUN RUN --out @/notes.html, notes.html", "compare RUN RUN --out @, comparison.json",
            "published --trials 1 --out @, README.md", "sweep @/grid.yaml --out @, sweep.md",
            "sweep @/grid.yaml --out @, cells.ndjson", "sweep @/grid.yaml --out @, sweep.csv"})
    void aFileInTheWayIsLeftAlone(String command, String name) throws IOException {
        Files.writeString(folder.resolve("grid.yaml"),
                "{title: Grid, worlds: [three-az], timeouts: [150-300], failovers: {most: 1}}");
        Path file = Files.writeString(folder.resolve(name), "mine");

        int exit = execute(command);

        assertThat(file).hasContent("mine");
        assertThat(exit).isEqualTo(2);
        assertThat(errors.toString()).contains(file + " already exists");
    }

    @Test
    void aCommandCanBeRepeated() {
        assertThat(execute("compare RUN RUN --out @")).isZero();
        assertThat(execute("compare RUN RUN --out @")).as(errors::toString).isZero();
    }
}
