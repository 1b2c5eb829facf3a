package dev.longhaul.chaos.cluster.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.LateLinks;
import dev.longhaul.regions.DelaySchedule;
import dev.longhaul.regions.Overhead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A world that cannot be had over links that add more than a millisecond. */
class LinkStartTest {
    private static final long MILLI = 1_000_000;
    private static final Overhead LATE = new Overhead(2 * MILLI, 2 * MILLI);
    private static final Overhead GOOD = new Overhead(MILLI / 2, MILLI / 2);

    private final List<Long> pauses = new ArrayList<>();
    /** What measuring finds each time; null: it fails. */
    private final List<Overhead> looks = new ArrayList<>();
    private int lateTicks = 3;
    private final LinkStart start = new LinkStart(listener -> {
        for (int i = 0; i < lateTicks; i++) {
            listener.late(i, 10 * MILLI);
        }
        return () -> {};
    });

    private Overhead measure() {
        Overhead found = looks.remove(0);
        if (found == null) {
            throw new ClusterFailure("node 1 did not answer within 30 s");
        }
        return found;
    }

    private Overhead begin(Optional<Overhead> known) {
        return start.begin(known, this::measure, added -> {
            if (added.bare() > MILLI) {
                throw new LateLinks("world near cannot be had here");
            }
        }, pauses::add);
    }

    @Test
    void oneNoisyLookIsFollowedByAnother() {
        looks.addAll(List.of(LATE, GOOD));

        assertEquals(GOOD, begin(Optional.empty()));
        assertEquals(1, pauses.size());
    }

    @Test
    void whatAnEarlierClusterMeasuredInNoiseIsMeasuredAnew() {
        looks.add(GOOD);

        assertEquals(GOOD, begin(Optional.of(LATE)));
    }

    @Test
    void aMachineThatStaysBusyIsToldAsThat() {
        looks.addAll(List.of(LATE, LATE, LATE, LATE));

        String message = assertThrows(ClusterFailure.class, () -> begin(Optional.empty())).getMessage();

        assertTrue(message.startsWith("the host is too busy to emulate link latency: world near"), message);
        assertTrue(pauses.get(0) < pauses.get(2), pauses::toString);
    }

    @Test
    void whatCannotBeMeasuredOnALateMachineIsLeftOutThenAndLater() {
        lateTicks = 500;
        looks.addAll(Arrays.asList(GOOD, null, GOOD));

        assertEquals(GOOD, begin(Optional.empty()), "it may go well all the same");
        assertEquals(DelaySchedule.DEFAULT_OVERHEAD, begin(Optional.empty()));
        assertEquals(DelaySchedule.DEFAULT_OVERHEAD, begin(Optional.empty()));
        assertEquals(List.of(GOOD), looks, "a third look would only take time");
        assertEquals(List.of(), pauses);
    }

    @Test
    void whatFailsOnAPunctualMachineIsAFailure() {
        looks.add(null);

        assertThrows(ClusterFailure.class, () -> begin(Optional.empty()));
        assertEquals(List.of(), pauses);
    }
}
