package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class AgreeCommandTest {
    private static final List<String> TRIALS = List.of("-Dregions=single-zone", "-Dtimeouts=150-300",
            "-Dprotection=none", "-Dsuites=TimeToLeader", "-Dfaults=kill", "-Dtrials=20", "-Dsimulation=off");

    @TempDir
    Path runs;
    private String err;

    private int longhaul(String command, String... more) {
        StringWriter failed = new StringWriter();
        CommandLine line = Main.line();
        line.setErr(new PrintWriter(failed));
        int code = line.execute(Stream.of(Stream.of(command, "--runs", runs.toString()), TRIALS.stream(),
                Stream.of(more)).flatMap(words -> words).toArray(String[]::new));
        err = failed.toString();
        return code;
    }

    private Path simulated() throws IOException {
        assertEquals(0, longhaul("run", "-Dcluster=simulated", "-Dseed=1"), () -> err);
        try (Stream<Path> all = Files.list(runs)) {
            return all.findFirst().orElseThrow();
        }
    }

    @Tag("extended")
    @Test
    void aRunThatIsThereStandsForItsBackend() throws IOException {
        Path run = simulated();
        Path header = run.resolve("run.json");
        Files.writeString(header, Files.readString(header).replace("\"backend\" : \"simulated\"",
                "\"backend\" : \"processes\"").replace("\"kind\" : \"simulated\"", "\"kind\" : \"emulated\""));
        int code = longhaul("agree", "--backends", "[simulated, processes]", "--done", "[" + run + "]");
        assertTrue(code == 0 || code == 2, () -> "the same trials differ: " + err);
        try (Stream<Path> all = Files.list(runs)) {
            assertEquals(2, all.count(), "only the simulator ran");
        }
        try (Stream<Path> pages = Files.list(run)) {
            assertTrue(pages.anyMatch(page -> page.getFileName().toString().startsWith("comparison-")));
        }
    }

    @Test
    void whatIsSimulatedAlwaysRunsAnew() throws IOException {
        Path run = simulated();
        assertEquals(2, longhaul("agree", "--backends", "simulated,processes", "--done", run.toString()));
        assertTrue(err.contains("this run used the simulated backend. Pass at most one run"), err);
    }
}
