package dev.longhaul.results.figure;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.run.FaultRow.Clients;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Finding;
import dev.longhaul.results.verdict.Metric;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.Tuning;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Systems in which nobody leads: their nodes are killed one after the other, and clients tell what that cost. */
public class LeaderlessTest {
    private static final List<String> REGIONS = List.of("us", "eu", "ap");
    private static final Set<Metric> OF_LEADERS = EnumSet.of(Metric.LEADERLESS_SHARE, Metric.TIME_TO_LEADER,
            Metric.LEADER_FOUND, Metric.SPURIOUS_PER_DAY, Metric.WRITES_GO_ON);

    /**
     * Each node killed twice. The region of a killed node writes again after 500 ms and the others after 200, but after the loss of node 1, which
     * costs ap 3 s.
     */
    public static Drill drill() {
        Drill drill = new Drill().leaderless().trial(TrialKind.QUIET);
        for (int trial = 0; trial < 6; trial++) {
            int hit = trial % 3;
            drill.trial(TrialKind.KILL, hit);
            for (String region : REGIONS) {
                long served = region.equals(REGIONS.get(hit)) ? 1500 : hit == 1 && region.equals("ap") ? 4000 : 1200;
                drill.write(region, 1010, served, Outcome.OK).read(region, 1020, served - 100, Outcome.OK);
            }
        }
        return drill;
    }

    private static Sample times(long... ms) {
        return Sample.of(LongStream.of(ms).map(time -> time * MS));
    }

    @Test
    void nothingIsSaidOfLeadersAndTheVerdictRestsOnWhatClientsSaw() {
        CellResult cell = drill().figures().result();
        assertTrue(cell.leaderless() && cell.splitBrain().isEmpty());
        assertEquals(0, cell.quiet().leaderless());
        assertEquals(0, cell.quiet().elections().nanos());
        assertTrue(cell.recovery(TrialKind.KILL).orElseThrow().timeToLeader().isEmpty());
        assertEquals(Status.PROVISIONAL, Tuning.of(cell).status());
        Set<Metric> asked = Tuning.of(cell).findings().stream().map(Finding::metric)
                .collect(Collectors.toSet());
        assertTrue(asked.contains(Metric.SERVED_AGAIN) && asked.stream().noneMatch(OF_LEADERS::contains),
                asked::toString);
    }

    @Test
    void aRegionThatIsNeverServedWithoutAnothersNodeSpeaksAgainstIt() {
        Drill drill = drill();
        for (int trial = 0; trial < 3; trial++) {
            drill.trial(TrialKind.CUT_OFF, 0).write("eu", 1010, 1200, Outcome.OK).write("ap", 1010, 9500,
                    Outcome.UNKNOWN);
        }
        Tuning verdict = Tuning.of(drill.figures().result());
        assertEquals(Status.FAIL, verdict.status());
        assertEquals("us", verdict.deciding().about());
    }

    @Test
    void whereNobodyWasEverServedItIsUnfit() {
        Run run = new Drill().leaderless().trial(TrialKind.KILL).trial(TrialKind.KILL).run();
        List<TrialRecord> never = run.trials().stream()
                .map(t -> new TrialRecord(t.t(), t.cluster(), t.trial(), t.cell(), t.backend(), t.kind(), t.suites(),
                        t.seed(), t.cap(), t.phases(), TrialRecord.Outcome.FAILED_TO_START, true, "", t.leader(),
                        t.before(), t.after(), t.traffic()))
                .toList();
        assertEquals(Status.FAIL, Tuning.of(Analysis.of(run.withTrials(never).withFaults(List.of())).cells().get(0))
                .status());
    }

    /** A fault that took nearly a second to bring about leaves no time to a leader, and every time of a client. */
    @Test
    void noTrialIsTooInexactForATimeThatItCannotHave() {
        for (boolean leaderless : new boolean[]{true, false}) {
            Drill drill = leaderless ? new Drill().leaderless() : new Drill();
            Run run = drill.trial(TrialKind.KILL).write("eu", 1010, 1200, Outcome.OK).run();
            FaultRecord f = run.faults().get(0);
            FaultRecord slow = new FaultRecord(f.t() - 950 * MS, f.cluster(), f.trial(), f.kind(), f.target(),
                    f.nodes(), f.planned(), f.inEffect(), f.healBegun(), f.healed(), f.proof());
            assertEquals(leaderless, Analysis.of(run.withFaults(List.of(slow))).trials().get(0).exact());
        }
    }

    @Test
    void withoutALostNodeNothingIsKnownOfIt() {
        assertEquals(Status.UNKNOWN,
                Tuning.of(new Drill().leaderless().trial(TrialKind.QUIET).figures().result()).status());
    }

    @Test
    void theRegionHitStandsApartFromTheOthersAndTheWorstNodeIsNamed() {
        Failovers all = drill().figures().failovers();
        assertEquals(times(200, 200, 200, 200, 3000, 3000), all.times(TrialKind.KILL, Clients.OTHERS, true));
        assertEquals(times(500, 500, 500, 500, 500, 500), all.times(TrialKind.KILL, Clients.HIT, true));
        assertEquals(times(400, 400, 400, 400, 400, 400), all.times(TrialKind.KILL, Clients.HIT, false));
        Failovers.Worst worst = all.worst(TrialKind.KILL, true).orElseThrow();
        assertEquals(List.of(1), worst.nodes().nodes());
        assertEquals("eu", worst.nodes().region());
        assertEquals(worst.slowest().writes(), drill().figures().writeDowntime(TrialKind.KILL));
        assertEquals(times(3000, 3000), worst.slowest().writes());
        assertEquals("ap", worst.slowest().client());
    }

    @Test
    void aWriteIsToldByTheRegionOfItsClientAlone() {
        Drill drill = drill().trial(TrialKind.WRITES).write("eu", 1100, 1170, Outcome.OK);
        WriteLatency writes = drill.figures().result().writes().get(0);
        assertEquals("eu", writes.client());
        assertEquals(WriteLatency.NO_LEADER, writes.leader());
        assertEquals(times(70), writes.latency());
    }
}
