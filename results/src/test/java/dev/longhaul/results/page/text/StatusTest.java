package dev.longhaul.results.page.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusTest {
    @Test
    void eachSymbolHasOneMeaningAndTheGuideGivesIt() throws IOException {
        String guide = Files.readString(Path.of("../docs/guides/read-the-report.md"));
        for (Status status : Status.values()) {
            assertTrue(guide.contains("| " + status.text() + " | " + status.meaning() + " |"), status.text());
        }
        assertEquals(Status.values().length, Stream.of(Status.values()).map(Status::symbol).distinct().count());
    }
}
