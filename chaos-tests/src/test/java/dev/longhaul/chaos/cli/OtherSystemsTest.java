package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.JavaProgram;
import dev.longhaul.chaos.container.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line on a system that is not Linux and has no container engine. */
@Tag("long")
class OtherSystemsTest {
    private static final String NOT_LINUX = "-D" + Host.LINUX + "=false";
    private static final String WINDOWS = "-Dos.name=Windows 11";

    @TempDir
    private Path runs;

    private String run(String system, int exitCode, String... more) throws Exception {
        ProcessBuilder builder = JavaProgram.of(Main.class,
                Stream.concat(Stream.of("run", "--runs", runs.toString(), "-Dregions=single-zone",
                        "-Dtimeouts=150-300", "-Dsuites=TimeToLeader", "-Dtrials=1"), Stream.of(more))
                        .toArray(String[]::new));
        builder.command().add(builder.command().indexOf("-cp"), system);
        // without this variable, Longhaul uses no engine, even if the machine has one
        builder.environment().remove("TESTCONTAINERS_RYUK_DISABLED");
        Process process = builder.redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(printed).isEqualTo(exitCode);
        return printed;
    }

    @Test
    void aRunFallsBackToTheSimulationAndSaysSo() throws Exception {
        String why = "fallback, because real nodes need Linux or containers";
        String printed = run(NOT_LINUX, 0);

        assertThat(printed).startsWith("Backend: simulation").containsIgnoringCase(why)
                .doesNotContain("The host is", "Simulating");
        List<String> lines = printed.lines().toList();
        assertThat(Files.readString(Path.of(lines.get(lines.size() - 1).replace("report: ", "")))).contains(why);
    }

    @Test
    @Tag("long")
    void whatNeedsRealNodesIsRefusedInOneLine() throws Exception {
        assertThat(run(NOT_LINUX, 2, "-Dcluster=processes")).contains("only on Linux").hasLineCount(1);
        assertThat(run(NOT_LINUX, 2, "-Dnode.reads=lease")).contains("-Dnode.reads cannot be simulated")
                .hasLineCount(1);
    }

    @Test
    @Tag("extended")
    void nativeWindowsNeedsWsl2ExceptForSimulations() throws Exception {
        assertThat(run(WINDOWS, 2)).contains("need WSL2").hasLineCount(1);
        assertThat(run(WINDOWS, 0, "-Dcluster=simulated")).contains("report: ");
    }
}
