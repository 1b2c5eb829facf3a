package dev.longhaul.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;

/** Executable files for tests. */
public final class Scripts {
    private Scripts() {
    }

    /**
     * Writes a script from another process. If this JVM wrote it, a child that another thread starts at that moment
     * would inherit the open file, and running the script would fail with "text file busy".
     */
    public static Path write(Path file, String text) throws IOException {
        Process writer = new ProcessBuilder("sh", "-c", "printf %s \"$1\" >\"$0\" && chmod 755 \"$0\"",
                file.toString(), text).start();
        assertEquals(0, writer.onExit().join().exitValue(), () -> file + " could not be written");
        return file;
    }
}
