package dev.longhaul.chaos.cluster.place;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.NeedsLinux;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.cluster.own.NodeClocks;
import dev.longhaul.chaos.cluster.own.OwnSystem;
import dev.longhaul.chaos.engine.ImageNames;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.regions.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The released types still run a process. */
@NeedsLinux
@SuppressWarnings("deprecation")
class DeprecatedPlacesTest {
    @Test
    void aPlaceStartsAProcessAndRunsACommand() throws Exception {
        RunFolder folder = RunFolder.create();
        String label = UUID.randomUUID().toString();
        NodeRest rest = new NodeRest();
        try (Janitor janitor = Janitor.start(label, folder.path(),
                BackendChoice.of("processes", ImageNames.DEFAULTS).sweep(label));
                RunPlace run = new ProcessRunPlace(folder, new Spawner(label, janitor), rest, NodeClasses.ofHarness(),
                        false);
                ClusterPlace place = run.clusterPlace(World.load("single-zone"),
                        new OwnSystem(run.ownNode(), rest, new NodeClocks("", rest)), "c1",
                        new RunPlace.LinkSettings(1, 1_000_000_000, (start, length) -> {}))) {
            place.prepare();
            Launch launch = new Launch("", List.of("sh", "-c"), List.of("echo up; exec sleep 100"), Map.of(), Map.of());

            assertThat(place.takeOver(0, launch)).isEmpty();
            NodeProcess node = place.start(0, launch);

            await().until(() -> place.printed(0).equals("up"));
            assertThat(node.alive()).isTrue();
            assertThat(place.run(0, List.of("echo", "hello"), Duration.ofSeconds(10)).printed()).isEqualTo("hello\n");
            assertThat(((ProcessClusterPlace) place).peerPorts()).hasSize(3)
                    .contains(place.reached(0, "peer").getPort());
            assertThat(run.name()).isEqualTo("processes");
        }
    }
}
