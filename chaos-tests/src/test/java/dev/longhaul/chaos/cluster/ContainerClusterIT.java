package dev.longhaul.chaos.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import dev.longhaul.chaos.cluster.real.ClusterNode;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.cluster.runtime.ContainerProcess;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.Programs;
import dev.longhaul.chaos.container.Engine;
import dev.longhaul.chaos.container.ImageNames;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Images.Image;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.NodeContainer;
import dev.longhaul.chaos.container.PodSet;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Timeouts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;

/** Containers behind the real Toxiproxy. */
class ContainerClusterIT extends ClusterContract {
    private static final long SECOND = 1_000_000_000;
    private static final long MILLI = 1_000_000;

    @Override
    Backend backend() {
        return SharedBackend.ofContainers();
    }

    private PodSet pods() {
        return Containers.pods(cluster());
    }

    private NodeContainer container(int node) {
        return pods().pod(node).latest().orElseThrow();
    }

    @Test
    void theShutdownHookOfTestcontainersFindsNoContainerOfTheRun() {
        String run = ((RealBackend) cluster().backend()).label();
        var containers = DockerClientFactory.instance().client().listContainersCmd()
                .withLabelFilter(Map.of(Engine.LABEL, run)).exec();
        assertTrue(containers.size() > 3, containers::toString);
        containers.forEach(container -> assertFalse(
                container.getLabels().containsKey(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL),
                container::toString));
    }

