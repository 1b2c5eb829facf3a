package dev.longhaul.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.chaos.cluster.Containers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code longhaul systems} says about an image that is missing. */
@Timeout(180)
class SystemsImagesIT {
    @Test
    void aMissingImageIsNotBlamedOnTheDescriptor(@TempDir Path folder) throws IOException {
        Containers.setup();
        Path file = Files.writeString(folder.resolve("mine.yaml"), """
                like: etcd
                title: Mine
                processes: {etcd: {images: ["longhaul/absent:1"]}}
                """);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertEquals(2, Main.execute("systems", "--try", file.toString(), "-Dlinks=toxiproxy"));
        } finally {
            System.setOut(out);
        }
        String text = printed.toString(StandardCharsets.UTF_8);
        assertTrue(text.contains("needs images: a run fails without longhaul/absent:1"), text);
        assertTrue(text.contains("not tested: the container engine has no image longhaul/absent:1"), text);
        assertFalse(text.contains("can run here") || text.contains("FAILED"), text);
    }
}
