package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WritableTest {
    private static final String RUN = "../results/src/test/resources/golden-run";

    @TempDir
    private Path temporary;

    private static String refusal(String command, Path place) {
        StringWriter err = new StringWriter();
        String[] words = Stream.concat(Stream.of(command.split(" ")), Stream.of(place.toString()))
                .toArray(String[]::new);
        assertThat(Main.line().setErr(new PrintWriter(err, true)).execute(words)).isEqualTo(2);
        return err.toString().strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run --runs", "decision --runs", "chaos --runs", "agree --runs", "distance --runs",
            "sweep sweeps/example.yaml --out", "published --out", "play " + RUN + " --animations",
            "check " + RUN + " --picture",
            "compare " + RUN + " " + RUN + " --out", "protocols " + RUN + " " + RUN + " --out"})
    void aPlaceThatCannotBeCreatedIsRefusedWithItsOption(String command) throws IOException {
        Path file = Files.createFile(temporary.resolve("file"));
        String option = command.substring(command.lastIndexOf(' ') + 1);

        assertThat(refusal(command, file.resolve("below"))).startsWith(
                "longhaul: " + option + " " + file.resolve("below") + ": " + file
                        + " is not a directory; choose another")
                .contains(" with " + option + " ").hasLineCount(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run --runs", "report", "recheck", "play", "distance"})
    void aReadOnlyDirectoryIsRefusedWithTheFix(String command) throws IOException {
        Path directory = Files.createDirectory(temporary.resolve("read-only"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r-xr-xr-x")));
        assumeFalse(Files.isWritable(directory), "root can write everywhere");

        assertThat(refusal(command, directory)).contains(" cannot write to " + directory + "; ")
                .endsWith(command.endsWith("--runs") ? "with --runs DIR" : "use the copy").hasLineCount(1);
    }
}
