package dev.longhaul.results.figure.trial;

import static dev.longhaul.results.figure.election.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.election.Story;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.Evaluation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A steady state of 12 s, in which the leader steps down at given times and is replaced 200 ms later. */
class OwnLoadTest {
    private final List<RunEvent> events = new ArrayList<>(Story.events("10 0 up\n10 1 up\n10 2 up"));
    private final List<FaultRecord> faults = new ArrayList<>();
    private Timeouts timeouts = Story.TIMEOUTS;

    private void elect(long millis, int term) {
        events.addAll(Story.events("""
                %1$d 0 Candidate %3$d
                %2$d 0 Leader %3$d
                %2$d 0 leader=0 %3$d
                %2$d 1 leader=0 %3$d
                """.formatted(millis, millis + 10, term)));
    }

    private void stall(long millis, long length, String where) {
        events.add(new RunEvent.Stall(millis * MS, "c", "t", RunEvent.NO_NODE, length * MS, where));
    }

    private Evaluation withStepDownsAt(long... millis) throws IOException {
        elect(100, 1);
        for (int at = 0; at < millis.length; at++) {
            events.addAll(Story.events(millis[at] + " 0 Follower " + (at + 1)));
            elect(millis[at] + 190, at + 2);
        }
        RunHeader header = RunReader.header(Path.of("src/test/resources/golden-run"));
        Cell cell = new Cell(header.worlds().getFirst().name(), timeouts, "all");
        long end = 12_500 * MS;
        TrialRecord trial = new TrialRecord(400 * MS, "c", "t", cell, "processes", TrialKind.QUIET, List.of(), 1, 0,
                new Phases(500 * MS, 0, 500 * MS, end, 0, 0, end), Outcome.OK, true, "", 0, List.of(), List.of(),
                List.of());
        Run run = Run.of(Path.of("run"), header).withTrials(List.of(trial)).withEvents(events).withFaults(faults);
        return Evaluation.ofTotals(Analysis.of(run).cells().stream().filter(one -> one.cell().equals(cell))
                .findFirst().orElseThrow());
    }

    private static void assertSpurious(int expected, Evaluation found) {
        Quiet quiet = found.configuration().quiet();
        assertEquals(expected, quiet.spurious().events());
        assertEquals(expected * 200 * MS, quiet.leaderless() - quiet.paused());
        assertEquals(expected > 1, found.result(Criterion.SPURIOUS_ELECTIONS).orElseThrow().missed());
    }

    @Test
    void electionsOnAnUndisturbedHostMissTheObjective() throws IOException {
        assertSpurious(3, withStepDownsAt(4000, 7000, 10_000));
    }

    @Test
    void stallsExcuseOnlyTheElectionsThatFollowThem() throws IOException {
        stall(3850, 40, "harness");
        stall(6860, 15, "links");
        stall(6900, 15, "links");
        stall(8000, 100, "harness");

        assertSpurious(1, withStepDownsAt(4000, 7000, 10_000));
    }

    @Test
    void saturatedCpusExcuseShortTimeouts() throws IOException {
        stall(3500, 4000, RunEvent.Stall.CROWDING);

        assertSpurious(1, withStepDownsAt(4000, 7000, 10_000));
    }

    @Test
    void saturatedCpusDoNotExcuseLongTimeouts() throws IOException {
        timeouts = new Timeouts(800 * MS, 1200 * MS, 400 * MS);
        stall(3500, 4000, RunEvent.Stall.CROWDING);

        assertSpurious(3, withStepDownsAt(4000, 7000, 10_000));
    }

    @Test
    void theStartAndAHealExcuseTheElectionsOfTheNextTwoSeconds() throws IOException {
        faults.add(new FaultRecord(5000 * MS, "c", "earlier", "cut_off", "node", List.of(2), 5000 * MS, 5000 * MS,
                5500 * MS, 5510 * MS, ""));

        assertSpurious(1, withStepDownsAt(1500, 7000, 8000));
    }
}
