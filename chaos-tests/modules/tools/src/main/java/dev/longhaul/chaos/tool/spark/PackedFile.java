package dev.longhaul.chaos.tool.spark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A file or directory on its way between the driver and a worker.
 *
 * @param name its relative path
 * @param permissions such as "rwxr-xr-x"; scripts and bind mounts depend on them
 */
record PackedFile(String name, boolean directory, String permissions, byte[] gzip) implements Serializable {
    static List<PackedFile> pack(Path root, Collection<Path> files) throws IOException {
        List<PackedFile> packed = new ArrayList<>();
        for (Path file : files) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(bytes)) {
                if (Files.isRegularFile(file)) {
                    Files.copy(file, out);
                }
            }
            packed.add(new PackedFile(root.relativize(file).toString(), Files.isDirectory(file),
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(file)), bytes.toByteArray()));
        }
        return packed;
    }

    static void unpack(List<PackedFile> files, Path directory) throws IOException {
        Path root = directory.toAbsolutePath().normalize();
        for (PackedFile file : files) {
            Path target = root.resolve(file.name).normalize();
            if (!target.startsWith(root)) {
                throw new IOException("refusing to write " + file.name + " outside " + root);
            }
            Files.createDirectories(file.directory ? target : target.getParent());
            if (!file.directory) {
                Files.copy(new GZIPInputStream(new ByteArrayInputStream(file.gzip)), target);
            }
            Files.setPosixFilePermissions(target, PosixFilePermissions
                    .fromString(file.directory ? "rwx" + file.permissions.substring(3) : file.permissions));
        }
    }

    /** Lists a directory and all below it, with each directory before its content. */
    static List<Path> tree(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.toList();
        }
    }
}
