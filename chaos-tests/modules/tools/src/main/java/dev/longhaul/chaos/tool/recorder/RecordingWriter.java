package dev.longhaul.chaos.tool.recorder;

import dev.longhaul.regions.RecordingFile;
import dev.longhaul.text.BadFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/** Appends to a recording, which it locks against other recorders. */
final class RecordingWriter implements Closeable {
    private final Path path;
    private final FileChannel file;
    private final long limit;
    private final Object identity;
    private long size;
    private long latest;
    private boolean full;

    /** Creates the file, or resumes it after its last complete line. */
    RecordingWriter(Path path, String site, long limit) throws IOException {
        this.path = path;
        this.limit = limit;
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new BadFile(path + ": not a regular file. Give --out the path of a file.");
        }
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            identity = identity();
            resume(site);
        } catch (IOException | RuntimeException failed) {
            file.close();
            throw failed;
        }
    }

    private void resume(String site) throws IOException {
        if (!lock()) {
            throw new BadFile(path + ": another recorder is writing this file. Stop it, or use another --out.");
        }
        RecordingFile found = RecordingFile.read(path.toString(), Channels.newInputStream(file),
                line -> latest = Math.max(latest, line.end()));
        if (!found.site().isEmpty() && !found.site().equals(site)) {
            throw new BadFile(path + ": this is a recording of site " + found.site() + ". Use --site " + found.site()
                    + ", or another --out.");
        }
        size = found.intact();
        file.truncate(size).position(size);
        if (size == 0) {
            append(RecordingFile.header(site) + "\n");
        }
    }

    private Object identity() throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /** Writes to a deleted file succeed, and are lost when it is closed. */
    private void requireSameFile() throws IOException {
        if (!Files.exists(path) || !Objects.equals(identity, identity())) {
            throw new BadFile(path + ": the file was deleted or moved during the recording. Start the recorder again.");
        }
    }

    private boolean lock() throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    /** The end of the latest line that the file had when it was opened; 0 if it had none. */
    long latest() {
        return latest;
    }

    /** Whether the limit has been reached. Nothing is written after that, so no observed period lacks its events. */
    boolean isFull() {
        return full;
    }

    void append(String lines) throws IOException {
        requireSameFile();
        full |= size + lines.length() > limit;
        if (full) {
            return;
        }
        try {
            ByteBuffer bytes = ByteBuffer.wrap(lines.getBytes(StandardCharsets.US_ASCII));
            while (bytes.hasRemaining()) {
                size += file.write(bytes);
            }
        } catch (IOException failed) {
            throw new FileSystemException(path.toString(), null, failed.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            file.force(false);
        }
    }
}
