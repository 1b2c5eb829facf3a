package dev.longhaul.results.page.document;

import dev.longhaul.results.record.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces a file in one step, so that a reader sees the old content or the new, never a part. */
public final class AtomicFile {
    private AtomicFile() {
    }

    public static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Path draft = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            Files.writeString(draft, text);
        } catch (IOException full) {
            if (Files.isRegularFile(draft)) {
                Files.delete(draft);
            }
            throw FileFailure.at(file, full);
        }
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
