package dev.longhaul.results.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.section.Remedy;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes with planted outages. All times are milliseconds into the trial. */
class ProcedureRunTest {

    private static final long MS = Drill.MS;

    private final Drill drill = new Drill().system("store", "Store").trial(TrialKind.SCHEDULE);
    private final Run run = drill.run();
    private final TrialRecord base = run.trials().get(0);
    private final TrialRecord trial = new TrialRecord(0, "c9", "p1", base.cell(), base.backend(), TrialKind.SCHEDULE,
            List.of("Maintenance"), 1, 0, new TrialRecord.Phases(1, 1, 1, 60_000 * MS, 0, 0, 60_000 * MS),
            TrialRecord.Outcome.OK, true, "", 0, List.of(), List.of(), List.of());
    private final List<ManualStep> steps = List.of(step(2000, 3000, Purpose.PLANNED), step(3000, 4000, Purpose.PLANNED),
            step(4000, 30_000, Purpose.WAITING), step(30_000, 30_010, Purpose.FAULT),
            step(30_100, 32_000, Purpose.RECOVERY));

    private final List<RunEvent> stalls = new ArrayList<>();

    private static ManualStep step(long from, long to, Purpose purpose) {
        return new ManualStep(from * MS, "c9", "p1", "step", purpose, ManualStep.By.COMMAND, to * MS, true, "Test", "");
    }

    private ProcedureRun measure(LongPredicate down) {
        return measure(down, at -> 50);
    }

    private ProcedureRun measure(LongPredicate down, LongUnaryOperator latency) {
        Stream<Probe> probes = LongStream.range(1, 300).map(index -> 200 * index)
                .mapToObj(at -> new Probe(at * MS, "c9", "p1", "us", Probe.Kind.WRITE, "k" + at, false,
                        down.test(at) ? Probe.Result.FAILED : Probe.Result.OK, (at + latency.applyAsLong(at)) * MS, 0));
        Run probed = run.withTrials(List.of(trial)).withSteps(steps).withEvents(stalls).withProbes(probes.toList());
        return ProcedureRun.of(probed, Disruptions.of(probed, trial.cell())).get(0);
    }

    private List<Long> downtimes(LongPredicate down) {
        return measure(down).steps().stream().map(step -> step.writes().longest() / MS).toList();
    }

    @Test
    void harmlessStepsHaveNoDowntime() {
        assertEquals(List.of(0L, 0L, 0L, 0L, 0L), downtimes(at -> false));
    }

    @Test
    void anOutageBelongsWholeToTheStepThatBeganIt() {
        assertEquals(List.of(7650L, 0L, 0L, 0L, 0L), downtimes(at -> at >= 2400 && at < 10_000));
        assertEquals(List.of(0L, 1050L, 0L, 0L, 0L), downtimes(at -> at >= 9000 && at < 10_000));
        // The first failed probe is due only after the next step has begun.
        assertEquals(List.of(0L, 0L, 0L, 9850L, 0L), downtimes(at -> at > 30_000 && at < 40_000));
    }

    @Test
    void requestsInFlightAtAFaultAreNotPlannedDowntime() {
        ProcedureRun found = measure(at -> at >= 29_800 && at < 40_000);
        assertEquals(0, found.downtime(true).longest());
        assertEquals(10_250 * MS, found.downtime(false).longest());
    }

    @Test
    void aFartherLeaderIsNoOutageButAStallIs() {
        // Every other probe opens a connection. The leader moves next to the client at 30 s.
        LongUnaryOperator usual = at -> (at < 30_000 ? 70 : 1) * (at % 400 == 0 ? 6 : 1);
        assertEquals(0, measure(at -> false, usual).downtime(true).longest());
        assertEquals(1000 * MS,
                measure(at -> false, at -> at >= 9000 && at < 10_000 ? 10_000 - at : usual.applyAsLong(at))
                        .downtime(true).longest(),
                200 * MS);
    }

    @Test
    void slowProbesBeforeAnOutageDoNotMoveItToAnEarlierStep() {
        ProcedureRun found = measure(at -> at >= 3200 && at < 5000,
                at -> (at < 5000 ? 205 : 1) * (at % 400 == 0 ? 2 : 1));
        assertEquals(0, found.steps().get(0).writes().longest());
        assertEquals(1801 * MS, found.steps().get(1).writes().longest());
    }

    @Test
    void aLateClientDoesNotProlongAPartialOutage() {
        LongPredicate half = at -> at >= 2400 && at < 10_000 && at % 400 == 0;
        assertEquals(7450, downtimes(half).get(0));

        stalls.add(new RunEvent.Stall(9650 * MS, "c9", "p1", RunEvent.NO_NODE, 130 * MS, "harness"));
        assertEquals(7250, downtimes(half).get(0));
    }

    @Test
    void anOutageWithoutAnEndIsALowerBound() {
        // The last probe is due 200 ms before the end, and nothing is known after it.
        assertEquals(Sample.of(LongStream.empty(), LongStream.of(29_800 * MS)),
                measure(at -> at >= 30_000).downtime(false));
    }

    @ParameterizedTest
    @CsvSource({"12, the remedy helped", "60, the remedy’s benefit is unclear", "79, the remedy did not help"})
    void aRemedyMustHalveTheDowntime(long with, String outcome) {
        assertEquals(outcome,
                new Remedy("", "", Sample.of(LongStream.of(80)), Sample.of(LongStream.of(with))).outcome());
    }
}
