package dev.longhaul.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the Maven modules that have main code. */
final class Modules {
    private Modules() {
    }

    /** Returns their folders in a checkout. */
    static List<Path> in(Path root) {
        return Stream.concat(
                Stream.of("regions/text", "node", "regions", "chaos-tests").map(root::resolve),
                Stream.of("results/modules", "chaos-tests/modules")
                        .flatMap(parent -> list(root.resolve(parent), "[a-z]+")))
                .filter(module -> Files.isDirectory(module.resolve("src/main/java"))).toList();
    }

    private static Stream<Path> list(Path folder, String names) {
        if (!Files.isDirectory(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches(names)).sorted().toList().stream();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
