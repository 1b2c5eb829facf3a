package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeRest;
import dev.longhaul.chaos.container.Launch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The class data archive (AppCDS, JEP 350) that about halves the start time of the built-in node. A throwaway node
 * writes the archive, unless an {@linkplain KeptArchive earlier run} left one. Nodes also start without an archive.
 *
 * @param launch starts a node, with the archive if there is one
 * @param note describes the outcome for the run's record
 */
record ClassArchive(Launch launch, String note) {
    private static final long WAIT_SECONDS = 20;

    static ClassArchive make(NodeCommand command, Spawner spawner, NodeRest rest) {
        if (!command.classes().jars()) {
            return without(command, "the node's classes are not in a jar");
        }
        Path archive = command.temporary().resolve("node.jsa");
        try {
            return restore(command, archive)
                    ? with(command, archive, " from an earlier run")
                    : create(command, spawner, rest, archive);
        } catch (IOException e) {
            return without(command, e.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while creating the class data archive", interrupted);
        }
    }

    private static ClassArchive with(NodeCommand command, Path archive, String origin) throws IOException {
        return new ClassArchive(command.launch("-XX:SharedArchiveFile=" + archive),
                "with a class data archive of " + Files.size(archive) / 1024 + " KiB" + origin);
    }

    private static ClassArchive without(NodeCommand command, String reason) {
        return new ClassArchive(command.launch(), "no class data archive (" + reason + ")");
    }

    private static boolean restore(NodeCommand command, Path archive) {
        try {
            return KeptArchive.of(command.classes()).copyTo(archive);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static void keep(NodeCommand command, Path archive) {
        try {
            KeptArchive.of(command.classes()).keep(archive);
        } catch (IOException readOnlyOrFull) {
            // The next run creates its own archive.
        }
    }

    private static ClassArchive create(NodeCommand command, Spawner spawner, NodeRest rest, Path archive)
            throws IOException, InterruptedException {
        int restPort = Ports.take();
        int peerPort = Ports.take();
        Launch launch = command.launch("-XX:ArchiveClassesAtExit=" + archive).with(List.of("0", "--peers",
                "0=127.0.0.1:" + peerPort, "--listen", "127.0.0.1:" + peerPort, "--rest", "127.0.0.1:" + restPort,
                "--fault-injection", "on", "--data-dir", archive.resolveSibling("archive-data").toString()));
        Process node = spawner.start(launch, archive.resolveSibling("archive.log"));
        long start = System.nanoTime();
        try {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), restPort);
            while (rest.status(address, Duration.ofSeconds(1)).isEmpty()) {
                boolean late = System.nanoTime() - start > TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
                if (late || node.waitFor(20, TimeUnit.MILLISECONDS)) {
                    return without(command, "the node that should have created it did not respond");
                }
            }
            node.destroy();
            if (!node.waitFor(WAIT_SECONDS, TimeUnit.SECONDS) || !Files.exists(archive)) {
                return without(command, "this JVM did not write one");
            }
            keep(command, archive);
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            return with(command, archive, ", created in " + millis + " ms");
        } finally {
            node.destroyForcibly();
            Ports.release(restPort);
            Ports.release(peerPort);
        }
    }
}
