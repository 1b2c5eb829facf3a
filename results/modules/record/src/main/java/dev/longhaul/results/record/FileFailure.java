package dev.longhaul.results.record;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Names the file where the system's message does not: of a full disk, or of a folder that is read like a file. */
public final class FileFailure {
    private FileFailure() {
    }

    /** The same failure with its file, unless it names one. */
    public static IOException at(Path file, IOException failure) {
        if (failure instanceof FileSystemException || failure instanceof RunFormatException) {
            return failure;
        }
        IOException named = new FileSystemException(file.toString(), null, failure.getMessage());
        named.initCause(failure);
        return named;
    }

    /** Writes a file, whose name is in the message if that fails. */
    public static Path write(Path file, String text) throws IOException {
        try {
            return Files.writeString(file, text);
        } catch (IOException failed) {
            throw at(file, failed);
        }
    }
}
