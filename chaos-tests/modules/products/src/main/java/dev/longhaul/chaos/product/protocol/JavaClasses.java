package dev.longhaul.chaos.product.protocol;

import dev.longhaul.chaos.cluster.ShortText;
import dev.longhaul.chaos.product.descriptor.ClientProgram;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.UserCache;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** A client program's Java source file, compiled into the user's cache. */
record JavaClasses(Path folder, String mainClass) {
    /** A client may run in a product's own image, and Cassandra's and ZooKeeper's have Java 17. */
    private static final String RELEASE = "17";

    /** @throws DescriptorFailure if the source does not compile, or has no class that is named like the file */
    static synchronized JavaClasses compile(ClientProgram program, Path source, String libraries, Path cache) {
        if (!Files.isReadable(source)) {
            throw new DescriptorFailure(program.place(), "cannot read " + source + ". Put the source file into the"
                    + " descriptor's directory.");
        }
        try {
            Path folder = cache.resolve("clients").resolve(UserCache.digest(Files.readString(source) + libraries))
                    .resolve("classes");
            if (!Files.exists(folder)) {
                compileInto(folder, program, source, libraries);
            }
            return new JavaClasses(folder, mainClass(program, source, folder));
        } catch (IOException unwritable) {
            throw new DescriptorFailure(UserCache.unwritable(cache, unwritable));
        }
    }

    /** The folder appears whole or not at all, because other runs share the cache. */
    private static void compileInto(Path folder, ClientProgram program, Path source, String libraries)
            throws IOException {
        Path draft = Files.createTempDirectory(Files.createDirectories(folder.getParent()), "partial");
        try {
            StringWriter printed = new StringWriter();
            PrintWriter writer = new PrintWriter(printed, true);
            if (ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, "--release", RELEASE, "-proc:none",
                    "-nowarn", "-encoding", "UTF-8", "-cp", libraries.isEmpty() ? draft.toString() : libraries, "-d",
                    draft.toString(), source.toString()) != 0) {
                String errors = printed.toString().replace(source.getParent() + File.separator, "").replaceAll("\\s+",
                        " ");
                throw new DescriptorFailure(program.place(),
                        source + " does not compile for Java " + RELEASE + ": " + ShortText.beginning(errors));
            }
            Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            // Another run may have been faster.
            if (!Files.exists(folder)) {
                throw failed;
            }
        } finally {
            if (Files.exists(draft)) {
                try (Stream<Path> left = Files.walk(draft)) {
                    left.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
                }
            }
        }
    }

    private static String mainClass(ClientProgram program, Path source, Path folder) throws IOException {
        String name = source.getFileName().toString().replaceFirst("\\.java$", "");
        try (Stream<Path> classes = Files.walk(folder)) {
            return classes.filter(file -> file.endsWith(name + ".class")).findFirst()
                    .map(file -> folder.relativize(file.resolveSibling(name)).toString().replace(File.separator, "."))
                    .orElseThrow(() -> new DescriptorFailure(program.place(),
                            source + " has no class " + name + ". Give the file the name of its main class."));
        }
    }
}
