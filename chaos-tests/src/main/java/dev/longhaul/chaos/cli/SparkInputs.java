package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.product.cluster.SystemInputs;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.text.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files and secrets that a Spark worker needs for a run. */
final class SparkInputs {
    private static final long MAX_MEGABYTES = 200;

    final Set<Path> files = new TreeSet<>();
    final Map<String, String> secrets = new TreeMap<>();
    private final Path runs;
    private long bytes;

    /** @param runs the directory of results, which is never sent */
    SparkInputs(Path runs) {
        this.runs = runs.toAbsolutePath().normalize();
    }

    /** Adds what a descriptor refers to, but Longhaul does not parse. */
    void add(SystemDescriptor system) throws IOException {
        system.requirements().variables().values().forEach(name -> secrets.computeIfAbsent(name, System::getenv));
        List<Path> paths = new ArrayList<>(system.packaging().inputs());
        // The files of a bundled system are in the jar.
        if (files.contains(Path.of(system.file()).toAbsolutePath().normalize())) {
            paths.addAll(SystemInputs.clientFiles(system));
        }
        for (Path path : paths) {
            add(path);
        }
    }

    /** Adds a file, or a directory with its content. Links to other directories are not followed. */
    void add(Path path) throws IOException {
        Path file = path.toAbsolutePath().normalize();
        if (file.equals(runs) || file.endsWith(".git") || !files.add(file)) {
            return;
        }
        if (Files.isDirectory(file)) {
            try (Stream<Path> entries = Files.list(file)) {
                for (Path entry : entries.toList()) {
                    if (Files.isRegularFile(entry) || Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        add(entry);
                    }
                }
            }
        }
        bytes += Files.size(file);
        if (bytes > MAX_MEGABYTES * 1_000_000) {
            throw new IOException("the input files for the workers exceed " + MAX_MEGABYTES + " MB at " + file
                    + ". Move large files out of the project, or into an image.");
        }
    }

    /** Rewrites the absolute paths of sent files in a comma-separated value, so that a worker finds its copies. */
    String relative(String value) {
        return Stream.of(value.split(",", -1)).map(word -> {
            Path path = word.strip().matches("~?/.*") ? UserPaths.of(word.strip()).normalize() : null;
            return path != null && files.contains(path) ? "./" + Path.of("").toAbsolutePath().relativize(path) : word;
        }).collect(Collectors.joining(","));
    }

    /** Returns a line with a checksum and a path for each file. */
    List<String> checksums() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path file : files.stream().filter(Files::isRegularFile).toList()) {
            lines.add(checksum(Files.readAllBytes(file)) + " " + file);
        }
        return lines;
    }

    static String checksum(byte[] content) {
        return "%.8s".formatted(UUID.nameUUIDFromBytes(content));
    }
}
