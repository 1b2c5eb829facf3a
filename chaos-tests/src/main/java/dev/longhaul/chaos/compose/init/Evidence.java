package dev.longhaul.chaos.compose.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.ComposeService;
import dev.longhaul.chaos.compose.Hazards;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the project's files reveal about one service, without its image. The texts may contain secrets. */
final class Evidence {
    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final int MAX_FILES = 40;
    private static final int MAX_DEPTH = 2;
    private static final int MAX_PORT = 65_535;
    private static final Pattern INSTRUCTION = Pattern.compile("(?im)^[ \\t]*([a-z]+)[ \\t]+(?:--\\S+[ \\t]+)*+(.*)");
    private static final Pattern ARGUMENT = Pattern.compile("\\$\\{?(\\w+)}?");

    private final ComposeService service;
    private final List<String> images = new ArrayList<>();
    private final List<String> ports = new ArrayList<>();
    private final List<String> mountPoints = new ArrayList<>();
    private final StringBuilder files = new StringBuilder();
    private final String text;
    private String command;

    Evidence(ComposeProject project, ComposeService service) {
        this.service = service;
        JsonNode definition = service.definition();
        command = String.join(" ", service.texts("entrypoint")) + "\n" + String.join(" ", service.texts("command"));
        images.add(service.text("image"));
        definition.path("ports").forEach(port -> ports.add(port.path("target").asText()));
        service.texts("expose").forEach(port -> ports.add(port.replace("/tcp", "")));
        if (definition.has("build")) {
            readDockerfile(definition.get("build"));
        }
        for (JsonNode mount : definition.path("volumes")) {
            mountPoints.add(ComposeService.text(mount.path("target")));
            if (mount.path("type").asText().equals("bind") && !Hazards.reachesHost(mount)) {
                addFiles("", ComposeService.text(mount.path("source")));
            }
        }
        for (JsonNode use : definition.path("configs")) {
            JsonNode config = project.model().path("configs").path(use.path("source").asText());
            mountPoints.add(ComposeService.text(use.path("target")));
            files.append(ComposeService.text(config.path("content"))).append('\n');
            if (config.has("file")) {
                addFiles("", ComposeService.text(config.get("file")));
            }
        }
        text = ("name=" + name() + "\nimage=" + String.join(" ", images) + "\n" + command + "\n"
                + environment().entrySet().stream().map(entry -> entry + "\n").collect(Collectors.joining()) + files)
                .replaceAll("(?m)^[ \\t]*(#|//).*", "");
    }

    private void readDockerfile(JsonNode build) {
        String context = ComposeService.text(build.path("context"));
        String dockerfile = build.has("dockerfile_inline")
                ? ComposeService.text(build.get("dockerfile_inline"))
                : list(context, build.path("dockerfile").asText("Dockerfile")).stream().map(Evidence::read)
                        .collect(Collectors.joining());
        Map<String, String> arguments = new HashMap<>();
        boolean overridden = !command.isBlank();
        for (MatchResult line : INSTRUCTION.matcher(dockerfile.replaceAll("\\\\\\r?\\n", " ")).results().toList()) {
            String rest = line.group(2).replaceAll("[\\[\\]\",]", " ").strip();
            List<String> words = List.of(rest.split("\\s+"));
            switch (line.group(1).toUpperCase(Locale.ROOT)) {
                case "ARG" -> arguments.put(rest.replaceAll("=.*", ""), rest.replaceAll("^[^=]*=?\\s*", ""));
                // The last stage is the one that runs.
                case "FROM" -> images.add(1, ARGUMENT.matcher(words.get(0)).replaceAll(name -> Matcher.quoteReplacement(
                        build.path("args").path(name.group(1)).asText(arguments.getOrDefault(name.group(1), "")))));
                case "CMD", "ENTRYPOINT" -> command += overridden ? "" : "\n" + String.join(" ", words);
                case "EXPOSE" -> ports.addAll(words);
                case "ENV" -> files.append(rest).append('\n');
                case "COPY", "ADD" -> words.subList(0, words.size() - 1).stream()
                        .filter(source -> !source.startsWith("/") && !source.contains(".."))
                        .forEach(source -> addFiles(context, source));
                default -> {
                    // The other instructions do not say what the container runs.
                }
            }
        }
    }

    /** Services may share a directory. The files that the command names are then the service's own. */
    private void addFiles(String directory, String name) {
        List<Path> all = list(directory, name);
        List<Path> named = all.stream().filter(file -> command.contains("/" + file.getFileName())).toList();
        (named.isEmpty() ? all : named).forEach(file -> files.append(read(file)).append('\n'));
    }

    private static List<Path> list(String directory, String name) {
        try (Stream<Path> found = Files.walk(Path.of(directory).resolve(name).toRealPath(), MAX_DEPTH)) {
            return found.filter(Files::isRegularFile).limit(MAX_FILES).sorted().toList();
        } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
            return List.of();
        }
    }

    /** Returns the start of a text file; nothing for a binary or an unreadable one. */
    private static String read(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            String start = new String(content.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
            return start.indexOf('\0') < 0 ? start : "";
        } catch (IOException unreadable) {
            return "";
        }
    }

    ComposeService service() {
        return service;
    }

    String name() {
        return service.name();
    }

    /** The entry point and the command, from the Dockerfile if the Compose file has neither. */
    String command() {
        return command;
    }

    /** The last part of the image's name and of each base image's, without registry, tag and digest. */
    List<String> repositories() {
        return images.stream().map(image -> image.replaceAll("@.*", "").replaceAll(".*/", "").replaceAll(":.*", ""))
                .filter(repository -> !repository.isEmpty()).toList();
    }

    Map<String, String> environment() {
        return service.mapping("environment");
    }

    /** What tells a service from others with the same image and the same files. */
    String identity() {
        return String.join("\n", name(), command, String.join("\n", mountPoints));
    }

    /** The name, the images, the command, the environment and the configuration files, without comment lines. */
    String text() {
        return text;
    }

    /** The ports inside the container that {@code ports}, {@code expose} and the Dockerfile declare. */
    List<Integer> ports() {
        return ports(ports.stream());
    }

    static List<Integer> ports(Stream<String> texts) {
        return texts.filter(port -> port.matches("[1-9]\\d{0,4}")).map(Integer::valueOf)
                .filter(port -> port <= MAX_PORT).distinct().toList();
    }

    /** Returns each match's first group that took part, or an empty text if it has none. */
    static Stream<String> captures(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> IntStream.rangeClosed(1, match.groupCount())
                .mapToObj(match::group).filter(Objects::nonNull).findFirst().orElse(""));
    }

    /** Whether a text has one of the names or static addresses of this service. */
    boolean isNamedIn(String other) {
        return Stream.concat(Stream.of(name(), service.service(), service.text("hostname"),
                service.text("container_name")), service.definition().findValuesAsText("ipv4_address").stream())
                .filter(name -> !name.isEmpty())
                .anyMatch(name -> Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])").matcher(other)
                        .find());
    }
}
