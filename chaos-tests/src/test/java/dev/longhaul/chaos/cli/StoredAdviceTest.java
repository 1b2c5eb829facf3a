package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.Schemas;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Programs read advice.json by its schema, so that must still describe what a release wrote. */
class StoredAdviceTest {
    @Test
    void formatOneIsStillValid() throws IOException {
        assertThat(Schemas.checkDirectory(Path.of("src/test/resources/released/8475d4e1-advice")))
                .containsExactly("advice.json");
    }
}
