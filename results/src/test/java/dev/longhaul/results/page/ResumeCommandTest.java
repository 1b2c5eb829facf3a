package dev.longhaul.results.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResumeCommandTest {
    private static final Path STORED = Path.of("src/test/resources/stored-runs");

    private static Run run(String command, String status, SkipCause... skips) {
        List<LeftOut> skipped = Stream.of(skips).map(cause -> new LeftOut(TrialKind.KILL, 1, Reason.own("why"), cause))
                .toList();
        Cell cell = new Cell("w", new Timeouts(100, 200, 50), "all");
        return Run.of(Path.of("/my runs/Ann's"), new RunHeader(RunHeader.FORMAT, "id", "", command, 1, "simulated", "",
                Map.of(), List.of(), List.of(), List.of(new PlannedCell(cell, Map.of(TrialKind.KILL, 2), skipped)),
                Map.of(), Map.of(), Map.of(), status, 0, 0, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "longhaul run -Dadd=old -Dstudy=s.yaml -Dseed=1 | longhaul run -Dstudy=s.yaml",
            "mvn verify -Pdecision -Dadd='a -Db'\\''s' -Doptions=all -Dseed=1"
                    + " | mvn verify -Pdecision -Ddeployments=all",
            "longhaul decision -Dauthor='A -Dseed=$1' -Dseed=-1 | longhaul decision -Dauthor='A -Dseed=$1'"})
    void theCommandHasTheNewDirectoryAndNoSeed(String stored, String kept) {
        assertEquals(Optional.of(kept + " -Dadd='/my runs/Ann'\\''s'"),
                ResumeCommand.ofStopped(run(stored, "running")));
        assertEquals(Optional.of(kept + " -Dadd=PATH/TO/id"), ResumeCommand.ofStoppedForPage(run(stored, "running")));
    }

    @ParameterizedTest
    @CsvSource({"NO_TIME, true", "ABORTED, true", "HOST_BUSY, true", "RULED_OUT, false", "OTHER, false"})
    void aCompleteRunIsContinuedOnlyIfItSkippedTrialsThatItStillWants(SkipCause cause, boolean continued) {
        assertEquals(continued, ResumeCommand.ofStopped(run("longhaul run", "complete", cause)).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"longhaul chaos -Dseed=1", "longhaul run drill.yaml -Dseed=1", "mvn test -Dtest=MyTest"})
    void aCommandThatRefusesAddIsNotOffered(String command) {
        assertEquals(Optional.empty(), ResumeCommand.ofStopped(run(command, "interrupted")));
    }

    @ParameterizedTest
    @CsvSource({"shard", "merged"})
    void shardsAndTheirMergeAreNotContinued(String name) throws IOException {
        Run stored = RunReader.read(STORED.resolve(name));
        RunHeader late = stored.header().withCells(stored.header().cells().stream().map(one -> new PlannedCell(
                one.cell(), one.trials(),
                List.of(new LeftOut(TrialKind.KILL, 1, Reason.own("why"), SkipCause.NO_TIME)))).toList());
        assertEquals(Optional.empty(), ResumeCommand.ofStopped(stored.withHeader(late)));
    }
}
