package dev.longhaul.results.figure.statistics;

import static dev.longhaul.results.figure.election.Story.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Evaluations;
import dev.longhaul.results.verdict.Status;
import dev.longhaul.results.verdict.TimeoutOrder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TimeoutOrderTest {
    private static final long QUIET = 30_000 * MS;

    @Test
    void theQuickerOfTwoGoodSettingsIsTakenThatOutliveTheUsualPauses() {
        assertEquals(800, taken(cell(800, Status.PASS, 0), cell(1500, Status.PASS, 0)));
    }

    @Test
    void aQuickSettingWhoseLeaderFallsToAPauseStandsBehindOneThatOutlivesIt() {
        assertEquals(800, taken(cell(50, Status.PASS, 0), cell(150, Status.PASS, 0), cell(800, Status.PROVISIONAL, 0)));
        assertEquals(150, taken(cell(50, Status.PASS, 0), cell(150, Status.PASS, 0)));
        assertEquals(150, taken(cell(150, Status.PASS, 0), cell(800, Status.MISSES_OBJECTIVE, 0)));
    }

    @Test
    void anElectionBesideAHostStallDoesNotChangeTheChoice() {
        assertEquals(800, taken(cell(150, Status.PASS, 0), cell(800, Status.PASS, 1)));
        assertEquals(800, taken(cell(800, Status.PASS, 1), cell(1500, Status.PASS, 0)));
    }

    private static long taken(Evaluation... settings) {
        return TimeoutOrder.best(List.of(settings)).orElseThrow().cell().timeouts().min() / MS;
    }

    /** As quick as its timeouts are short. */
    private static Evaluation cell(long min, Status verdict, long excused) {
        Quiet quiet = new Quiet(QUIET, 3, Rate.of(0, QUIET), Rate.of(0, QUIET), Rate.of(0, QUIET), 0, excused, 0, 0, 0,
                0, 0, 0);
        Recovery kill = new Recovery(TrialKind.KILL, Sample.of(LongStream.of(min * MS)), Sample.EMPTY, Sample.EMPTY,
                Sample.EMPTY, Proportion.of(0, 0), new TreeMap<>(), new TreeMap<>(), 0, Optional.empty());
        return Evaluations.of(new CellResult(new Cell("w", new Timeouts(min * MS, 2 * min * MS, min * MS / 2), "all"),
                new TreeMap<>(),
                quiet, List.of(kill), List.of(), List.of(), List.of(), List.of(), List.of(), OptionalLong.empty(),
                Optional.empty(), null, false, FollowerTimer.RESET, Targets.NONE), verdict);
    }
}
