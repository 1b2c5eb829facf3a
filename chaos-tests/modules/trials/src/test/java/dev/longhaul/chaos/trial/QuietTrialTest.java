package dev.longhaul.chaos.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Quiet operation in virtual time, on a cluster that has just started. */
class QuietTrialTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final World WORLD = World.load("us-eu-ap");

    private final List<Long> elected = new ArrayList<>();
    private long begun;

    private TrialResult watch(long min) {
        Timeouts timeouts = new Timeouts(min, 2 * min, min / 2);
        try (Backend backend = BackendFactory.open("simulated", ImageNames.DEFAULTS);
                Cluster cluster = Cluster.open(backend, WORLD, new NodeOptions(timeouts, "none"), new Streams(1),
                        line -> {
                            if (line instanceof RunEvent.RoleChanged changed && changed.role() == Role.Leader) {
                                elected.add(line.t());
                            }
                        })) {
            begun = cluster.now();
            return QuietTrial.within(new Trials(timeouts, WORLD, true), Long.MAX_VALUE).run(cluster, new Streams(9));
        }
    }

    @Test
    void theFirstElectionIsNoQuietOperation() {
        TrialResult result = watch(800 * MILLI);
        assertEquals(1, elected.size());
        assertTrue(elected.get(0) > begun && elected.get(0) <= result.phases().from(), elected::toString);
        assertEquals(15 * SECOND, result.phases().to() - result.phases().from());
    }

    @Test
    void aSettingThatNeverElectsIsWatchedAllTheSame() {
        TrialResult result = watch(10 * MILLI);
        assertEquals(List.of(), elected);
        assertEquals(begun + 10 * 20 * MILLI, result.phases().from());
        assertTrue(result.valid(), result.reason());
    }
}
