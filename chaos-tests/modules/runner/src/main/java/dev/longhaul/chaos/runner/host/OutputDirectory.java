package dev.longhaul.chaos.runner.host;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/** Checks a directory for results before any work is done for them. */
public final class OutputDirectory {
    private OutputDirectory() {
    }

    /** Why this user can neither write into the directory nor create it; empty if nothing is in the way. */
    public static Optional<String> problem(Path directory) {
        Path nearest = directory.toAbsolutePath();
        while (nearest.getParent() != null && !Files.exists(nearest, LinkOption.NOFOLLOW_LINKS)) {
            nearest = nearest.getParent();
        }
        if (!Files.isDirectory(nearest)) {
            return Optional.of(nearest.normalize() + " is not a directory");
        }
        return Files.isWritable(nearest) && Files.isExecutable(nearest)
                ? Optional.empty()
                : Optional.of("user " + System.getProperty("user.name") + " cannot write to " + nearest.normalize());
    }
}
