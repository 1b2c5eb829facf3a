package dev.longhaul.chaos.runner.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineCheckTest {
    private static final long MILLI = 1_000_000;
    private static final BackgroundLoad QUIET = new BackgroundLoad(2, 0.1, new Lag(MILLI / 5, MILLI / 2));
    private static final BackgroundLoad ONE_CORE_TAKEN = new BackgroundLoad(2, 1.04, new Lag(MILLI, 4 * MILLI));

    private final List<String> told = new ArrayList<>();

    private int carries(BackgroundLoad... looks) throws InterruptedException {
        Deque<BackgroundLoad> left = new ArrayDeque<>(List.of(looks));
        return new MachineCheck(() -> left.size() > 1 ? left.remove() : left.getFirst(), 7, told::add).carries(3);
    }

    @Test
    void aQuietMachineIsToldInOneLine() throws InterruptedException {
        assertEquals(3, carries(QUIET));
        assertEquals(List.of("The host is idle: other programs use 0.1 of 2 cores, and"
                + " link latency is up to 0.5 ms above target."), told);
    }

    @Test
    void quietIsWaitedForAndTheWaitIsTold() throws InterruptedException {
        assertEquals(3, carries(ONE_CORE_TAKEN, ONE_CORE_TAKEN, QUIET));
        assertTrue(
                told.get(0).contains("Waiting up to 14 s") && told.get(1).startsWith("The host is idle"),
                told.toString());
    }

    @Test
    void aMachineThatStaysBusyCarriesFewerWorldsAndTheCostIsTold() throws InterruptedException {
        assertEquals(1, carries(ONE_CORE_TAKEN));
        assertEquals(
                "The host is busy: other programs use 1.0 of 2 cores, and link"
                        + " latency is up to 4.0 ms above target. Testing 1 cluster at"
                        + " a time instead of 3, so the run takes longer.",
                told.get(1));
    }

    @Test
    void onlyALoadThatOutlastsTheWaitIsKeptForTheReport() throws InterruptedException {
        Deque<BackgroundLoad> looks = new ArrayDeque<>(List.of(ONE_CORE_TAKEN, QUIET, ONE_CORE_TAKEN, ONE_CORE_TAKEN));
        MachineCheck check = new MachineCheck(looks::remove, 1, told::add);
        check.carries(3);
        assertTrue(check.busyLoad().isEmpty());
        check.carries(3);
        assertEquals(ONE_CORE_TAKEN.told(), check.busyLoad().orElseThrow());
    }

    @Test
    void lateLinksOnIdleCpusAreNotBlamedOnOtherPrograms() {
        assertEquals("link latency is up to 4.0 ms above target",
                new BackgroundLoad(2, 0, new Lag(MILLI, 4 * MILLI)).told());
    }

    @Test
    void oneFreeCoreCarriesTwoWorldsWhileLinksArePunctual() throws InterruptedException {
        assertEquals(2, carries(new BackgroundLoad(2, 1.04, new Lag(MILLI / 5, MILLI / 2))));
    }

    @Test
    void whereTheSystemDoesNotTellOnlyTheLinksDecide() throws InterruptedException {
        assertEquals(1, carries(new BackgroundLoad(2, -1, new Lag(MILLI, 4 * MILLI))));
        assertEquals(3, carries(new BackgroundLoad(2, -1, new Lag(MILLI, MILLI))));
    }
}
