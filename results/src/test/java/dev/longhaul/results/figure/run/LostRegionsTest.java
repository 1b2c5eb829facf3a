package dev.longhaul.results.figure.run;

import static dev.longhaul.results.figure.election.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.election.Story;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.StaleLeaders;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LostRegionsTest {
    private static final long CAP = 10_000 * MS;
    private static final WorldRecord WORLD = new WorldRecord("w", "", List.of("us", "eu", "ap"), List.of("us", "eu"),
            List.of(), List.of(), new TreeMap<>(), List.of(), List.of());
    private static final Sample SERVED = Sample.of(LongStream.of(300 * MS));
    private static final Sample NEVER = Sample.of(LongStream.empty(), LongStream.of(CAP));

    @Test
    void lossesAreCountedByTheRegionOfTheLostLeaderAndOneServedClientIsEnough() {
        assertEquals(List.of(new LostRegion("eu", 1, 0), new LostRegion("us", 3, 2)),
                of(kill(0, Map.of("us", NEVER, "eu", NEVER)), kill(0, Map.of("eu", NEVER)),
                        kill(0, Map.of("us", SERVED, "eu", NEVER)), kill(1, Map.of("us", SERVED))));
    }

    @Test
    void withoutWritersNothingIsSaid() {
        assertEquals(List.of(), of(kill(0, Map.of())));
    }

    @Test
    void aTrialThatEndedBeforeItsCapAccusesNobody() {
        Sample ended = Sample.of(LongStream.empty(), LongStream.of(CAP - 1));
        assertEquals(List.of(), of(kill(0, Map.of("us", ended))));
    }

    @Test
    void whatIsInvalidOrLeavesTheLeaderToOthersDoesNotCount() {
        assertEquals(List.of(), of(trial(TrialKind.DEAF, 0, Map.of("us", NEVER), true),
                trial(TrialKind.KILL, 0, Map.of("us", NEVER), false)));
    }

    private static List<LostRegion> of(TrialResult... trials) {
        return LostRegions.of(WORLD, List.of(trials), false);
    }

    private static TrialResult kill(int leader, Map<String, Sample> firstWrite) {
        return trial(TrialKind.KILL, leader, firstWrite, true);
    }

    private static TrialResult trial(TrialKind kind, int leader, Map<String, Sample> firstWrite, boolean valid) {
        TrialRecord trial = new TrialRecord(0, "c1", "t1", new Cell("w", Story.TIMEOUTS, "all"), "processes", kind,
                List.of(), 1, CAP, new Phases(1, 1, 1, CAP + 1, 0, 0, CAP + 2), Outcome.OK, valid, "", leader,
                List.of(), List.of(), List.of());
        FaultRecord fault = new FaultRecord(1, "c1", "t1", "kill", "leader", List.of(leader), 1, 1, 0, 0, "");
        return new TrialResult(trial, Optional.of(fault), Optional.empty(), new TreeMap<>(firstWrite),
                Collections.emptySortedMap(), new TreeSet<>(), List.of(), List.of(),
                List.of(), 0, 0, StaleLeaders.NONE, 0);
    }
}
