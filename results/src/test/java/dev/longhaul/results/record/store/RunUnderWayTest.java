package dev.longhaul.results.record.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.RunFormatException;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.testdata.SyntheticRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No run takes the directory of one that goes on. */
class RunUnderWayTest {
    private static final RunHeader HEADER = SyntheticRun.of(3).header();

    @TempDir
    Path temporary;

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

    @Tag("long")
    @Test
    void anotherProcessKeepsItsDirectoryAsLongAsItLives() throws IOException, InterruptedException {
        Path first = temporary.resolve("place");
        Process other = new ProcessBuilder(ProcessHandle.current().info().command().orElse("java"), "-cp",
                System.getProperty("java.class.path"), Writer.class.getName(), first.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try {
            assertEquals("ready", other.inputReader().readLine());
            assertThrows(RunFormatException.class, () -> RunDirectories.inPlace(first));
        } finally {
            other.destroyForcibly().waitFor();
        }
        RunDirectories.inPlace(first);
        assertFalse(Files.exists(first.resolve("run.json")), "whoever wrote it was killed");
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
