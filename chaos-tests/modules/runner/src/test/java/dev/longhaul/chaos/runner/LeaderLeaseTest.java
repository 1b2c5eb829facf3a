package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.raft.Options;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.animation.FilmPages;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With hashicorp/raft's timers, a simulated leader steps down after half the minimum election timeout. */
class LeaderLeaseTest {
    private static final String SCENARIO = """
            world: three-az
            timeouts: %1$s
            election_timer: last-contact
            workload: {puts: 1, rate: 2}
            seed: 1
            length: 40s
            schedule:
              - {at: 5s, fault: cut_off, target: leader, for: %2$s}
              - {at: 15s, fault: cut_off, target: leader, for: %2$s}
              - {at: 25s, fault: cut_off, target: leader, for: %2$s}
              - {at: 35s, fault: cut_off, target: leader, for: %2$s}
            """;

    @TempDir
    private Path folder;

    private Run run(String timeouts, String partition) throws IOException {
        return LeaderPartitions.run(folder, SCENARIO.formatted(timeouts, partition), Map.of("cluster", "simulated"));
    }

    @Test
    void everyPartitionOf700MillisecondsCostsTheLeaderItsRole() throws IOException {
        Run run = run("1000-2000/100", "700ms");

        List<OptionalLong> stepDowns = LeaderPartitions.stepDowns(run);
        assertEquals(4, stepDowns.size());
        stepDowns.forEach(after -> assertEquals(450e6, after.orElseThrow(), 55e6));
        assertEquals(400_000_000, Analysis.of(run).cells().get(0).toleratedPause());
        assertTrue(FilmPages.page(run, run.trials().get(0).trial())
                .contains("has not heard from a quorum for 500 ms and steps down (leader lease)"));
    }

    /** The results module may not depend on the node, so it repeats the node's rule. The two must agree. */
    @ParameterizedTest
    @ValueSource(longs = {50, 200, 500})
    void theReportAssumesTheLeaseAndHeartbeatOfTheNode(long heartbeatMillis) {
        Timeouts setting = new Timeouts(1_000_000_000, 2_000_000_000, heartbeatMillis * 1_000_000);
        Options node = new Options(setting.min(), setting.max(), setting.heartbeat(), true, true, true, 1024, 1)
                .timedBy(ElectionTimer.LAST_CONTACT);
        long lease = node.electionTimer().quorumTimeout(node.electionTimeoutMin());

        assertEquals(lease, FollowerTimer.LAST_CONTACT.quorumTimeout(setting));
        assertEquals(lease - node.heartbeat(), FollowerTimer.LAST_CONTACT.toleratedPause(setting));
    }

    /** The default heartbeat interval is half the timeout, and so as long as the lease itself. */
    @Test
    void theLeaderSurvivesShortPartitionsEvenWithTheDefaultHeartbeat() throws IOException {
        assertEquals(Collections.nCopies(4, OptionalLong.empty()),
                LeaderPartitions.stepDowns(run("1000-2000", "250ms")));
    }
}
