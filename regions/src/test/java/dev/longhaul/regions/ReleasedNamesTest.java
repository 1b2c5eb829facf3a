package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against a release find what they called, and catch what it threw. */
@SuppressWarnings("deprecation")
class ReleasedNamesTest {
    @Test
    void oldNamesDoWhatTheyDid() {
        assertEquals(5_400_000_000_000L, Spelling.nanos("1h30m"));
        assertEquals(List.of("150", "300 ms"), Spelling.ends("150-300 ms"));
        assertEquals("; did you mean 'leader'?", Nearest.hint("leadr", List.of("leader", "all")));
        assertEquals(Path.of("a.yaml"), UserPaths.find("a.yaml"));
    }

    @Test
    void filesThatCannotBeReadAreStillExceptionsOfProfiles() {
        assertEquals("none.yaml: no such file",
                assertThrows(ProfileException.class, () -> TextFile.read(Path.of("none.yaml"), 100)).getMessage());
        assertThrows(ProfileException.class, () -> UserPaths.of("a\0b.yaml"));
        assertThrows(ProfileException.class, () -> World.load("a\0b.yaml"));
        assertThrows(ProfileException.class, () -> Yaml.read(Path.of("none.yaml")));
    }
}
