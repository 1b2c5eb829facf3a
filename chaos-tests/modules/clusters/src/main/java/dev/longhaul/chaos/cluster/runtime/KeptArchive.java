package dev.longhaul.chaos.cluster.runtime;

import dev.longhaul.chaos.container.NodeJar;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.CRC32;

/**
 * A class data archive that is kept next to the node's jar for later runs. An archive fits only one JVM and the exact
 * jars that it was made from, so its name is a digest of both. Only the newest archive of each JVM is kept.
 */
final class KeptArchive {
    private static final String NAME = "node-classes-";

    private final String jvm;
    private final Path file;

    private KeptArchive(Path folder, String jvm, String jars) {
        this.jvm = NAME + digest(jvm) + "-";
        file = folder.resolve(this.jvm + digest(jars) + ".jsa");
    }

    /** @param classes must all be in jars */
    static KeptArchive of(NodeClasses classes) throws IOException {
        return of(classes, NodeJar.code().getParent());
    }

    static KeptArchive of(NodeClasses classes, Path folder) throws IOException {
        StringBuilder jars = new StringBuilder();
        for (String jar : classes.path().split(File.pathSeparator)) {
            jars.append(jar).append(' ').append(Files.size(Path.of(jar))).append(' ')
                    .append(Files.getLastModifiedTime(Path.of(jar))).append('\n');
        }
        return new KeptArchive(folder, System.getProperty("java.home") + " " + System.getProperty("java.vm.version"),
                jars.toString());
    }

    private static String digest(String text) {
        CRC32 digest = new CRC32();
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(digest.getValue());
    }

    /** Copies the kept archive for one run, and returns whether there was one. */
    boolean copyTo(Path archive) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        Files.copy(file, archive, StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    /** Replaces this JVM's other archives. The file gets its final name only when it is complete. */
    void keep(Path archive) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid());
        try {
            Files.copy(archive, draft, StandardCopyOption.REPLACE_EXISTING);
            try (DirectoryStream<Path> others = Files.newDirectoryStream(file.getParent(), jvm + "*.jsa")) {
                for (Path other : others) {
                    Files.deleteIfExists(other);
                }
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
