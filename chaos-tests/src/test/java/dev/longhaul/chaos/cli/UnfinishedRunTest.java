package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunLines;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.store.RunWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run that stops in the middle of a trial keeps what it saw, and every command says that it is partial. */
class UnfinishedRunTest {
    private static final long SECOND = 1_000_000_000;
    private static final Path STORED = Path.of("../results/src/test/resources/golden-run");

    @TempDir
    private Path folder;

    private static String run(int expected, String... words) {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true));
        try {
            assertThat(Main.line().setOut(new PrintWriter(printed, true)).execute(words)).isEqualTo(expected);
        } finally {
            System.setOut(console);
        }
        return printed.toString().replaceAll("\\s+", " ");
    }

    private static FaultRecord pause(long t, long healed) {
        return new FaultRecord(t, "c99", "t999", "pause", "leader", List.of(0), t, t, healed, healed, "")
                .withProvisional(true);
    }

    private static Probe write(long t, Probe.Result result) {
        return new Probe(t, "c99", "t999", "a", Probe.Kind.WRITE, "k" + t, false, result, t, 0);
    }

    /** Writes all trials of a stored run, and then the start of a trial that hangs. */
    private Path unfinished(String status) throws IOException {
        RunHeader stored = RunReader.header(STORED);
        Path directory = folder.resolve(status);
        RunWriter writer = new RunWriter(directory, stored);
        RunLines.forEach(STORED, stored, writer::accept);
        List.of(write(SECOND, Probe.Result.OK), pause(SECOND, 0), pause(SECOND, 2 * SECOND), pause(3 * SECOND, 0),
                write(9 * SECOND, Probe.Result.FAILED)).forEach(writer::accept);
        if (status.equals("running")) {
            writer.flush();
            writer.fail(new IOException("killed"));
        }
        writer.close();
        Path header = directory.resolve("run.json");
        ObjectNode fields = (ObjectNode) new ObjectMapper().readTree(header.toFile());
        Files.writeString(header,
                fields.put("status", status).put("exit_code", status.equals("running") ? -1 : 2).toString());
        return directory;
    }

    @ParameterizedTest
    @CsvSource({"running,3", "interrupted,2", "cut_short,2"})
    void allCommandsSaySoAndExitWith2(String status, int faultLines) throws IOException {
        Path directory = unfinished(status);
        String partial = "The results are partial.";

        assertThat(Files.readAllLines(directory.resolve("faults.ndjson"))).filteredOn(line -> line.contains("t999"))
                .hasSize(faultLines);
        assertThat(RunReader.read(directory).faults()).filteredOn(fault -> fault.trial().equals("t999"))
                .extracting(FaultRecord::healed).containsExactly(2 * SECOND, 0L);
        assertThat(run(2, "report", directory.toString())).contains(partial, "Trial t999 on cluster c99 has no result",
                "2 faults (not healed: pause)", "1 of 2 probe writes failed",
                "The last write succeeded 8 s before its end");
        assertThat(directory.resolve("junit.xml")).content().containsPattern("<error [^>]*" + partial);
        assertThat(directory.resolve("report.md")).content().contains("Trial t999");
        assertThat(run(2, "recheck", directory.toString())).contains(partial);
        assertThat(run(2, "compare", STORED.toString(), directory.toString())).contains(partial);
        assertThat(run(2, "merge", directory.toString(), "--out", folder + "/merged")).contains(partial, "-t999");
    }

    @Test
    void aCommandThatExitsWith2SaysWhy() throws IOException {
        Path directory = folder.resolve("run");
        RunHeader stored = RunReader.header(STORED);
        try (RunWriter writer = new RunWriter(directory, stored)) {
            RunLines.forEach(STORED, stored, writer::accept);
        }
        Path header = directory.resolve("run.json");
        ObjectNode fields = (ObjectNode) new ObjectMapper().readTree(header.toFile());
        // As in an older release, only the skipped trial shows that Longhaul gave up.
        ((ObjectNode) fields.at("/cells/0")).<ObjectNode>without("given_up").putArray("left_out").addObject()
                .put("kind", "kill").put("trials", 1)
                .put("why", "it did not start").put("cause", "other");
        Files.writeString(header, fields.put("exit_code", 2).toString());

        for (String command : List.of("recheck", "report")) {
            assertThat(run(2, command, directory.toString())).containsPattern(
                    "Exit code 2: in .*, Longhaul stopped testing: it did not start");
        }
    }

    @Test
    void theLinesOfAnUnconfirmedClusterStayOnDiskButAreNoEvidence() throws IOException {
        Path directory = folder.resolve("run");
        try (RunWriter writer = new RunWriter(directory, RunReader.header(STORED))) {
            List.of(write(SECOND, Probe.Result.OK), pause(SECOND, 0),
                    new RunEvent.RoleChanged(1, "c99", "t999", 0, Role.Leader, 1),
                    new RunEvent.RoleChanged(2, "c99", "t999", 1, Role.Leader, 1),
                    new RunEvent.Note(3, "c99", "", -1, RunEvent.Note.Kind.UNCONFIRMED, "wrong pattern"))
                    .forEach(writer::accept);
        }

        Run run = RunReader.readOwn(directory);
        assertThat(List.of(run.events(), run.probes(), run.faults())).allMatch(List::isEmpty);
        assertThat(RunReader.events(directory)).hasSize(3);
    }

    @Test
    void aViolationInTheOnlyUnfinishedTrialIsTheResult() throws IOException {
        Path directory = folder.resolve("run");
        try (RunWriter writer = new RunWriter(directory, RunReader.header(STORED))) {
            Stream.of(0, 1).map(node -> new RunEvent.RoleChanged(1 + node, "c99", "t999", node, Role.Leader, 1))
                    .forEach(writer::accept);
        }
        Path header = directory.resolve("run.json");
        Files.writeString(header, Files.readString(header).replace("\"complete\"", "\"interrupted\""));

        assertThat(run(1, "report", directory.toString())).contains("Result: Unsafe");
    }

    @Test
    void aRunKeepsEveryOldRun() throws IOException {
        List<String> command = new ArrayList<>(List.of("run", "--runs=" + folder, "-Dcluster=simulated",
                "-Dregions=single-zone", "-Dtimeouts=150-300", "-Dsuites=Safety", "-Dtrials=1", "-Dsimulation=off"));
        List<Path> old = new ArrayList<>();
        for (int i = 10; i < 33; i++) {
            old.add(Files.createDirectory(folder.resolve("20200101-0000" + i)));
        }
        try (Stream<Path> files = Files.list(STORED)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, old.get(0).resolve(file.getFileName()));
            }
        }
        command.add("-Dbaseline=" + Files.createSymbolicLink(folder.resolve("before"), old.get(0)));
        command.add("-Dfaults=" + Files.writeString(old.get(1).resolve("drill.yaml"),
                "schedule: [{at: 1s, fault: kill, target: leader, for: 1s}]"));

        run(0, command.toArray(String[]::new));

        assertThat(old).allMatch(Files::exists);
    }
}
