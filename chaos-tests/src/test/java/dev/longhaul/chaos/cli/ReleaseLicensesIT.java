package dev.longhaul.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The build refuses licenses that Apache-2.0 cannot ship. This checks what the archive says about the others. */
@Tag("parallel")
class ReleaseLicensesIT {
    /** The texts in the archive's folder "licenses", by their paths in it. */
    private static final Map<String, String> FILES = new HashMap<>();

    @BeforeAll
    static void readTheArchive() throws IOException {
        String name = "longhaul-" + System.getProperty("longhaul.version");
        String folder = name + "/licenses/";
        try (TarArchiveInputStream tar = new TarArchiveInputStream(
                new GZIPInputStream(Files.newInputStream(Path.of("target", name + ".tar.gz")), 1 << 16))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.getName().startsWith(folder) && !entry.isDirectory()) {
                    FILES.put(entry.getName().substring(folder.length()),
                            new String(tar.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
    }

    @Test
    void theArchiveListsItsLibrariesWithTheirLicensesAndNotices() {
        assertThat(bundled()).anyMatch(line -> line.matches("org.knowm.xchart:xchart:\\S+ +Apache-2.0 .*"));
        assertThat(FILES.get("xmlgraphics-commons/META-INF/NOTICE")).contains("Apache XML Graphics Commons");
    }

    /** MIT and BSD require the copyright notice, which some jars lack. Add it to src/assembly/NOTICES.txt. */
    @Test
    void everyLibraryUnderAnotherLicenseThanApacheHasItsNotice() {
        for (String line : bundled()) {
            String library = line.split(":")[1];
            boolean hasOwnFiles = FILES.keySet().stream().anyMatch(file -> file.startsWith(library + "/META-INF/LIC"));
            if (!line.contains("Apache-2.0") && !hasOwnFiles) {
                assertThat(FILES.get("NOTICES.txt")).containsIgnoringCase("\n" + library + " (");
            }
        }
    }

    private static List<String> bundled() {
        assertThat(FILES).containsKey("LIBRARIES.txt");
        return FILES.get("LIBRARIES.txt").lines().takeWhile(line -> !line.startsWith("Further libraries"))
                .filter(line -> line.matches("\\S+:\\S+:\\S+ .*")).toList();
    }
}
