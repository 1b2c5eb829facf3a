package dev.longhaul.chaos.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real processes over embedded links. */
class ProcessClusterIT extends ClusterContract {
    @Override
    Backend backend() {
        return SharedBackend.ofProcesses();
    }

    @Tag("long")
    @Test
    void aKilledNodeIsBackByAProcessThatHadStartedBefore() {
        RealCluster cluster = (RealCluster) cluster();
        cluster.backend().expectKills();
        Path folder = cluster.backend().folder().path();
        await().atMost(Duration.ofSeconds(60)).until(() -> anyWaits(folder));
        Set<Long> before = ProcessHandle.current().children().map(ProcessHandle::pid).collect(Collectors.toSet());
        int leader = awaitLeader();
        Effect killed = cluster.apply(new Fault.Kill(Target.node(leader)));
        assertTrue(cluster.heal(killed).healed() > 0);
        long next = cluster.nodes().get(leader).life().orElseThrow().body().pid();
        assertTrue(before.contains(next), "process " + next + " is none of " + before);
        awaitLeader();
    }

    /** A process that is a node now has left its folder behind, but not what it printed. */
    private static boolean anyWaits(Path folder) {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> path.getFileName().toString().startsWith("spare-"))
                    .anyMatch(
                            spare -> Files.exists(spare.resolve("waiting")) && Files.exists(spare.resolve("printed")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
