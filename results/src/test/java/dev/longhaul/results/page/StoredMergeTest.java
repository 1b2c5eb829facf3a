package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.TrialRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A merged run of release 51251dbc opens whole. {@link ReleasedExportsTest} compares its figures. */
class StoredMergeTest {
    private static final Path STORED = Path.of("src/test/resources/stored-runs/merged");

    @Test
    void everyLineOfBothShardsIsRead() throws IOException {
        Run run = RunReader.read(STORED);

        assertEquals(List.of(), run.remarks());
        assertEquals(List.of("h1p1-t1", "h1p2-t1"), run.trials().stream().map(TrialRecord::trial).sorted().toList());
        assertEquals(List.of(2, 93, 18, 452),
                List.of(run.faults().size(), run.events().size(), run.links().size(), run.operations().size()));
        assertEquals(Map.of(Probe.Result.OK, 1023L, Probe.Result.FAILED, 8L, Probe.Result.SKIPPED, 21L),
                run.probes().stream().collect(Collectors.groupingBy(Probe::result, Collectors.counting())));
    }

    @Test
    void itKeepsItsMedianAndItsExitCode() throws IOException {
        Analysis analysis = Analysis.of(RunReader.read(STORED));

        assertEquals(415, analysis.cells().get(0).timeToLeader().median().orElseThrow().value() / 1e6, 0.5);
        assertEquals(0, analysis.exitCode());
    }
}
