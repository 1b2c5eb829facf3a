package dev.longhaul.node;

import dev.longhaul.raft.ServerId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** A directory that belongs to one node, and, while this is open, to one process. */
final class DataDirectory implements AutoCloseable {
    private static final String OWNER = "node";

    private final Path path;
    private final FileChannel lockFile;
    private final Disk disk;

    private DataDirectory(Path path, FileChannel lockFile, Disk disk) {
        this.path = path;
        this.lockFile = lockFile;
        this.disk = disk;
    }

    /**
     * @throws BadConfig when another process or another node has it, or it cannot be made
     * @throws CannotStart when the name of its owner cannot be read
     */
    static DataDirectory open(Path path, ServerId id, Disk disk) {
        FileChannel lockFile;
        try {
            make(path, disk);
            lockFile = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new BadConfig("--data-dir " + path + ": cannot create or write to"
                    + " this directory (" + e.getClass().getSimpleName()
                    + "). Choose a directory that this user can write to.");
        }
        try {
            lock(lockFile, path);
            DataDirectory directory = new DataDirectory(path, lockFile, disk);
            directory.claim(id);
            return directory;
        } catch (IOException e) {
            closeQuietly(lockFile);
            throw new CannotStart(CannotStart.STORAGE, "--data-dir " + path + ": " + e);
        } catch (RuntimeException e) {
            closeQuietly(lockFile);
            throw e;
        }
    }

    /** Makes a directory, and those above it that are missing; their names are durable on return. */
    static void make(Path path, Disk disk) throws IOException {
        Path above = path.toAbsolutePath().getParent();
        if (above != null && !Files.isDirectory(path)) {
            make(above, disk);
            Files.createDirectories(path);
            syncEntries(above, disk);
        }
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException ignored) {
            // the first error is the one to report
        }
    }

    private static void lock(FileChannel lockFile, Path path) throws IOException {
        FileLock lock;
        try {
            lock = lockFile.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            throw new BadConfig(
                    "--data-dir " + path + ": the directory is locked by another process. Stop that process, or"
                            + " choose another"
                            + " directory.");
        }
    }

    private void claim(ServerId id) throws IOException {
        Path owner = path.resolve(OWNER);
        if (!Files.exists(owner)) {
            replace(owner, ByteBuffer.wrap((id + "\n").getBytes(StandardCharsets.UTF_8)));
            return;
        }
        String text = Files.readString(owner, StandardCharsets.ISO_8859_1);
        if (!text.matches("[0-9]{1,9}\n")) {
            throw new CannotStart(CannotStart.STORAGE, owner + " at byte 0: the file is corrupt. It must"
                    + " contain the ID of the node that owns this"
                    + " directory.");
        }
        if (!text.strip().equals(id.toString())) {
            throw new BadConfig("--data-dir " + path + ": the directory belongs to node " + text.strip()
                    + ", but this is node " + id + ". Give each node its own directory, such as the default"
                    + " longhaul-data/node-" + id + ".");
        }
    }

    Path path() {
        return path;
    }

    /** Writes a file so that after a crash either its old or its new content is there, whole. */
    void replace(Path file, ByteBuffer content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel channel = FileChannel.open(next, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            disk.write(channel, content, 0);
            disk.force(channel, true);
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncEntries();
    }

    /** Makes renames, creations and deletions in this directory durable. */
    void syncEntries() throws IOException {
        syncEntries(path, disk);
    }

    private static void syncEntries(Path directory, Disk disk) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            disk.force(channel, true);
        }
    }

    /** By which all files of this directory are to be written. */
    Disk disk() {
        return disk;
    }

    @Override
    public void close() throws IOException {
        lockFile.close();
    }
}
