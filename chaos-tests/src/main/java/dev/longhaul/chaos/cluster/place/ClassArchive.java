package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeRest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One class data archive for all nodes of a run (AppCDS, JEP 350): a node that is started and stopped for nothing else writes it, unless an
 * {@linkplain KeptArchive earlier run} did, and the others start in about half the time. Where that is not possible the nodes start without.
 *
 * @param command with the archive, or without
 * @param note what came of it, for the run's record
 */
record ClassArchive(NodeCommand command, String note) {
    private static final long WAIT_SECONDS = 20;

    static ClassArchive make(NodeCommand plain, Spawner spawner, NodeRest rest, Path folder) {
        if (!plain.classes().jars()) {
            return new ClassArchive(plain, "no class data archive (the node's classes are not in a jar)");
        }
        Path archive = folder.resolve("node.jsa");
        Optional<ClassArchive> kept = kept(plain, archive);
        return kept.isPresent() ? kept.get() : make(plain, spawner, rest, folder, archive);
    }

    private static Optional<ClassArchive> kept(NodeCommand plain, Path archive) {
        try {
            return KeptArchive.of(plain.classes()).copyTo(archive)
                    ? Optional.of(new ClassArchive(plain.with(archive),
                            "with a class data archive of " + Files.size(archive) / 1024 + " KiB from an earlier run"))
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static void keep(NodeCommand plain, Path archive) {
        try {
            KeptArchive.of(plain.classes()).keep(archive);
        } catch (IOException readOnlyOrFull) {
            // the next run makes its own
        }
    }

    private static ClassArchive make(NodeCommand plain, Spawner spawner, NodeRest rest, Path folder, Path archive) {
        Path output = folder.resolve("archive.log");
        int restPort = Ports.take();
        int peerPort = Ports.take();
        try {
            List<String> arguments = List.of("0", "--peers", "0=127.0.0.1:" + peerPort, "--listen",
                    "127.0.0.1:" + peerPort, "--rest", "127.0.0.1:" + restPort, "--fault-injection", "on", "--data-dir",
                    folder.resolve("archive-data").toString());
            Process process = spawner.start(plain.line(arguments, "-XX:ArchiveClassesAtExit=" + archive), Map.of(),
                    output);
            try {
                return await(plain, process, rest,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), restPort), archive);
            } finally {
                process.destroyForcibly();
            }
        } finally {
            Ports.release(restPort);
            Ports.release(peerPort);
        }
    }

    private static ClassArchive await(NodeCommand plain, Process process, NodeRest rest,
            InetSocketAddress address, Path archive) {
        long begun = System.nanoTime();
        try {
            while (rest.status(address, Duration.ofSeconds(1)).isEmpty()) {
                boolean late = System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
                if (late || process.waitFor(20, TimeUnit.MILLISECONDS)) {
                    return new ClassArchive(plain, "no class data archive (the node that should have created it did not"
                            + " respond)");
                }
            }
            process.destroy();
            if (!process.waitFor(WAIT_SECONDS, TimeUnit.SECONDS) || !Files.exists(archive)) {
                return new ClassArchive(plain, "no class data archive (this JVM did not write one)");
            }
            keep(plain, archive);
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            return new ClassArchive(plain.with(archive),
                    "with a class data archive of " + Files.size(archive) / 1024 + " KiB, created in " + millis
                            + " ms");
        } catch (IOException e) {
            return new ClassArchive(plain, "no class data archive (" + e.getMessage() + ")");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ClusterFailure("interrupted while creating the class data archive", interrupted);
        }
    }
}
