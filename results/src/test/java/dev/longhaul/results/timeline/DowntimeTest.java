package dev.longhaul.results.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.decision.Drill;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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

    /** Each pair is when a write was due and when it succeeded, in ms since a real kill of the built-in leader. */
    @ParameterizedTest
    @CsvSource({"217, -92:-84 8:558 108:480 208:217 308:322 408:420",
            "186, -36:-28 64:187 164:186 264:276 364:369 464:474",
            "272, -37:-22 63:855 163:900 263:272 363:383 463:484",
            "219, -88:-83 12:723 112:728 212:219 312:356 412:426",
            "215, -92:-83 8:681 108:681 208:215 308:323 408:420",
            "412, -50:-38 50:422 150:412 250:441 350:453 450:502"})
    void anOutageEndsWithTheFirstSuccessAlthoughEarlierProbesStillWait(long expected, String writes) {
        Run run = new Drill().trial(TrialKind.KILL).run();
        TrialRecord trial = run.trials().get(0);
        long fault = run.faults().get(0).inEffect();
        List<Probe> probes = Stream.of(writes.split(" ")).map(write -> write.split(":"))
                .map(times -> new Probe(fault + Long.parseLong(times[0]) * MS, trial.cluster(), trial.trial(), "eu",
                        Probe.Kind.WRITE, "k" + times[0], false, Probe.Result.OK,
                        fault + Long.parseLong(times[1]) * MS, 1))
                .toList();

        Downtime downtime = Timelines.of(run.withProbes(probes)).of(trial);

        assertEquals(expected * MS, downtime.longest(any -> true).orElseThrow().least());
    }
}
