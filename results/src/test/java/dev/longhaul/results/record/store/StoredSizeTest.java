package dev.longhaul.results.record.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notice about large results. */
class StoredSizeTest {
    @TempDir
    private Path runs;

    private void sparseFile(String folder, long bytes) throws IOException {
        Path file = Files.createDirectory(runs.resolve(folder)).resolve("history.ndjson");
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            content.setLength(bytes);
        }
    }

    @Test
    void appearsOnceTheRunsExceedAGigabyte() throws IOException {
        sparseFile("20260115-120000", 600_000_000);
        sparseFile("videos", 600_000_000);
        assertEquals(Optional.empty(), StoredSize.notice(runs));

        sparseFile("20260115-120001-merged", 600_000_000);
        assertEquals(Optional.of("The runs in " + runs + " exceed 1 GB. Delete those that you no longer need."),
                StoredSize.notice(runs));
    }

    @Test
    void isAbsentBeforeTheFirstRun() throws IOException {
        assertEquals(Optional.empty(), StoredSize.notice(runs.resolve("missing")));
    }
}
