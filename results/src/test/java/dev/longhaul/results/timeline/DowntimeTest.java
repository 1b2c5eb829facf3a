package dev.longhaul.results.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.decision.Drill;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DowntimeTest {

    private static final long MS = 1_000_000;

    /** Times are ms since the fault. Writes fail until 5,000, and one earlier write may succeed only slowly. */
    @ParameterizedTest
    @CsvSource({"-20000, 600", "-20000, 2500", "-3000, 2500"})
    void aSlowWriteBeforeTheFaultDoesNotShortenItsDowntime(long first, long latency) {
        Run run = new Drill().trial(TrialKind.KILL).run();
        TrialRecord trial = run.trials().get(0);
        long fault = run.faults().get(0).inEffect();
        List<Probe> probes = LongStream.iterate(first, due -> due < 30_000, due -> due + 1000).mapToObj(due -> {
            boolean fails = due >= -2000 && due < 5000;
            long end = fails ? 5000 : due + (due == -3000 ? latency : due < 0 ? 600 : 10);
            return new Probe(fault + due * MS, trial.cluster(), trial.trial(), "eu", Probe.Kind.WRITE, "k" + due, false,
                    fails ? Probe.Result.FAILED : Probe.Result.OK, fault + end * MS, 1);
        }).toList();

        Downtime downtime = Timelines.of(run.withProbes(probes)).of(trial);

        assertEquals(5010 * MS, downtime.longest(any -> true).orElseThrow().most());
        assertEquals(Cause.Type.FAULT,
                downtime.worst(true).flatMap(Downtime.Region::worst).orElseThrow().cause().type());
    }
}
