package dev.longhaul.chaos.container;

import dev.longhaul.links.packet.RouterClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Packs the packet router from the class path. The router's image can therefore be built in any project that
 * depends on Longhaul, and stays valid until the router itself changes.
 */
final class RouterJar {
    static final String NAME = "longhaul-router.jar";

    private RouterJar() {
    }

    /** Returns the same bytes for the same classes. */
    static byte[] bytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            addPackageOf(RouterClient.class.getName(), jar);
        }
        return bytes.toByteArray();
    }

    private static void addPackageOf(String className, ZipOutputStream jar) throws IOException {
        Path code = NodeJar.code(className);
        try (FileSystem archive = Files.isDirectory(code) ? null : FileSystems.newFileSystem(code)) {
            Path root = archive == null ? code : archive.getPath("/");
            Path folder = root.resolve(className.replace('.', '/')).getParent();
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".class")).sorted().toList()) {
                    ZipEntry entry = new ZipEntry(root.relativize(file).toString());
                    entry.setTime(0);
                    jar.putNextEntry(entry);
                    Files.copy(file, jar);
                }
            }
        }
    }
}
