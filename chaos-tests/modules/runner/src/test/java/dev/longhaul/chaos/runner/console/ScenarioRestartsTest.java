package dev.longhaul.chaos.runner.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.Report;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunEvent.Exited;
import dev.longhaul.results.record.RunEvent.Recovered;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the console and the pages say about a scenario in which nodes exit, or several accept writes. */
class ScenarioRestartsTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path folder;
    private final Run run;
    private final TrialRecord trial;

    ScenarioRestartsTest() throws IOException {
        run = RunReader.read(Path.of("../results/src/test/resources/stored-runs/scenario"));
        trial = run.trials().get(0);
    }

    private long at(double seconds) {
        return trial.phases().from() + Math.round(seconds * SECOND);
    }

    private RunEvent exit(double seconds, int node, String error) {
        return new Exited(at(seconds), trial.cluster(), trial.trial(), node, "status 1", error);
    }

    @Test
    void theTimelineHasEveryExitAndTheRecovery() throws IOException {
        Stream<RunEvent> added = Stream.of(exit(1, 1, "12:01 sealed"), exit(1.1, 2, "<b>full"),
                exit(1.2, 1, "12:02 sealed"), exit(1.3, 1, "locked"),
                new Recovered(at(1.4), trial.cluster(), trial.trial(), 1, true));
        Analysis analysis = Analysis.of(run.withEvents(Stream.concat(
                run.events().stream().filter(event -> event.t() < at(0)), added).toList()));
        String page = Files.readString(Report.write(analysis, folder));
        assertThat(Summary.of(analysis).replaceAll("[\\s\\u00a0]+", " ")).containsOnlyOnce("not seen to recover")
                .containsSubsequence("exits with status 1, and again at 1.2 s. Last error: 12:02 sealed",
                        "not seen to recover", "full", "status 1. Last error: locked", "serves clients again");
        assertThat(page.replaceAll("[\\s\\u00a0]+", " ")).containsOnlyOnce("not seen to recover")
                .containsSubsequence("exits with status 1, and again at 1.2 s", "1.3 s. Last error: see events.ndjson",
                        "not seen to recover", "serves clients again")
                .doesNotContain("&lt;b&gt;full", "<b>full", "12:02 sealed", "error: locked");
    }

    @Test
    void theDecisionPageGivesTheDowntime() throws IOException {
        Files.writeString(folder.resolve("run.json"), Files.readString(run.directory().resolve("run.json"))
                .replaceFirst("(\"rto\" ?: ?)5", "$160"));
        Report.write(Analysis.of(run.withHeader(RunReader.header(folder))), folder);
        assertThat(folder.resolve(PageFiles.DECISION)).content()
                .contains(": longest downtime 21.1", "(schedule, 1 trial)")
                .doesNotContain("No valid trial measured a fault", "No failover was measured");
    }

    @Test
    void nodesThatAcceptWritesAtOnceGetOneRowEach() {
        List<Operation> writes = new ArrayList<>();
        for (int i = 0; i <= 100; i++) {
            long t = at(i < 100 ? i * 0.01 : 3);
            writes.add(new Operation(t, trial.cluster(), trial.trial(), "client", 0, "put", "k", "v" + i,
                    Operation.Outcome.OK, t, t, i % 2, 0, 0, -1));
        }
        assertThat(ServedTable.of(run.withOperations(writes))).extracting(row -> row.get(2) + ", " + row.get(3))
                .containsExactly("Longest gap, Writes", "2.02 s, 51", "2.01 s, 50");
    }
}
