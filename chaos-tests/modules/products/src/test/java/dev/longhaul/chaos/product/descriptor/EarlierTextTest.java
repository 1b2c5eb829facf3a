package dev.longhaul.chaos.product.descriptor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Rewording a shipped descriptor must not break users' descriptors or stored runs. */
class EarlierTextTest {
    @Test
    void aChangeCanQuoteAReleasedCommentWithoutRestoringTheReleasedCommand() {
        String comment = "# They ask the active node themselves.";
        String present = SystemFiles.FILES.packedText("openbao");

        assertThat(present).doesNotContain(comment);
        assertThat(EarlierText.containing(comment, present)).contains(comment, "[bao, server,");
    }

    @Test
    void everyShippedTitleMapsToItsReleasedTitle() throws IOException {
        int compared = 0;
        try (ZipInputStream released = new ZipInputStream(
                EarlierTextTest.class.getResourceAsStream("/released/d61066d1-systems.zip"))) {
            for (ZipEntry entry = released.getNextEntry(); entry != null; entry = released.getNextEntry()) {
                String title = SystemFiles.load(entry.getName().replace(".yaml", "")).title();
                assertThat(new String(released.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\ntitle: " + EarlierText.title(title) + "\n");
                compared++;
            }
        }
        assertThat(compared).isEqualTo(14);
    }
}
