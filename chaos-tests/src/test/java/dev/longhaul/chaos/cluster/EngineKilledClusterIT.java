package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.longhaul.chaos.cluster.real.RealBackend;
import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.cluster.real.RealLinks;
import dev.longhaul.chaos.cluster.runtime.ClusterSpec;
import dev.longhaul.chaos.cluster.runtime.ContainerRuntime;
import dev.longhaul.chaos.cluster.runtime.ContainerSetup;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.cluster.runtime.NodeRuntimes;
import dev.longhaul.chaos.container.Images;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.links.embedded.Settings;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.RunEvent.Down;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.Timeouts;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.DockerClientFactory;

/** Containers whose processes only their engine sees, as on another kernel: it alone can kill, pause and start them. */
@Tag("acceptance")
class EngineKilledClusterIT extends ClusterContract {
    private static final long SECOND = 1_000_000_000;
    private static final long MILLI = 1_000_000;
    /** Less than any patience with a node that does not answer. */
    private static final long AT_ONCE = 2 * SECOND;

    @Override
    Backend backend() {
        ContainerSetup here = Containers.setup();
        // an image that is not known to have a shell leaves the pods without a helper
        Images plain = new Images(new Images.Image(here.images().node().name(), here.images().node().id(), List.of()),
                here.images().toxiproxy());
        return Containers.open(new ContainerSetup(here.engine().asIfElsewhere(), plain, here.productProxy(),
                here.builtInProxy(), false));
    }

    @AfterAll
    void closeBackend() {
        if (cluster() != null) {
            cluster().backend().close();
        }
    }

    private NodeProcess body(int node) {
        return ((RealCluster) cluster()).nodes().get(node).life().orElseThrow().body();
    }

    @Test
    void noNodeIsSignalledFromHere() {
        awaitLeader();
        for (int node = 0; node < 3; node++) {
            assertFalse(body(node).killsAtOnce());
        }
        assertEquals("by the container engine, because the node's processes run on another kernel",
                cluster().backend().facts().get("how_nodes_are_killed"));
    }

    @Test
    void aPausedNodeIsKilledAtOnceAndComesBack() throws Exception {
        int leader = awaitLeader();
        Effect paused = cluster().apply(new Fault.Pause(Target.node(leader)));
        assertTrue(paused.tookEffect(), paused::proof);
        Effect killed = cluster().apply(new Fault.Kill(Target.node(leader)));
        assertTrue(killed.tookEffect() && killed.proof().contains("status 137"), killed::proof);
        assertTrue(killed.firstCall() - killed.planned() < AT_ONCE, killed::toString);
        assertFalse(cluster().view().node(leader).up());
        assertTrue(cluster().heal(killed).healed() > 0, killed::toString);
        cluster().heal(paused);
        awaitLeader();
        assertTrue(cluster().view().allUp());
    }

    @Test
    void oneThatDoesNotAnswerYetDiesBetweenTwoWordsOfTheEngine() throws Exception {
        int leader = awaitLeader();
        Effect killed = cluster().apply(new Fault.Kill(Target.node(leader)));
        Launch launch = Lonely.launch(Containers.setup().images());
        NodeProcess starting = ((RealCluster) cluster()).runtime().start(leader, launch);
        long told = System.nanoTime();
        starting.kill();
        NodeProcess.Death death = starting.awaitDeath();
        assertTrue(death.lastAlive() >= told && death.dead() > death.lastAlive(), death::toString);
        assertEquals("status 137", starting.end());
        assertFalse(starting.alive());
        cluster().heal(killed);
        awaitLeader();
    }

    @Test
    void aNodeThatEndsByItselfIsSeenToEnd() {
        int leader = awaitLeader();
        Effect cut = cluster().apply(new Fault.PowerCut(Target.node(leader)));
        assertTrue(cut.tookEffect() && !cut.proof().contains("did not execute the power cut"), cut::proof);
        assertFalse(cluster().view().node(leader).up());
        assertTrue(cluster().heal(cut).healed() > 0);
        awaitLeader();
    }

    @Test
    void aGatewayThatRefusesFailsItsClusterAndASilentOneIsRemovedWithIt() {
        RealBackend backend = (RealBackend) cluster().backend();
        Layout layout = new Layout(World.load("single-zone"), backend.own());
        ContainerRuntime runtime = (ContainerRuntime) NodeRuntimes.create(backend.provider(),
                new ClusterSpec("silent", layout, backend.own(), Settings.defaults(), false));
        runtime.prepare();
        DockerClient client = DockerClientFactory.instance().client();
        String gateway = gateway(client, backend, runtime);
        try {
            Runnable close = RealLinks.open(backend, layout, runtime, "silent");
            ClusterFailure seen = assertThrows(ClusterFailure.class,
                    () -> RealLinks.open(backend, layout, runtime, "silent"));
            close.run();
            assertTrue(seen.getMessage().startsWith("cannot open the links of cluster silent: "), seen.getMessage());
        } finally {
            client.pauseContainerCmd(gateway).exec();
            runtime.close();
        }
        assertThrows(NotFoundException.class, () -> client.inspectContainerCmd(gateway).exec());
    }

    private static String gateway(DockerClient client, RealBackend backend, ContainerRuntime runtime) {
        return client.listContainersCmd().withLabelFilter(Map.of("dev.longhaul.run", backend.label())).exec().stream()
                .filter(container -> Arrays.stream(container.getPorts())
                        .anyMatch(port -> Objects.equals(port.getPublicPort(), runtime.pods().control().getPort())))
                .findFirst().orElseThrow().getId();
    }

    @Test
    void aClusterWithAPausedNodeIsClosedWithoutWaitingForIt() {
        List<RunLine> lines = new CopyOnWriteArrayList<>();
        Cluster other = Cluster.open(cluster().backend(), World.load("single-zone"),
                new NodeOptions(new Timeouts(150 * MILLI, 300 * MILLI, 75 * MILLI), "all"), new Streams(2),
                lines::add);
        try {
            assertTrue(other.apply(new Fault.Pause(Target.node(1))).tookEffect());
        } finally {
            other.close();
        }
        assertEquals(3, lines.stream().filter(Down.class::isInstance).count());
    }
}
