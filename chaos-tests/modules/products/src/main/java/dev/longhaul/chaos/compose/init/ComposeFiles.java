package dev.longhaul.chaos.compose.init;

import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.text.BadFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** Finds the files that {@code docker compose} would read if it were given none. */
@API(status = API.Status.INTERNAL)
public final class ComposeFiles {
    private static final List<String> NAMES = List.of("compose.yaml", "compose.yml", "docker-compose.yml",
            "docker-compose.yaml");
    private static final List<String> OVERRIDES = List.of("compose.override.yml", "compose.override.yaml",
            "docker-compose.override.yml", "docker-compose.override.yaml");

    private ComposeFiles() {
    }

    /** @throws BadFile if neither the directory nor one of its parents has a Compose file */
    public static List<Path> find(Path directory, Map<String, String> environment) {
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
        throw new BadFile("no Compose file in " + directory.toAbsolutePath() + " or its parents (looked for "
                + String.join(", ", NAMES) + "). Name the file: longhaul init FILE");
    }

    private static Optional<Path> first(Path directory, List<String> names) {
        return names.stream().map(directory::resolve).filter(Files::isRegularFile).findFirst();
    }
}
