package dev.longhaul.results.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import dev.longhaul.results.testdata.SyntheticRun;

/** Later runs make room for themselves, but never at the cost of one that goes on. */
class RunUnderWayTest {
    private static final Instant NOON = Instant.parse("2026-01-15T12:00:00Z");
    private static final RunHeader HEADER = SyntheticRun.of(3).header();

    @TempDir
    Path temporary;
    private RunDirectories directories;
    private final List<String> told = new ArrayList<>();
    private int later;

    @BeforeEach
    void under() {
        directories = new RunDirectories(temporary.resolve("runs"));
    }

    /** Another process that writes a run until it is killed. */
    static final class Writer {
        private Writer() {
        }

        public static void main(String[] directory) throws IOException {
            new RunWriter(Path.of(directory[0]), HEADER);
            System.out.println("ready");
            System.out.flush();
            System.in.read();
        }
    }

    private void laterRuns(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Path next = directories.reserve(NOON.plusSeconds(++later), Optional.empty(), told::add);
            new RunWriter(next, HEADER).close();
        }
    }

    @Test
    void itsDirectoryStaysHoweverManyBeginAndEndMeanwhile() throws IOException {
        Path first = directories.reserve(NOON);
        try (RunWriter writer = new RunWriter(first, HEADER)) {
            laterRuns(RunDirectories.KEPT + 3);
            writer.end();
            laterRuns(1);
            writer.header(HEADER);
            assertEquals(HEADER, RunReader.read(first).header());
        }
        assertFalse(Files.exists(first.resolve(RunLock.FILE)));
        laterRuns(1);
        assertFalse(Files.exists(first), "it is over, and the oldest");
    }

    @Tag("long")
    @Test
    void anotherProcessKeepsItsDirectoryAsLongAsItLives() throws IOException, InterruptedException {
        Path first = directories.reserve(NOON);
        Process other = new ProcessBuilder(ProcessHandle.current().info().command().orElse("java"), "-cp",
                System.getProperty("java.class.path"), Writer.class.getName(), first.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try {
            assertEquals("ready", other.inputReader().readLine());
            laterRuns(RunDirectories.KEPT + 1);
            assertTrue(Files.exists(first), "it is under way");
        } finally {
            other.destroyForcibly().waitFor();
        }
        laterRuns(1);
        assertFalse(Files.exists(first), "whoever wrote it was killed");
    }

    @Test
    void whatAnOlderVersionLeftAsRunningMayStillRun() throws IOException {
        Path first = Files.createDirectories(directories.base().resolve("20260115-115959"));
        String older = "\"exit_code\" : 0,";
        Path made = temporary.resolve("made");
        new RunWriter(made, HEADER).close();
        String header = Files.readString(made.resolve("run.json")).replace("\"status\" : \"complete\"",
                "\"status\" : \"running\"").replace(older, "\"exit_code\" : -1,")
                .replaceAll(",\\s*\"lines\" : \\{ *}", "");
        Files.writeString(first.resolve("run.json"), header);
        laterRuns(RunDirectories.KEPT + 1);
        assertTrue(Files.exists(first));
    }

    @Test
    void whatIsRemovedIsToldInALine() throws IOException {
        laterRuns(RunDirectories.KEPT);
        assertEquals(List.of(), told);
        laterRuns(1);
        assertEquals(List.of("Removed old runs from " + directories.base()
                + " (the newest 20 are kept): 20260115-120001"), told);
    }

    @Test
    void noOtherRunTakesItsPlace() throws IOException {
        Path place = temporary.resolve("place");
        try (RunWriter writer = new RunWriter(place, HEADER)) {
            String refused = assertThrows(RunFormatException.class, () -> RunDirectories.inPlace(place)).getMessage();
            assertTrue(refused.contains("in use by a run in progress"), refused);
            assertEquals(place, writer.directory());
        }
        RunDirectories.inPlace(place);
        assertFalse(Files.exists(place.resolve("run.json")));
    }
}
