package dev.longhaul.results.figure.downtime;

import static dev.longhaul.results.figure.Drill.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.Drill;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Operation.Outcome;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LatenessTest {
    private static TrialResult trial(Run run) {
        return Analysis.of(run).trials().get(0);
    }

    private static Sample time(long ms) {
        return Sample.of(LongStream.of(ms * MS));
    }

    @Test
    void whatAClientWasLateIsInNoTimeToFirstWrite() {
        TrialResult trial = trial(new Drill().trial(TrialKind.KILL).write("eu", 1100, 3500, Outcome.OK)
                .late("eu", 2300, 3450).run());
        assertEquals(Map.of("eu", time(1300)), trial.firstWrite());
        assertEquals(Map.of(), trial.lateClients());
    }

    @Test
    void aClientThatWasLateForMostOfTheTimeHasNoTimeToFirstWrite() {
        TrialResult trial = trial(new Drill().trial(TrialKind.KILL).write("eu", 1100, 5800, Outcome.OK)
                .late("eu", 900, 5750).write("ap", 1100, 2700, Outcome.OK).run());
        assertEquals(Map.of("ap", time(1700)), trial.firstWrite());
        assertEquals(Map.of("eu", time(4800)), trial.lateClients());
    }

    @Test
    void whatALateClientFailedToDoIsNoOutageInAvailability() {
        Drill drill = new Drill().trial(TrialKind.KILL);
        for (int due = 1000; due < 9000; due += 100) {
            drill.write("eu", due, due < 5000 ? due + 10 : due + 60,
                    due < 3000 || due > 7000 ? Outcome.OK : Outcome.REFUSED);
        }
        assertEquals(1, Analysis.of(drill.run()).cells().get(0).availability().get(0).outages().n());
        assertEquals(Sample.EMPTY,
                Analysis.of(drill.late("eu", 2900, 7100).run()).cells().get(0).availability().get(0).outages());
    }

    @Test
    void aHarnessThatStoodStillWasLateForAllClients() {
        Run run = new Drill().trial(TrialKind.KILL).write("eu", 1100, 3500, Outcome.OK).run();
        RunEvent stall = new RunEvent.Stall(run.trials().get(0).t() + 2300 * MS, run.trials().get(0).cluster(), "t1",
                RunEvent.NO_NODE, 1100 * MS, "harness");
        TrialResult trial = trial(run.withEvents(List.of(stall)));
        assertEquals(Map.of("eu", time(1300)), trial.firstWrite());
    }

    /** Whether writes go on is known of a client that was late too, once it was served. */
    @Test
    void aRegionIsServedWhereALateClientWas() {
        Run run = new Drill().trial(TrialKind.KILL).write("eu", 1100, 9000, Outcome.OK).late("eu", 900, 8950)
                .write("ap", 1100, 9900, Outcome.UNKNOWN).run();
        assertEquals(0, Analysis.of(run).cells().get(0).lostRegions().get(0).unserved());
    }
}
