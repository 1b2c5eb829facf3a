package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.cluster.ClusterFailure;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The one temporary folder of a run: data of nodes, their output, the class archive. */
public record RunFolder(Path path) {
    /** What its name begins with; the janitor removes no other. */
    static final String PREFIX = "longhaul-run-";

    public static RunFolder create() {
        try {
            return new RunFolder(Files.createTempDirectory(PREFIX).toAbsolutePath());
        } catch (IOException e) {
            throw new ClusterFailure("cannot create a temporary directory: " + e.getMessage(), e);
        }
    }

    /** A folder inside it, made if it is not there. */
    public Path folder(String name) {
        try {
            return Files.createDirectories(path.resolve(name));
        } catch (IOException e) {
            throw new ClusterFailure("cannot create the directory " + name + " in " + path + ": " + e.getMessage(), e);
        }
    }

    /** Removes a folder of this run, or the whole one; what vanishes meanwhile is as good. */
    public static void remove(Path root) {
        File[] children = Files.isSymbolicLink(root) ? null : root.toFile().listFiles();
        Stream.ofNullable(children).flatMap(Stream::of).forEach(child -> remove(child.toPath()));
        // The janitor removes what cannot be deleted now.
        root.toFile().delete();
    }
}
