package dev.longhaul.chaos.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.runner.Experiment.Finished;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sentinel replaces a failed primary, Jedis follows, and only that primary's writes are reported as lost. */
@Timeout(900)
class ValkeyAcceptance {
    @Test
    void failsOverAndLosesOnlyWritesOfTheFailedPrimary(@TempDir Path runs) throws IOException {
        Containers.system("valkey");
        RunProperties properties = new RunProperties(Map.of("systems", "valkey", "regions", "us-eu-ap", "suites",
                "TimeToLeader", "faults", "kill,cut-off,region", "trials", "1", "timeouts", "5000-5000", "budget",
                "10m", "client.rate", "10", "twin", "off"));

        Finished finished = new Experiment(properties.run(1), System.out).run(runs);

        Run run = finished.analysis().run();
        assertEquals(Set.of(TrialKind.KILL, TrialKind.CUT_OFF, TrialKind.REGION_LOSS),
                run.trials().stream().map(TrialRecord::kind).collect(Collectors.toSet()));
        assertTrue(run.trials().stream().anyMatch(trial -> trial.outcome() == TrialRecord.Outcome.OK));
        for (TrialRecord trial : run.trials()) {
            if (trial.outcome() == TrialRecord.Outcome.CENSORED && splitVote(finished.directory(), trial)) {
                continue;
            }
            assertEquals(TrialRecord.Outcome.OK, trial.outcome(), trial.reason());
            assertTrue(trial.recovery().orElseThrow().redundant() > 0, trial.reason());
            List<Violation> lost = finished.analysis().safety().violations().stream()
                    .filter(found -> found.kind() == Violation.Kind.LOST_WRITE && found.trial().equals(trial.trial()))
                    .toList();
            // If both primaries acknowledged one version, the evidence has both writes in either order.
            lost.forEach(found -> assertTrue(
                    found.evidence().stream().anyMatch(write -> write.writes() && write.node() == trial.leader()),
                    found::toString));
            if (trial.kind() == TrialKind.CUT_OFF) {
                assertFalse(lost.isEmpty(), "the partitioned primary keeps accepting its own region's writes");
            }
        }
    }

    /** Distant Sentinels often vote for themselves at once, and then wait six minutes before they try again. */
    private static boolean splitVote(Path run, TrialRecord trial) throws IOException {
        try (Stream<Path> logs = Files.list(run.resolve("logs").resolve(trial.cluster() + "-valkey"))) {
            for (Path log : logs.toList()) {
                if (Files.readString(log).contains("-failover-abort-not-elected")) {
                    return true;
                }
            }
        }
        return false;
    }
}
