package dev.longhaul.chaos.runner.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.ForeignContainers;
import dev.longhaul.chaos.container.RemoteEngine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;

@Tag("long")
class EngineLoadIT {
    /** A paused container stands for a VM that does not get to run. */
    @Test
    void aPausedTimerIsAnOverloadAndItsContainerIsRemoved() throws InterruptedException {
        ContainerSetup setup = Containers.setup();
        DockerClient client = DockerClientFactory.lazyClient();
        String run = UUID.randomUUID().toString();
        Supplier<List<String>> timers = () -> client.listContainersCmd().withShowAll(true)
                .withLabelFilter(Map.of(Engine.LABEL, run)).exec().stream().map(found -> found.getId()).toList();
        List<String> warnings = new CopyOnWriteArrayList<>();
        // Only lateness counts, because other tests may fill the CPUs.
        try (EngineLoad load = new EngineLoad(true)) {
            load.start(new RemoteEngine(setup.engine(), run, setup.images().node().name())::startTimer, warnings::add);
            String timer = timers.get().get(0);
            assertThat(new ForeignContainers(setup.engine(), run)).rejects(timer, "0".repeat(64));
            assertThat(new ForeignContainers(setup.engine(), "another")).accepts(timer);
            Thread.sleep(500);
            client.pauseContainerCmd(timer).exec();
            Thread.sleep(2000);
            client.unpauseContainerCmd(timer).exec();

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> load.totals(System.nanoTime()).overloaded() >= 2_000_000_000L);
        }

        assertThat(warnings).isEmpty();
        await().atMost(Duration.ofSeconds(30)).until(() -> timers.get().isEmpty());
    }
}
