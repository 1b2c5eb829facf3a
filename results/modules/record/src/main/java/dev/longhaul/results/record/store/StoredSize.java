package dev.longhaul.results.record.store;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.regex.Pattern;

/** Notices when stored runs have grown large. Every run pays for the count, so it stops at the first limit. */
public final class StoredSize extends SimpleFileVisitor<Path> {
    private static final long MANY_BYTES = 1_000_000_000;
    private static final int MANY_FILES = 20_000;
    private static final Pattern RUN = Pattern.compile("\\d{8}-\\d{6}.*|spark-\\p{XDigit}+");

    private final Path base;
    private long bytes;
    private int files;

    private StoredSize(Path base) {
        this.base = base;
    }

    /** Returns a line for the console, if the runs in this directory are large. */
    public static Optional<String> notice(Path runs) throws IOException {
        if (!Files.isDirectory(runs)) {
            return Optional.empty();
        }
        StoredSize size = new StoredSize(runs.toRealPath());
        Files.walkFileTree(size.base, size);
        return size.excess().map(amount -> "The runs in " + runs + " exceed " + amount
                + ". Delete those that you no longer need.");
    }

    private Optional<String> excess() {
        if (bytes > MANY_BYTES) {
            return Optional.of("1 GB");
        }
        return files > MANY_FILES ? Optional.of("20,000 files") : Optional.empty();
    }

    private boolean isOutsideRuns(Path path) {
        return base.equals(path.getParent()) && !RUN.matcher(path.getFileName().toString()).matches();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return isOutsideRuns(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (!isOutsideRuns(file)) {
            bytes += attributes.size();
            files++;
        }
        return excess().isPresent() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }

    /** A file may belong to another user, or to a run that has just renamed it. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, IOException unreadable) {
        return FileVisitResult.CONTINUE;
    }
}
