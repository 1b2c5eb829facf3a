package dev.longhaul.chaos.cluster.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JanitorScriptTest {

    @Test
    void theSweepStartsAlthoughTheWorkingDirectoryIsGone(@TempDir Path folder) throws Exception {
        Path directory = Files.createDirectory(folder.resolve("work"));
        try (InputStream script = Janitor.class.getResourceAsStream("janitor.sh")) {
            Process janitor = new ProcessBuilder("sh", "-c", new String(script.readAllBytes(), StandardCharsets.UTF_8),
                    "janitor", "", System.getProperty("java.home") + "/bin/java", "-version")
                    .directory(directory.toFile()).start();
            Files.delete(directory);
            janitor.getOutputStream().close();
            assertEquals(0, janitor.waitFor());
        }
    }
}
