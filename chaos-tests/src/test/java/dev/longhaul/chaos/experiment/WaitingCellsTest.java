package dev.longhaul.chaos.experiment;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.experiment.WaitingCells.Due;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.Plan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who runs which cell next, and until when. */
class WaitingCellsTest {
    private static final long SECOND = 1_000_000_000;
    private static final long DEADLINE = 200 * SECOND;

    private final WaitingCells waiting = new WaitingCells();
    private final RunTime time = RunTime.until(DEADLINE);
    private final int near = add("single-zone", "150-300");
    private final int far = add("us-eu-ap", "150-300,800-1200,2000-4000");

    private int add(String world, String timeouts) {
        List<WorldPlan> plans = Plan.of(new RunProperties(Map.of("regions", world, "timeouts", timeouts, "suites",
                "TimeToLeader")).run(1)).worlds();
        return waiting.add(plans, new Streams(1));
    }

    private Due next(int world) {
        return waiting.next(world, false).orElseThrow();
    }

    private static String told(Due due) {
        return due.cell().cell().label();
    }

    @Test
    void aWorldWithLessBeforeItTakesTheLongestCellOfAnother() {
        assertEquals("single-zone 150-300", told(next(near)), "its own first");
        assertEquals("us-eu-ap 150-300", told(next(far)));
        assertEquals("us-eu-ap 2000-4000", told(next(near)));
        assertEquals("us-eu-ap 800-1200", told(next(far)));
        assertTrue(waiting.none());
        assertEquals(Optional.empty(), waiting.next(near, false));
    }

    @Test
    void aCellWhoseTimeIsOverGoesOnOnceWhenNoOtherWaits() {
        Due first = next(near);
        assertTrue(waiting.goesOn(first, Map.of(TrialKind.COLD_START, 1, TrialKind.KILL, 4)));
        for (int others = 0; others < 3; others++) {
            assertEquals("us-eu-ap", next(far).world().name());
        }
        Due again = next(far);
        assertEquals("single-zone 150-300", told(again));
        assertEquals(Map.of(TrialKind.KILL, 4), again.cell().trials());
        assertFalse(waiting.goesOn(again, Map.of(TrialKind.KILL, 2)));
        assertTrue(waiting.none());
    }

    @Test
    void onACrowdedMachineEachCellFirstGetsSixAndTheDelicateOneIsLeftInPeace() throws Exception {
        add("three-az", "50-100");
        waiting.shareACrowdedMachine();
        Due first = waiting.awaitNext().orElseThrow();
        assertEquals(List.of("us-eu-ap", 6), List.of(first.world().name(), first.cell().count(TrialKind.KILL)));
        assertTrue(waiting.goesOn(first, Map.of(TrialKind.KILL, 4)));
        for (int others = 0; others < 3; others++) {
            waiting.awaitNext();
        }
        Due delicate = waiting.awaitNext().orElseThrow();
        assertEquals("three-az 50-100", told(delicate));

        FutureTask<Due> again = new FutureTask<>(() -> waiting.awaitNext().orElseThrow());
        Thread other = new Thread(again);
        other.start();
        await().until(other::getState, Thread.State.WAITING::equals);
        waiting.ended(delicate);
        assertEquals(told(first), told(again.get(30, TimeUnit.SECONDS)));
    }

    @Test
    void extrasHaveTimeOnlyWhereAllLossesHave() {
        assertEquals(List.of(false, true), List.of(sparesAll(100 * SECOND), sparesAll(400 * SECOND)));
    }

    /** Whether the first of two cells may do all its extras after its losses. */
    private static boolean sparesAll(long deadline) {
        WaitingCells own = new WaitingCells();
        int world = own.add(Plan.of(new RunProperties(Map.of("regions", "single-zone", "timeouts", "150-300,800-1200",
                "protection", "none")).run(1)).worlds(), new Streams(1));
        Due first = own.next(world, false).orElseThrow();
        return own.begin(first, RunTime.until(deadline), 0).spares(0, first.cell().whole(first.world()));
    }

    @Test
    void nothingGoesOnWhereAllHasRun() {
        assertFalse(waiting.goesOn(next(near), Map.of()));
    }

    @Test
    void timeThatANearWorldDoesNotNeedIsThatOfTheDistantOne() {
        Due first = next(far);
        long alone = new WaitingCellsTest().aloneUntil();
        assertTrue(waiting.begin(first, time, 0).share().getAsLong() > alone);
    }

    /** How long the first cell of the distant world may take without the near one. */
    private long aloneUntil() {
        WaitingCells own = new WaitingCells();
        int world = own.add(Plan.of(new RunProperties(Map.of("regions", "us-eu-ap", "timeouts",
                "150-300,800-1200,2000-4000", "suites", "TimeToLeader")).run(1)).worlds(), new Streams(1));
        return own.begin(own.next(world, false).orElseThrow(), time, 0).share().getAsLong();
    }

    @Test
    void allSharesTogetherAreTheTimeThatThereIs() {
        List<Due> ran = new ArrayList<>();
        long free = 0;
        for (Optional<Due> next = waiting.next(far, false); next.isPresent(); next = waiting.next(far, false)) {
            free = waiting.begin(next.get(), time, free).share().getAsLong();
            assertTrue(free <= DEADLINE, told(next.get()) + " until " + free);
            waiting.ended(next.get());
            ran.add(next.get());
        }
        assertEquals(4, ran.size());
        assertEquals(DEADLINE, free, SECOND);
    }
}
