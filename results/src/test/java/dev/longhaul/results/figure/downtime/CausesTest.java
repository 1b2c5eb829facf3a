package dev.longhaul.results.figure.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CausesTest {
    private static final long SECOND = 1_000_000_000;
    private static final long INTERVAL = SECOND / 5;
    private static final long HEAL = 20 * SECOND;
    private static final Span OUTAGE = new Span(30 * SECOND, 38 * SECOND);

    private static Cause.Type withReadBackFrom(long start) {
        List<Probe> reads = LongStream.iterate(start, sent -> sent < OUTAGE.to(), sent -> sent + INTERVAL)
                .mapToObj(sent -> new Probe(sent, "c1", "t1", "us", Probe.Kind.READ_BACK, "key", false,
                        Probe.Result.OK, sent + INTERVAL, 0))
                .toList();
        FaultRecord fault = new FaultRecord(SECOND, "c1", "t1", "kill", "leader", List.of(0), SECOND, SECOND, HEAL,
                HEAL, "");
        return new Causes(List.of("us"), List.of(), List.of(fault), List.of(), List.of(), reads)
                .of(OUTAGE, OUTAGE.from() + SECOND, false, INTERVAL).type();
    }

    @Test
    void anOutageThatTheReadBackMayHaveCausedDoesNotCountAgainstTheProduct() {
        assertEquals(Cause.Type.HOST, withReadBackFrom(OUTAGE.from() - SECOND));
        assertEquals(Cause.Type.HOST, withReadBackFrom(OUTAGE.from() + SECOND - 1));
    }

    @Test
    void aReadBackDoesNotExcuseAnOutageThatBeganBeforeIt() {
        assertEquals(Cause.Type.HEAL, withReadBackFrom(OUTAGE.from() + 2 * SECOND));
    }

    @Test
    void aSlowProbeThatAnOperatorStepHitBelongsToThatStep() {
        TrialRecord trial = new Drill().trial(TrialKind.SCHEDULE).run().trials().get(0);
        long due = trial.phases().from() + 3 * SECOND;
        List<ManualStep> steps = Stream.of(due - 2 * SECOND, due + 3 * SECOND / 2)
                .map(begun -> new ManualStep(begun, trial.cluster(), trial.trial(), "restart",
                        ManualStep.Purpose.PLANNED, ManualStep.By.COMMAND, begun + SECOND, true, "Upgrade", ""))
                .toList();
        Causes causes = new Causes(List.of("us"), List.of(trial), List.of(), steps, List.of(), List.of());
        Span outage = new Span(due, due + 5 * SECOND);

        assertEquals(steps.get(1), causes.of(outage, due + 2 * SECOND, false, INTERVAL).step().orElseThrow());
        assertEquals(steps.get(0), causes.of(outage, due + SECOND, false, INTERVAL).step().orElseThrow());
    }
}
