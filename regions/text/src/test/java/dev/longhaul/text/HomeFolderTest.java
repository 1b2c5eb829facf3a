package dev.longhaul.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HomeFolderTest {
    @Test
    void aPathThatBeginsWithATildeIsInOnesHome() {
        Path home = Path.of(System.getProperty("user.home"));
        assertEquals(home.resolve("runs/a"), UserPaths.of("~/runs/a"));
        assertEquals(home.resolve("w.yaml"), UserPaths.find("~/w.yaml"));
        assertEquals(home, UserPaths.of("~"));
        assertEquals(Path.of("~other/a"), UserPaths.of("~other/a"));
        assertEquals(Path.of("a/~/b"), UserPaths.of("a/~/b"));
    }
}
