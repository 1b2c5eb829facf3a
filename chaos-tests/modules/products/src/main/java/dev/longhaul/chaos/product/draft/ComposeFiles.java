package dev.longhaul.chaos.product.draft;

import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.text.BadFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that {@code docker compose} would read if it were given none. */
public final class ComposeFiles {
    private static final List<String> NAMES = List.of("compose.yaml", "compose.yml", "docker-compose.yml",
            "docker-compose.yaml");
    private static final List<String> OVERRIDES = List.of("compose.override.yml", "compose.override.yaml",
            "docker-compose.override.yml", "docker-compose.override.yaml");

    private ComposeFiles() {
    }

    /**
     * Returns the files that a user means by naming these. One file stands for all that {@code docker compose} reads in
     * its directory, if it is among them. Several files stand for themselves, as with {@code -f}.
     */
    public static List<Path> meant(List<Path> named, Map<String, String> environment) {
        if (named.size() != 1) {
            return named;
        }
        Path file = named.get(0).toAbsolutePath().normalize();
        if (!Files.isRegularFile(file)) {
            return named;
        }
        Path directory = file.getParent();
        List<Path> found = chosen(directory, environment).stream().map(Path::normalize).toList();
        if (!found.contains(file)) {
            return named;
        }
        // Messages show the other files in the form in which the user named the first.
        return found.stream().map(one -> named.get(0).resolveSibling(directory.relativize(one))).toList();
    }

    /** @throws BadFile if neither the directory nor one of its parents has a Compose file */
    public static List<Path> find(Path directory, Map<String, String> environment) {
        List<Path> files = chosen(directory, environment);
        if (files.isEmpty()) {
            throw new BadFile("no Compose file in " + directory.toAbsolutePath() + " or its parents (looked for "
                    + String.join(", ", NAMES) + "). Name the file: longhaul init FILE");
        }
        return files;
    }

    private static List<Path> chosen(Path directory, Map<String, String> environment) {
        Map<String, String> variables = Files.isRegularFile(directory.resolve(".env"))
                ? ComposeProject.variables(directory.toAbsolutePath(), environment)
                : environment;
        String listed = variables.getOrDefault("COMPOSE_FILE", "");
        if (!listed.isBlank()) {
            String separator = variables.getOrDefault("COMPOSE_PATH_SEPARATOR", "");
            return Stream.of(listed.split(Pattern.quote(separator.isEmpty() ? File.pathSeparator : separator)))
                    .map(directory::resolve).toList();
        }
        for (Path at = directory.toAbsolutePath(); at != null; at = at.getParent()) {
            Optional<Path> file = first(at, NAMES);
            if (file.isPresent()) {
                return Stream.concat(file.stream(), first(at, OVERRIDES).stream()).toList();
            }
        }
        return List.of();
    }

    private static Optional<Path> first(Path directory, List<String> names) {
        return names.stream().map(directory::resolve).filter(Files::isRegularFile).findFirst();
    }
}