    /** All pairs at once, for a dial that gets no answer takes two seconds. */
    @Test
    void fromInsideANodeItsPeersAreReachedThroughTheGatewayOrNotAtAll() {
        List<CompletableFuture<Void>> pairs = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            for (int step = 1; step < 3; step++) {
                int from = node;
                int to = (node + step) % 3;
                pairs.add(CompletableFuture.runAsync(() -> assertReachedThroughTheGatewayAlone(from, to),
                        dials -> new Thread(dials, "dials").start()));
            }
        }
        pairs.forEach(CompletableFuture::join);
    }

    private void assertReachedThroughTheGatewayAlone(int node, int peer) {
        int port = PodSet.port(0, peer);
        assertEquals(0, dial(node, PodSet.peerName(peer), port), node + " to " + peer + " by its name");
        assertNotEquals(0, dial(node, pods().nodeAddress(peer), port), node + " around the gateway");
        assertNotEquals(0, dial(node, pods().nodeAddress(peer), PodSet.port(1, peer)), node + " to REST");
        assertNotEquals(0, dial(node, PodSet.realName(peer), port), node + " by the gateway's own name");
    }

    /** Exit status of a shell in a node's container that dials. */
    private long dial(int node, String host, int port) {
        var client = DockerClientFactory.instance().client();
        String exec = client.execCreateCmd(container(node).id())
                .withAttachStderr(true).withCmd("timeout", "2", "bash", "-c", "</dev/tcp/" + host + "/" + port).exec()
                .getId();
        try {
            client.execStartCmd(exec).exec(new com.github.dockerjava.api.async.ResultCallback.Adapter<>())
                    .awaitCompletion();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
        return client.inspectExecCmd(exec).exec().getExitCodeLong();
    }

    @Test
    void aNameLeadsToTheGatewayInTheNodesOwnNetwork() throws Exception {
        var client = DockerClientFactory.instance().client();
        String exec = client.execCreateCmd(container(0).id()).withAttachStdout(true)
                .withCmd("getent", "hosts", PodSet.peerName(1)).exec().getId();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        client.execStartCmd(exec).exec(
                new com.github.dockerjava.api.async.ResultCallback.Adapter<com.github.dockerjava.api.model.Frame>() {
                    @Override
                    public void onNext(com.github.dockerjava.api.model.Frame frame) {
                        out.writeBytes(frame.getPayload());
                    }
                }).awaitCompletion();
        assertTrue(out.toString(StandardCharsets.US_ASCII).startsWith(pods().gatewayAddress(0) + " "), out::toString);
    }

    @Tag("long")
    @Test
    void aDeathByTheEngineIsBoundedByEvidenceOnBothSides() throws Exception {
        try (PodSet other = lonely("evidence")) {
            assumeTrue(other.processesSeen(), "the supervisor needs an engine on this kernel");
            NodeContainer seen = other.pod(0).start(launch());
            awaitAnswer(other);
            NodeProcess exact = ContainerProcess.viaHost(seen);
            NodeProcess blind = ContainerProcess.viaEngine(NodeContainer.elsewhere(seen.client(), seen.id()),
                    Optional.of(Lonely.rest(other)));
            assertFalse(blind.killsAtOnce());
            blind.kill();
            long alive = 0;
            while (exact.alive()) {
                alive = System.nanoTime();
            }
            NodeProcess.Death death = blind.awaitDeath();
            assertTrue(death.lastAlive() <= alive, death + " though it lived at " + alive);
            assertTrue(death.lastAlive() < death.dead() && death.dead() - death.lastAlive() < 10 * SECOND,
                    death::toString);
            assertEquals("status 137", blind.end());
            assertFalse(blind.alive());
        }
    }

    @Test
    void aKilledNodeLeavesItsContainerWhichNeedsNoEngineToStartItAgain() {
        assumeTrue(pods().processesSeen(), "the supervisor needs an engine on this kernel");
        int leader = awaitLeader();
        NodeContainer before = container(leader);
        ContainerState started = state(before.id());
        Effect effect = cluster().apply(new Fault.Kill(Target.LEADER));
        assertTrue(effect.proof().contains("(process " + before.hostPid().getAsLong() + ") exited with status 137"),
                effect::proof);
        assertEquals(0, Programs.state(before.hostPid().getAsLong()), "reaped");
        assertTrue(before.running());
        cluster().heal(effect);
        NodeContainer after = container(leader);
        assertEquals(before.id(), after.id());
        assertNotEquals(before.hostPid(), after.hostPid());
        assertEquals(started.getPidLong(), state(after.id()).getPidLong());
        assertEquals(started.getStartedAt(), state(after.id()).getStartedAt());
        awaitLeader();
    }

    private static ContainerState state(String container) {
        return DockerClientFactory.instance().client().inspectContainerCmd(container).exec().getState();
    }

    @Tag("long")
    @Test
    void aContainerThatIsToldToStopEndsWithItsNodeByTheNodesOwnStatus() throws Exception {
        try (PodSet other = lonely("stopped")) {
            NodeContainer node = other.pod(0).start(launch());
            awaitAnswer(other);
            node.client().stopContainerCmd(node.id()).withTimeout(100).exec();
            assertEquals(143, node.exitCode(), "SIGTERM to the JVM; a kill would be 137");
            assertFalse(node.running());
            NodeContainer again = other.pod(0).start(launch());
            awaitAnswer(other);
            assertEquals(node.id(), again.id());
        }
    }

    @Tag("long")
    @Test
    void aContainerWithoutASupervisorEndsWithItsNodeAndStartsAgain() throws Exception {
        Images ours = Images.of(Engine.find(), ImageNames.DEFAULTS);
        Image plain = new Image(ours.node().name(), ours.node().id(), List.of());
        try (PodSet other = lonely("plain", new Images(plain, ours.toxiproxy()))) {
            NodeContainer node = other.pod(0).start(launch());
            awaitAnswer(other);
            NodeProcess body = node.hostPid().isPresent()
                    ? ContainerProcess.viaHost(node)
                    : ContainerProcess.viaEngine(node, Optional.of(Lonely.rest(other)));
            body.kill();
            body.awaitDeath();
            assertEquals("status 137", body.end());
            assertFalse(node.running());
            other.pod(0).start(launch());
            awaitAnswer(other);
        }
    }

    private static Launch launch() {
        return Lonely.launch(Images.of(Engine.find(), ImageNames.DEFAULTS));
    }

    /** A node alone. */
    private static PodSet lonely(String name) {
        return lonely(name, Images.of(Engine.find(), ImageNames.DEFAULTS));
    }

    private static PodSet lonely(String name, Images images) {
        PodSet pods = new PodSet(Engine.find(), images, UUID.randomUUID().toString(), name,
                Lonely.shape(images));
        pods.open();
        return pods;
    }

    private static void awaitAnswer(PodSet lonely) {
        NodeRest rest = new NodeRest();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> rest.status(Lonely.rest(lonely), Duration.ofSeconds(1)).isPresent());
    }

    @Tag("long")
    @Test
    void pausedByTheEngineItIsSilentUntilItIsContinued() {
        ClusterNode node = ((RealCluster) cluster()).nodes().get(2);
        NodeContainer seen = container(2);
        NodeProcess blind = ContainerProcess.viaEngine(NodeContainer.elsewhere(seen.client(), seen.id()),
                Optional.of(node.rest()));
        assertTrue(blind.pause());
        assertTrue(new NodeRest().status(node.rest(), Duration.ofMillis(500)).isEmpty());
        blind.resume();
        assertTrue(new NodeRest().status(node.rest(), Duration.ofSeconds(10)).isPresent());
        awaitLeader();
    }

    @Tag("extended")
    @Test
    void theNextClusterFindsPodsAndNothingOfTheOneBefore() {
        NodeOptions options = new NodeOptions(new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI), "all");
        try (Backend backend = Containers.open()) {
            String gateway;
            try (Cluster first = Cluster.open(backend, World.load("single-zone"), options, new Streams(1),
                    line -> {})) {
                first.await(first.now() + 30 * SECOND, view -> view.recognisedTerm() > 0);
                first.apply(new Fault.CutOff(Target.LEADER));
                gateway = Containers.pods(first).gatewayAddress(0);
            }
            try (Cluster second = Cluster.open(backend, World.load("single-zone"), options, new Streams(2),
                    line -> {})) {
                assertEquals(gateway, Containers.pods(second).gatewayAddress(0));
                assertTrue(second.await(second.now() + 30 * SECOND, view -> view.recognisedTerm() > 0));
                assertTrue(second.view().recognisedTerm() < 4, "terms begin anew: " + second.view());
                assertTrue(second.calibrate().pairs().stream().allMatch(pair -> pair.measured() > 0));
            }
        }
    }

    @Tag("long")
    @Test
    void anotherRunOnTheSameEngineComesAndGoesUndisturbed() {
        String label;
        assertTrue(cluster().await(cluster().now() + 30 * SECOND, view -> view.recognisedLeader().isPresent()));
        try (Backend other = Containers.open();
                Cluster second = Cluster.open(other, World.load("single-zone"),
                        new NodeOptions(new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI), "all"), new Streams(9),
                        line -> {})) {
            assertTrue(second.await(second.now() + 30 * SECOND, view -> view.recognisedLeader().isPresent()));
            assertTrue(cluster().view().allUp());
            label = ((RealBackend) other).label();
        }
        assertEquals(List.of(), Remains.inEngine(label));
        assertTrue(cluster().view().allUp()
                && cluster().calibrate().pairs().stream().allMatch(pair -> pair.measured() > 0));
    }

    @Test
    void whatItRunsOnIsRecorded() {
        assertTrue(cluster().backend().facts().keySet()
                .containsAll(List.of("engine", "node_image", "toxiproxy_image")),
                cluster().backend().facts()::toString);
    }
}
