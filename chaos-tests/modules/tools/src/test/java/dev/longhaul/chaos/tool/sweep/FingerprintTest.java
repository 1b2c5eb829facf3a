package dev.longhaul.chaos.tool.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FingerprintTest {
    @TempDir
    private Path temporary;

    @Test
    void whatTheBuildNotesIsWhatAMachineMeasures() throws IOException {
        Path note = temporary.resolve("note");
        Fingerprint.main(new String[]{note.toString()});
        assertEquals("unpacked " + Files.readString(note), Fingerprint.measured());
        assertEquals(Fingerprint.measured(), Fingerprint.taken());
    }
}
