package dev.longhaul.results.record.store;

import dev.longhaul.results.record.Masking;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates files that only their owner can read. A log can hold a secret that {@link Masking} never learned. */
public final class PrivateFile {
    private PrivateFile() {
    }

    /** Creates an empty file with mode 600, unless it exists. Call this before the first write. */
    public static Path ensure(Path file) throws IOException {
        // On Windows, the file inherits the directory's access list.
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return file;
        }
        try {
            return Files.createFile(file,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException created) {
            return file;
        }
    }
}
