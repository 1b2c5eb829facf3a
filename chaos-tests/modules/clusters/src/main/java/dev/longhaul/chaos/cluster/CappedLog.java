package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.store.PrivateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A log in a run directory that cannot fill the disk: a file that would be longer than 4 MiB begins anew. */
public final class CappedLog {
    static final long MOST_BYTES = 4 << 20;

    private final Supplier<Optional<Path>> file;
    private long length;

    /** @param file empty as long as nothing is kept */
    CappedLog(Supplier<Optional<Path>> file) {
        this.file = file;
    }

    /** Replaces the text that is in the file. */
    synchronized void rewrite(UnaryOperator<String> change) {
        file.get().filter(path -> length > 0).ifPresent(path -> {
            try {
                String before = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
                String after = change.apply(before);
                if (!after.equals(before)) {
                    length = Files.size(Files.writeString(path, after));
                }
            } catch (IOException lost) {
                // As in add(), the run itself reports a disk that fails.
            }
        });
    }

    /** Adds a line. A disk that takes no more loses it: the run itself tells of that. */
    public synchronized void add(String line) {
        file.get().ifPresent(path -> {
            byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
            boolean full = length + bytes.length > MOST_BYTES;
            try {
                Files.createDirectories(path.getParent());
                Files.write(PrivateFile.ensure(path), bytes, StandardOpenOption.CREATE,
                        full ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND,
                        StandardOpenOption.WRITE);
                length = full ? bytes.length : length + bytes.length;
            } catch (IOException noRoom) {
                length = full ? 0 : length;
            }
        });
    }
}
