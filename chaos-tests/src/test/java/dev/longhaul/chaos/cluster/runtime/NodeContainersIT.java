package dev.longhaul.chaos.cluster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longhaul.chaos.cluster.Containers;
import dev.longhaul.chaos.cluster.runtime.NodeProcess.Death;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.NodeContainer;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.container.PodShape;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Containers as official images have them: without a shell, or with a user who is not root. */
@Tag("long")
@Timeout(120)
@Tag("parallel")
class NodeContainersIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static Images images;
    private static PodSet pods;

    @BeforeAll
    static void openPod() {
        ContainerSetup here = Containers.setup();
        images = here.images();
        pods = new PodSet(here.engine(), images, UUID.randomUUID().toString(), "helper",
                new PodShape(List.of(List.of(0)), 0, images.toxiproxy().name(), false));
        pods.open();
    }

    @AfterEach
    void removeNode() {
        assertThat(pods.removeNodes()).isTrue();
    }

    @AfterAll
    static void closePod() {
        if (pods != null) {
            pods.close();
        }
    }

    private static NodeProcess start(Launch launch) {
        NodeContainer container = pods.pod(0).start(launch);
        return ContainerProcess.viaHelper(container, pods.pod(0).helper().orElseThrow());
    }

    private static Launch shell(String script, String user, String... capabilities) {
        return new Launch(images.node().name(), List.of("/bin/sh", "-c"), List.of(script), Map.of(), Map.of(), user,
                List.of(capabilities));
    }

    private static boolean answers() {
        InetSocketAddress api = pods.reached(0, PodSet.port(0, 0));
        try {
            URLConnection request = URI.create("http://" + api.getHostString() + ":" + api.getPort() + "/version")
                    .toURL().openConnection();
            request.setReadTimeout(300);
            request.getInputStream().close();
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    @Test
    void anImageWithoutAShellIsPausedKilledAndRestarted() throws InterruptedException {
        Launch launch = new Launch(images.toxiproxy().name(), List.of(),
                List.of("-host=0.0.0.0", "-port=" + PodSet.port(0, 0)), Map.of(), Map.of());
        NodeProcess first = start(launch);
        await().atMost(PATIENCE).until(NodeContainersIT::answers);

        assertThat(first.pause()).isTrue();
        assertThat(answers()).isFalse();
        assertThat(first.alive()).isTrue();
        first.resume();
        await().atMost(PATIENCE).until(NodeContainersIT::answers);

        long requested = System.nanoTime();
        first.kill();
        Death death = first.awaitDeath();
        assertThat(List.of(requested - 1_000, death.lastAlive(), death.dead(), death.seen())).isSorted();
        assertThat(answers()).isFalse();
        assertThat(first.end()).isEqualTo("status 137");

        assertThat(start(launch).alive()).isTrue();
        assertThat(first.alive()).as("the earlier life").isFalse();
    }

    @Test
    void eachStartDeliversExactlyItsOwnLinesEvenIfItEndsAtOnce() throws InterruptedException {
        for (int start = 1; start <= 3; start++) {
            List<String> lines = new CopyOnWriteArrayList<>();

            pods.pod(0).start(shell("echo >>/data/starts; wc -l </data/starts", "")).lines(lines::add);

            assertThat(lines).containsExactly(Integer.toString(start));
        }
    }

    @Test
    void aNamedUserOwnsTheDataDirectoryAndAllItsProcessesAreKilled() throws InterruptedException {
        NodeProcess node = start(shell("(sleep 100 &); touch /data/x && stat -c 'owner %U' /data;"
                + " grep CapBnd /proc/self/status; sleep 100", "nobody", "IPC_LOCK"));
        String printed = await().atMost(PATIENCE).until(pods.pod(0).latest().orElseThrow()::printed,
                text -> text.contains("CapBnd"));

        assertThat(printed).contains("owner nobody");
        long capabilities = Long.parseLong(printed.replaceFirst("(?s).*CapBnd:\\s*", "").strip(), 16);
        assertThat(capabilities >> 14 & 1).as("CAP_IPC_LOCK").isOne();
        node.kill();
        node.awaitDeath();
        assertThat(pods.pod(0).helper().orElseThrow().nodeAlive()).as("the orphan, or its zombie").isFalse();
    }

    @Test
    void anUnknownUserIsNamedInTheError() {
        assertThatThrownBy(() -> pods.pod(0).start(shell("true", "stranger"))).hasMessageContaining("stranger");
    }
}
