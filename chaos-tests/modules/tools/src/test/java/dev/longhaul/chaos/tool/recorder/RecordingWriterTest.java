package dev.longhaul.chaos.tool.recorder;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordingWriterTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRecordingWhoseFileIsGoneFails(boolean replaced, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("a.rec");
        try (RecordingWriter writer = new RecordingWriter(file, "a", 1000)) {
            Files.delete(file);
            if (replaced) {
                Files.writeString(file, "another file");
            }

            assertThatThrownBy(() -> writer.append("host 0 9\n"))
                    .hasMessageContaining("a.rec: the file was deleted or moved");
        }
    }
}
