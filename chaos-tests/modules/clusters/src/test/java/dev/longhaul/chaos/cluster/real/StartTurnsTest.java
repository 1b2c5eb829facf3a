package dev.longhaul.chaos.cluster.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On two cores, a turn lasts 4 s. Only the tests move the clock. */
@Timeout(60)
class StartTurnsTest {
    private static final long SECOND = 1_000_000_000L;

    private final AtomicLong clock = new AtomicLong();
    private final StartTurns turns = new StartTurns(clock::get, 2);
    private final List<String> started = new CopyOnWriteArrayList<>();

    /** Returns a thread that is waiting for a cluster's turn. */
    private Thread queue(String cluster) {
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            try {
                turns.await(cluster);
                started.add(cluster + " at " + clock.get() / SECOND);
            } catch (InterruptedException stopped) {
                started.add(cluster + " interrupted");
            }
        });
        await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    private void advance(int second, Thread released) throws InterruptedException {
        clock.set(second * SECOND);
        released.join();
    }

    @Test
    void clustersStartInTheOrderOfArrivalEvenIfNoTurnIsReleased() throws InterruptedException {
        turns.await("c1");
        Thread second = queue("c2");
        Thread third = queue("c3");

        advance(4, second);
        advance(8, third);

        assertThat(started).containsExactly("c2 at 4", "c3 at 8");
    }

    @Test
    void theNodesOfOneClusterShareItsTurn() throws InterruptedException {
        turns.await("c1");
        Thread firstNode = queue("c2");
        Thread other = queue("c3");
        Thread secondNode = queue("c2");

        turns.release("c1");
        firstNode.join();
        secondNode.join();
        advance(4, other);

        assertThat(started).containsExactly("c2 at 0", "c2 at 0", "c3 at 4");
    }

    @Test
    void aTimedStartNeverWaitsButHoldsOthersUpForALimitedTime() throws InterruptedException {
        turns.await("c1");
        Thread waiting = queue("c2");
        for (int second = 3; second < 15; second += 3) {
            synchronized (turns) {
                clock.set(second * SECOND);
                turns.take("c3");
            }
        }

        advance(15, waiting);

        assertThat(started).containsExactly("c2 at 15");
    }

    @Test
    void anInterruptedClusterLeavesTheQueue() throws InterruptedException {
        turns.await("c1");
        Thread interrupted = queue("c2");
        Thread next = queue("c3");

        interrupted.interrupt();
        interrupted.join();
        advance(4, next);

        assertThat(started).containsExactly("c2 interrupted", "c3 at 4");
    }
}
