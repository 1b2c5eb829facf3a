package dev.longhaul.chaos.tool.spark;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/** The duties of the JVM that a {@link ShardTask} starts. It needs none of Spark's classes. */
public final class ShardProcess {
    /** The system property that names the task's private directory. */
    static final String ROOT = "longhaul.task";
    /** Its subdirectory for inputs, which may hold secrets. A shard that is stopped leaves its results instead. */
    static final String INPUTS = "in";
    static final String WAITING = "Waiting for another shard on this container engine.";
    private static final int TERMINATED = 143;
    /** Stays open until the process ends, which releases the lock. */
    private static FileChannel engineLock;

    private ShardProcess() {
    }

    /** If a task started this JVM, ties its life to the executor's, and waits until the engine has no other shard. */
    public static void join() throws IOException {
        if (System.getProperty(ROOT) == null) {
            return;
        }
        Thread watcher = new Thread(ShardProcess::exitWithExecutor, "longhaul-executor");
        watcher.setDaemon(true);
        watcher.start();
        String name = "longhaul-engine-%x.lock"
                .formatted(Objects.hash(System.getProperty("user.name"), System.getenv("DOCKER_HOST")));
        engineLock = FileChannel.open(Path.of(System.getProperty("java.io.tmpdir"), name), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        if (engineLock.tryLock() == null) {
            System.out.println(WAITING);
            engineLock.lock();
        }
    }

    /** Standard input ends however the executor dies. The shutdown hooks then remove the containers. */
    private static void exitWithExecutor() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
            PackedFile.tree(Path.of(System.getProperty(ROOT), INPUTS)).stream().filter(Files::isRegularFile)
                    .forEach(file -> file.toFile().deleteOnExit());
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        } finally {
            System.exit(TERMINATED);
        }
    }
}
