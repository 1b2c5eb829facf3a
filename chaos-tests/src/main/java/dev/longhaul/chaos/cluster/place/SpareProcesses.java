package dev.longhaul.chaos.cluster.place;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.engine.SpareStart;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Child processes that rehearse and then wait to become nodes: any node of any cluster of the run, for they are told which. */
final class SpareProcesses implements AutoCloseable {
    /** So many that a cluster of the usual size can open with them. */
    private static final int MOST = 3;
    /** With two that measure links before. */
    private static final int AT_FIRST = 2 + MOST;
    private static final long LOOK = 4_000_000;
    private static final long READY_WITHIN = 30_000_000_000L;

    private final Launch own;
    private final Spawner spawner;
    private final RunFolder run;
    private final Deque<Spare> spares = new ArrayDeque<>();
    /** It may still be told to stand still, and must not be a node by then. */
    private Optional<Spare> watched = Optional.empty();
    private int made;
    private boolean closed;

    /** @param own how a node is started, but for its arguments */
    SpareProcesses(Launch own, Spawner spawner, RunFolder run) {
        this.own = own;
        this.spawner = spawner;
        this.run = run;
    }

    /** Makes the first ones, and waits for them: no cluster is there yet that they could disturb. */
    void begin() {
        for (int i = 0; i < AT_FIRST; i++) {
            make();
        }
        awaitStarted();
    }

    /** One of them. */
    record Spare(Process process, Path folder) {
        boolean isReady() {
            return Files.exists(folder.resolve("waiting"));
        }

        Path output() {
            return folder.resolve("printed");
        }

        /** Has it be the node with these arguments, and what it prints stand behind what is in a file, under that name. */
        Process become(List<String> arguments, Path printed) {
            try (OutputStream told = process.getOutputStream()) {
                if (Files.exists(printed)) {
                    Files.write(output(), Files.readAllBytes(printed), StandardOpenOption.APPEND);
                }
                Files.move(output(), printed, StandardCopyOption.REPLACE_EXISTING);
                told.write((String.join("\n", arguments) + "\n\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException gone) {
                throw new ClusterFailure("cannot start a node in the pre-started process " + process.pid() + ": "
                        + gone.getMessage(),
                        gone);
            }
            return process;
        }
    }

    private synchronized Optional<Spare> make() {
        if (closed) {
            return Optional.empty();
        }
        Path folder = run.folder("spare-" + ++made);
        List<String> line = new ArrayList<>(own.program());
        line.addAll(List.of("--spare", folder.toString()));
        Spare spare = new Spare(spawner.start(line, own.environment(), folder.resolve("printed"),
                ProcessBuilder.Redirect.PIPE), folder);
        spares.add(spare);
        return Optional.of(spare);
    }

    /** One that waits; empty if there is none, or if something else than a node as usual is wanted. */
    synchronized Optional<Spare> take(Launch launch) {
        spares.removeIf(spare -> !spare.process().isAlive());
        Optional<Spare> ready = spares.stream().filter(this::isFree).findFirst()
                .filter(spare -> launch.with(List.of()).equals(own));
        ready.ifPresent(spares::remove);
        return ready;
    }

    /** The same, when all that have begun to start are done: they would disturb whatever it is wanted for. */
    Optional<Spare> await(Launch launch) {
        awaitStarted();
        return take(launch);
    }

    private void awaitStarted() {
        long begun = System.nanoTime();
        while (isAnyStarting() && System.nanoTime() - begun < READY_WITHIN && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(LOOK);
        }
    }

    private synchronized boolean isAnyStarting() {
        return spares.stream().anyMatch(spare -> spare.process().isAlive() && !isFree(spare));
    }

    /** Makes one more if there are not enough; returns when it waits, or has ended. */
    void prepare(SpareStart start) throws InterruptedException {
        Optional<Spare> next = watch();
        try {
            while (next.isPresent() && next.get().process().isAlive() && !next.get().isReady()) {
                start.goesOn(next.get().process().pid());
            }
        } finally {
            release();
        }
    }

    private synchronized Optional<Spare> watch() {
        watched = spares.size() >= MOST ? Optional.empty() : make();
        return watched;
    }

    private synchronized void release() {
        watched = Optional.empty();
    }

    private boolean isFree(Spare spare) {
        return spare.isReady() && !watched.equals(Optional.of(spare));
    }

    @Override
    public synchronized void close() {
        closed = true;
        spares.forEach(spare -> spare.process().destroyForcibly());
        spares.forEach(spare -> spare.process().onExit().join());
    }
}
