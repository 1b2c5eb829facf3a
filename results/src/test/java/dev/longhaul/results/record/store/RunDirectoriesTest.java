package dev.longhaul.results.record.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.testdata.SyntheticRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoriesTest {
    private static final Instant NOON = Instant.parse("2026-01-15T12:00:00Z");

    @TempDir
    Path temporary;
    private RunDirectories directories;

    @BeforeEach
    void under() {
        directories = new RunDirectories(temporary.resolve("runs"));
    }

    private static void written(Path directory) throws IOException {
        Files.writeString(Files.createDirectory(directory).resolve("run.json"), "{}");
    }

    @Test
    void namesARunAfterItsSecondAndASecondOneInItApart() throws IOException {
        assertEquals("20260115-120000", directories.reserve(NOON).getFileName().toString());
        Path second = directories.reserve(NOON);
        assertEquals("20260115-120000-2", second.getFileName().toString());
        new RunWriter(second, SyntheticRun.of(3).header()).close();
        assertEquals("20260115-120000-3", directories.reserve(NOON).getFileName().toString());
    }

    @Test
    void aNewRunDeletesNeitherEarlierRunsNorFoldersThatLookLikeRuns() throws IOException {
        Path backup = Files.createDirectories(directories.base().resolve("20251201-020000")).resolve("raft.snap");
        Files.writeString(backup, "data");
        for (int i = 0; i < 25; i++) {
            written(directories.reserve(NOON.plusSeconds(i)));
        }
        assertTrue(Files.exists(backup));
        assertEquals(26, directories.all().size());
    }

    @Test
    void aRunInPlaceMovesEarlierOnesAsideWithTheFilesSavedThere() throws IOException {
        Path place = temporary.resolve("test");
        for (String note : List.of("first", "second")) {
            new RunWriter(RunDirectories.inPlace(place), SyntheticRun.of(3).header()).close();
            Files.writeString(place.resolve("notes.txt"), note);
        }
        RunDirectories.inPlace(place);
        assertEquals("first", Files.readString(temporary.resolve("test-earlier-1/notes.txt")));
        assertEquals("second", Files.readString(temporary.resolve("test-earlier-2/notes.txt")));
    }

    @Test
    void theLatestIsTheNewestThatHasAHeader() throws IOException {
        assertEquals(Optional.empty(), directories.latest());
        Path first = directories.reserve(NOON);
        Path tenth = first;
        for (int i = 2; i <= 10; i++) {
            tenth = directories.reserve(NOON);
        }
        written(first);
        written(tenth);
        directories.reserve(NOON.plusSeconds(1));
        assertEquals(Optional.of(tenth), directories.latest());
    }
}
