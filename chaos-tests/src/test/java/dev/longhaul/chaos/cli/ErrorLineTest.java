package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What goes wrong with a file is told with its name and the cure, and without the name of a class. */
class ErrorLineTest {
    private static final String HISTORY = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 0, :type :ok, :f :write, :value 1}
            """;
    @TempDir
    private Path folder;

    private void assertTold(String told, String... arguments) {
        StringWriter err = new StringWriter();
        assertEquals(2, Main.line().setOut(new PrintWriter(new StringWriter())).setErr(new PrintWriter(err, true))
                .execute(arguments));
        assertTrue(err.toString().contains(told), err::toString);
        assertFalse(err.toString().contains("Exception"), err::toString);
    }

    @Test
    void aFileInPlaceOfTheFolderOfRuns() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertTold(file + " is not a directory; choose another directory with --runs DIR", "run", "--runs=" + file,
                "-Dcluster=simulated",
                "-Dregions=single-zone", "-Dtrials=1", "-Dsimulation=off", "-Dtimeouts=800-1200");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDisk() throws IOException {
        Path history = Files.writeString(folder.resolve("history.edn"), HISTORY);
        assertTold("/dev/full: No space left on device. Free some disk space and try again.", "check", "--export",
                "jepsen:/dev/full", history.toString());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFolderInPlaceOfAFileOfARun() throws IOException {
        StringWriter out = new StringWriter();
        Path runs = folder.resolve("runs");
        Main.line().setOut(new PrintWriter(out)).execute("run", "--runs=" + runs, "-Dcluster=simulated",
                "-Dregions=single-zone", "-Dtrials=1", "-Dsimulation=off", "-Dtimeouts=800-1200",
                "-Dsuites=TimeToLeader",
                "-Dfaults=kill", "-Dseed=1");
        Path run;
        try (var all = Files.list(runs)) {
            run = all.findFirst().orElseThrow();
        }
        Files.delete(run.resolve("events.ndjson"));
        Files.createDirectory(run.resolve("events.ndjson"));
        assertTold(run.resolve("events.ndjson") + ": Is a directory. Use the path of a file.", "report",
                run.toString());
    }
}
