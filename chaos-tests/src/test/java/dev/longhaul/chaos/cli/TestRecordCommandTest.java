package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.record.RunReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestRecordCommandTest {
    @TempDir
    private Path folder;

    /** Returns the error output. */
    private static String execute(String... arguments) {
        StringWriter err = new StringWriter();
        Main.line().setOut(new PrintWriter(new StringWriter())).setErr(new PrintWriter(err, true)).execute(arguments);
        return err.toString();
    }

    private String simulate(String runs, String... more) {
        return execute(Stream.concat(Stream.of("run", "--runs=" + folder.resolve(runs), "-Dcluster=simulated",
                "-Dregions=single-zone", "-Dtrials=1", "-Dsimulation=off", "-Dtimeouts=800-1200",
                "-Dsuites=TimeToLeader",
                "-Dfaults=kill", "-Dseed=1"), Stream.of(more)).toArray(String[]::new));
    }

    private Path run(String runs, String... more) throws IOException {
        assertThat(simulate(runs, more)).isEmpty();
        try (Stream<Path> all = Files.list(folder.resolve(runs))) {
            return all.filter(Files::isDirectory).findFirst().orElseThrow();
        }
    }

    @Test
    void theRecordIsRebuiltWithoutItsBaseline() throws IOException {
        Path first = run("first", "-Dobjective.rto=100ms");
        assertThat(first.resolve("record.html")).doesNotExist();
        Path second = run("second", "-Dobjective.rto=100ms", "-Dauthor=Ann O'Neil", "-Dbaseline=" + first);
        String page = Files.readString(second.resolve("record.html"));
        assertThat(page).contains("Neil", "[Unchanged] RTO missed", "<dd>Simulation</dd>");
        assertThat(RunReader.header(second).command()).contains(" -Dauthor='Ann O'\\''Neil' ");
        assertThat(execute("report", first.toString(), "--baseline", second.toString()))
                .contains("--baseline " + second + ": that run did not start before");

        Files.delete(first.resolve("run.json"));
        Files.delete(second.resolve("record.html"));
        assertThat(execute("report", second.toString())).isEmpty();
        assertThat(Files.readString(second.resolve("record.html"))).isEqualTo(page);
        assertThat(execute("report", second.toString(), "--author", "Bo")).isEmpty();
        assertThat(Files.readString(second.resolve("record.html"))).contains("<dd>Bo</dd>", "[Unchanged] RTO missed");
    }

    @Test
    void theMissedFaultRunsFirstAndIsShownBeforeAndAfter() throws IOException {
        String options = "run -Dcluster=simulated -Dregions=single-zone -Dsimulation=off -Dsuites=TimeToLeader"
                + " -Dtrials=3 -Dseed=1 -Dobjective.rto=2s --verbose";
        Console.run(folder, 0, options + " -Dfaults=partition -Dtimeouts=4000-5000 --runs=@/first");
        Path first = folder.resolve("first").toFile().listFiles(File::isDirectory)[0].toPath();

        String console = Console.run(folder, 0,
                options + " -Dfaults=kill,partition -Dtimeouts=300-600 --runs=@/second -Dbaseline=" + first);

        assertThat(console).containsSubsequence("t1 single-zone 300-600 leader partition", "(retest; before: ",
                "t2 single-zone 300-600 leader partition", "t3 single-zone 300-600 leader partition",
                "t4 single-zone 300-600 leader kill");
        assertThat(console).containsPattern("Partition of the leader [3-5][.0-9]* s \\d+ ms Fixed \\(3 trials\\)");
    }

    @Test
    void aReportJudgesStoredTrialsByOtherObjectivesAndLeavesTheRawFiles() throws IOException {
        Path run = run("runs", "-Dobjective.rto=30s");
        String header = Files.readString(run.resolve("run.json"));

        assertThat(Main.line().execute("report", run.toString(), "--objective.rto", "100ms", "--objective.enforce=on"))
                .isEqualTo(3);
        assertThat(Files.readString(run.resolve("report.html"))).contains("rebuilt with --objective.rto 100ms");
        assertThat(run.resolve("run.json")).hasContent(header);
        assertThat(Main.line().execute("report", run.toString())).isZero();
        assertThat(execute("report", run.toString(), "--objective.rto", "soon")).contains("objective.rto", "soon");
        assertThat(execute("report", run.toString(), "--trials", "2")).contains("takes only");
    }

    @Test
    void wrongInputIsRefusedBeforeAnythingIsWritten() {
        assertThat(simulate("runs", "-Dbaseline=" + folder)).contains("-Dbaseline=" + folder, "not a run directory");
        assertThat(folder.resolve("runs")).doesNotExist();
        assertThat(execute("report", folder.toString(), "--author", "a\nb")).contains("--author", "Use one line");
    }
}
