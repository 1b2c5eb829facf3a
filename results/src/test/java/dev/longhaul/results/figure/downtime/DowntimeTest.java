package dev.longhaul.results.figure.downtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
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

        assertEquals(expected * MS, downtime(run.withProbes(probes(run, "eu", writes))));
    }

    @Test
    void aLaterWaitIsNotCountedFromTheFault() {
        Run run = new Drill().trial(TrialKind.KILL).run();
        String writes = "-142:-138 -42:-12 58:1167 158:1285 258:1285! 358:1285! 458:1285! 558:1285! 658:1285! 758:1285!"
                + " 858:1285! 958:1285! 1058:1285! 1158:1285 1258:1290 1358:1360 1458:1460 1558:1560";

        assertEquals(1167 * MS, downtime(run.withProbes(probes(run, "eu", writes))));
    }

    @Test
    void oneRegionThatNeverRecoversMakesTheDowntimeALowerBound() {
        Run run = new Drill().trial(TrialKind.KILL).run();
        List<Probe> probes = new ArrayList<>(probes(run, "eu", failing(0, 5000)));
        probes.addAll(probes(run, "ap", failing(4000, 7000)));
        Analysis analysis = Analysis.of(run.withProbes(probes));

        Sample downtime = analysis.evaluation().assessments().get(0).figures().writeDowntime(TrialKind.KILL);

        assertEquals(1, downtime.censoredCount());
    }

    @Test
    void requestsThatOnlyTheHealAnsweredMakeTheDowntimeALowerBound() {
        Run limited = new Drill().trial(TrialKind.KILL).run();
        TrialRecord old = limited.trials().getFirst();
        // The fault ends long before its time limit, because writes have resumed.
        Run run = limited.withTrials(List.of(new TrialRecord(old.t(), old.cluster(), old.trial(), old.cell(),
                old.backend(), old.kind(), old.suites(), old.seed(), 60_000 * MS, old.phases(), old.outcome(), true, "",
                old.leader(), old.before(), old.after(), old.traffic(), old.recovery(), old.transfer())));
        long heal = (run.trials().getFirst().phases().to() - run.faults().getFirst().inEffect()) / MS;
        String writes = LongStream.iterate(-950, due -> due < heal + 3000, due -> due + 100).mapToObj(due -> {
            boolean queued = due > heal - 2000 && due < heal + 300;
            return due + ":" + (queued ? heal + 310 : due + 10);
        }).collect(Collectors.joining(" "));

        Wait longest = Timelines.of(run.withProbes(probes(run, "eu", writes))).of(run.trials().getFirst()).longest()
                .orElseThrow();

        assertEquals(false, longest.over());
        assertEquals(2260 * MS, longest.most(), 100 * MS);
    }

    /** Returns writes every 100 ms until 7 s, which fail between two instants. */
    private static String failing(long from, long to) {
        return LongStream.iterate(-950, due -> due < 7000, due -> due + 100)
                .mapToObj(due -> due + ":" + (due + 10) + (due >= from && due < to ? "!" : ""))
                .collect(Collectors.joining(" "));
    }

    private static long downtime(Run run) {
        return Timelines.of(run).of(run.trials().get(0)).longest(any -> true).orElseThrow().least();
    }

    /** @param writes pairs of DUE:END in ms since the fault; an exclamation mark follows a failed one */
    private static List<Probe> probes(Run run, String client, String writes) {
        TrialRecord trial = run.trials().get(0);
        long fault = run.faults().get(0).inEffect();
        List<Probe> probes = new ArrayList<>();
        for (String write : writes.split(" ")) {
            String[] times = write.split("[:!]");
            probes.add(new Probe(fault + Long.parseLong(times[0]) * MS, trial.cluster(), trial.trial(), client,
                    Probe.Kind.WRITE, client + times[0], false,
                    write.endsWith("!") ? Probe.Result.FAILED : Probe.Result.OK,
                    fault + Long.parseLong(times[1]) * MS, 1));
        }
        return probes;
    }
}
