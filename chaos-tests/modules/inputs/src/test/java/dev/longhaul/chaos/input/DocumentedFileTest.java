package dev.longhaul.chaos.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.figure.Documented;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentedFileTest {
    @TempDir
    private Path folder;

    private List<Documented> read(String text) throws IOException {
        return DocumentedFile.read(Files.writeString(folder.resolve("others.yaml"), text));
    }

    @Test
    void eachRowHasANameASourceAndWhatIsSaidOfIt() throws IOException {
        assertEquals(List.of(new Documented("A service", "its page", Map.of("dies", "never"))), read("""
                documented:
                  - {name: A service, source: its page, dies: never}
                """));
    }

    @Test
    void aRowWithoutASourceOrWithAnotherKeyIsRefusedWithItsPlace() {
        assertTrue(assertThrows(ProfileException.class, () -> read("documented: [{name: A service}]")).getMessage()
                .contains("source"));
        assertTrue(assertThrows(ProfileException.class,
                () -> read("documented: [{name: A, source: B, costs: 3}]")).getMessage()
                .contains("did you mean 'cost'?"));
    }
}
