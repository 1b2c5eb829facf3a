package dev.longhaul.results.record.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Says that a run directory is still being written: a lock of the kernel on a file in it, which ends with its process,
 * however that ends, and which processes of other users and in containers meet, too. The file is gone after a run that
 * ended by itself.
 */
public final class RunLock implements AutoCloseable {
    public static final String FILE = "run.lock";
    /** Files locked by this process. To open and close one again would end its lock, as POSIX has it. */
    private static final Set<Object> OURS = ConcurrentHashMap.newKeySet();

    private final FileChannel channel;
    private final Optional<Object> key;

    private RunLock(FileChannel channel, Optional<Object> key) {
        this.channel = channel;
        this.key = key;
    }

    /** Locks a directory that nobody else knows yet. It may be renamed. */
    public static RunLock take(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        Optional<Object> key = key(file);
        key.ifPresent(OURS::add);
        try {
            channel.tryLock();
        } catch (IOException noLocks) {
            // a file system without them has none for others either, who then leave the directory alone
            return new RunLock(channel, key);
        }
        return new RunLock(channel, key);
    }

    /** Whether somebody writes to the run; also where that cannot be told. */
    public static boolean isHeld(Path directory) {
        Path file = directory.resolve(FILE);
        if (Files.notExists(file)) {
            return false;
        }
        try {
            if (key(file).filter(OURS::contains).isPresent()) {
                return true;
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                    FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
                return free == null;
            }
        } catch (NoSuchFileException ended) {
            return false;
        } catch (OverlappingFileLockException | IOException unknown) {
            return true;
        }
    }

    private static Optional<Object> key(Path file) throws IOException {
        return Optional.ofNullable(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
    }

    /** @param directory where the locked one is by now */
    public void release(Path directory) throws IOException {
        try {
            Files.deleteIfExists(directory.resolve(FILE));
        } finally {
            close();
        }
    }

    /** Leaves the file. */
    @Override
    public void close() throws IOException {
        channel.close();
        key.ifPresent(OURS::remove);
    }
}
