package dev.longhaul.chaos.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.builtin.EventFeedClient;
import dev.longhaul.chaos.cluster.builtin.FeedLine;
import dev.longhaul.chaos.cluster.real.RealCluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent.ClockOffset;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.RunLine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whether figures of described systems can be believed: Longhaul's own node, of which its event feed tells the truth, is described by its log alone,
 * and each leadership has to be found at the moment that the feed has, within the error that is stated.
 */
@Tag("extended")
@Timeout(240)
class StrangerIT {
    private static final long SECOND = 1_000_000_000;
    private static final long BETWEEN_LIVES = 1_000_000;

    @TempDir
    private Path folder;
    private final List<RunLine> lines = new CopyOnWriteArrayList<>();
    /** By term: when its leader says that it became one, {@link System#nanoTime()}. */
    private final Map<Long, Long> truth = new ConcurrentHashMap<>();

    private DescribedSystem stranger() throws IOException {
        String image = Containers.setup().images().node().name();
        String text = Files.readString(Path.of("src", "test", "resources", "systems", "longhaul-stranger.yaml"));
        Path file = folder.resolve("stranger.yaml");
        Files.writeString(file, text.replace("[IMAGE]", "[\"" + image + "\"]"));
        return Containers.system(file.toString());
    }

    /** Reads the event feed of a node through all its lives. */
    private Thread listen(InetSocketAddress node) {
        Thread reader = new Thread(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                try (EventFeedClient feed = EventFeedClient.open(node, 0)) {
                    FeedLine.parse(feed.next());
                    while (true) {
                        FeedLine line = FeedLine.parse(feed.next());
                        line.event().map(event -> event.line(line.at(), "", "", 0)).ifPresent(event -> {
                            if (event instanceof RoleChanged change && change.role() == Role.Leader) {
                                truth.put(change.term(), change.t());
                            }
                        });
                    }
                } catch (IOException | ClusterFailure silent) {
                    LockSupport.parkNanos(BETWEEN_LIVES);
                }
            }
        }, "truth");
        reader.setDaemon(true);
        reader.start();
        return reader;
    }

    /** Until another leads, and has said so in its event feed, which ends with it. */
    private void await(Cluster cluster, int before) {
        assertTrue(cluster.await(cluster.now() + 30 * SECOND, view -> view.recognisedLeader().isPresent()
                && view.recognisedLeader().getAsInt() != before), () -> "nobody else leads: " + cluster.view());
        Awaitility.await().atMost(Duration.ofSeconds(10))
                .until(() -> truth.containsKey(cluster.view().recognisedTerm()));
    }

    @Test
    void eachLeadershipIsFoundInTheLogAtTheMomentThatTheEventFeedHas() throws Exception {
        DescribedSystem stranger = stranger();
        long origin;
        List<Thread> listeners = List.of();
        try (Backend backend = Containers.open();
                RealCluster cluster = (RealCluster) backend.cluster(World.load("three-az"), stranger,
                        new NodeOptions(stranger.usual().orElseThrow(), "all"), new Streams(3), lines::add)) {
            origin = cluster.backend().origin();
            listeners = cluster.nodes().stream().map(node -> listen(node.rest())).toList();
            await(cluster, -1);
            for (int round = 0; round < 2; round++) {
                for (Fault fault : List.of(new Fault.Kill(Target.LEADER), new Fault.CutOff(Target.LEADER))) {
                    int leader = cluster.view().recognisedLeader().orElseThrow();
                    Effect effect = cluster.apply(fault);
                    assertTrue(effect.tookEffect(), effect::toString);
                    await(cluster, leader);
                    assertTrue(cluster.heal(effect).healed() > 0, effect::toString);
                    await(cluster, -1);
                }
            }
            cluster.calibrate();
            Thread.sleep(500);
        } finally {
            listeners.forEach(Thread::interrupt);
        }
        assertFound(origin);
    }

    private void assertFound(long origin) {
        long error = lines.stream().filter(ClockOffset.class::isInstance)
                .mapToLong(line -> ((ClockOffset) line).error()).max().orElseThrow();
        Map<Long, Long> found = new TreeMap<>();
        lines.stream().filter(RoleChanged.class::isInstance).map(RoleChanged.class::cast)
                .filter(change -> change.role() == Role.Leader)
                .forEach(change -> found.put(change.term(), change.t() + origin));
        assertTrue(found.size() >= 5, found::toString);
        assertEquals(new TreeMap<>(truth).keySet(), found.keySet());
        truth.forEach((term, at) -> assertTrue(Math.abs(found.get(term) - at) <= error,
                () -> "term " + term + " is " + (found.get(term) - at) + " ns off, and the stated error is " + error));
        assertTrue(error < 1_000_000, () -> "an error of " + error + " ns states nothing");
    }
}
