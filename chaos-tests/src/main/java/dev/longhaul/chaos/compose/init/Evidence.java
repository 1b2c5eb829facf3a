package dev.longhaul.chaos.compose.init;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.compose.ComposeProject;
import dev.longhaul.chaos.compose.ComposeService;
import dev.longhaul.chaos.compose.Hazards;
import dev.longhaul.chaos.tuning.Source;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
    private static final int MAX_CONFIGURATION_FILES = 3;
    private static final int MAX_PORT = 65_535;
    private static final Pattern INSTRUCTION = Pattern.compile("(?im)^[ \\t]*([a-z]+)[ \\t]+(?:--\\S+[ \\t]+)*+(.*)");
    private static final Pattern ARGUMENT = Pattern.compile("\\$\\{?(\\w+)}?");
    private static final int HOST_CONTEXT = 80;
    private static final Pattern BEFORE_HOST = Pattern.compile("(?i)(//|@|\\s-h ?|\\b(server|monitor) \\S+ "
            + "|(host(name)?|addr(ess)?|server|node|seed|peer|join|endpoint|replicaof|slaveof)s?"
            + "[\"'=:>\\[ ]+([\\w.:,-]+,)?)\\z");
    private static final Pattern FILE_SETTING = Pattern
            .compile("(?m)^[ \\t]*+[<\"]?([\\w.-]{1,60}+)\"?[ \\t]*[:=>][ \\t]*+\"?([^\\s<\"]+)");

    private final ComposeService service;
    private final List<String> images = new ArrayList<>();
    private final List<String> ports = new ArrayList<>();
    private final List<String> mountPoints = new ArrayList<>();
    private final StringBuilder files = new StringBuilder();
    private final List<Source> sources = new ArrayList<>();
    private final List<Source> configurations = new ArrayList<>();
    private final StringBuilder scripts = new StringBuilder();
    private final Map<Evidence, Boolean> addressed = new HashMap<>();
    private final Map<String, String> settings;
    private final Map<String, String> allSettings = new LinkedHashMap<>();
    private final boolean entry;
    private final String program;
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
                addFiles("", ComposeService.text(mount.path("source")), ComposeService.text(mount.path("target")));
            }
        }
        for (JsonNode use : definition.path("configs")) {
            JsonNode config = project.model().path("configs").path(use.path("source").asText());
            mountPoints.add(ComposeService.text(use.path("target")));
            String target = use.path("target").asText(use.path("source").asText());
            addFile(target, ComposeService.text(config.path("content")), mentions(command, target), true);
            if (config.has("file")) {
                addFiles("", ComposeService.text(config.get("file")), target);
            }
        }
        definition.path("post_start").forEach(
                hook -> addFile("post_start", hook.path("command").toString().replace("\",\"", " "), false, false));
        sources.add(new Source("command", command));
        environment().forEach((name, value) -> sources.add(Source.variable(name, value)));
        program = CommandText.program(command.replaceFirst("\n", " "));
        settings = CommandText.options(command);
        settings.putAll(environment());
        FILE_SETTING.matcher(files).results().forEach(line -> allSettings.put(line.group(1), line.group(2)));
        allSettings.putAll(settings);
        entry = project.model().findValue("published") == null
                ? definition.has("ports")
                : definition.path("ports").findValue("published") != null;
        text = ("name=" + name() + "\nimage=" + String.join(" ", images) + "\n" + command + "\n"
                + environment().entrySet().stream().map(pair -> pair + "\n").collect(Collectors.joining()) + files)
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
                case "ENV" -> {
                    files.append(rest).append('\n');
                    // The Compose file's variables override the image's.
                    if (environment().keySet().stream()
                            .noneMatch(name -> rest.matches(Pattern.quote(name) + "[= ].*"))) {
                        sources.add(new Source("Dockerfile", rest));
                    }
                }
                case "COPY", "ADD" -> words.subList(0, words.size() - 1).stream()
                        .filter(source -> !source.startsWith("/") && !source.contains(".."))
                        .forEach(source -> addFiles(context, source, source));
                default -> {
                    // The other instructions do not say what the container runs.
                }
            }
        }
    }

    /** Services may share a directory. The files that the command or its script names are then the service's own. */
    private void addFiles(String directory, String name, String target) {
        List<Path> all = list(directory, name);
        List<Path> named = all.stream()
                .filter(file -> mentions(command, file.toString()) || all.size() == 1 && mentions(command, target))
                .toList();
        String script = named.stream().map(Evidence::read).collect(Collectors.joining("\n"));
        all.stream().filter(file -> named.isEmpty() || named.contains(file) || mentions(script, file.toString()))
                .forEach(file -> addFile(file.getFileName().toString(), read(file), named.contains(file),
                        named.contains(file) || all.size() <= MAX_CONFIGURATION_FILES));
    }

    private static boolean mentions(String command, String path) {
        String name = path.replaceAll(".*/", "");
        return !name.isEmpty() && (command.contains("/" + name) || name.contains(".") && command.contains(" " + name));
    }

    /** @param meant whether the file is there for this service, and not just part of a large directory */
    private void addFile(String name, String content, boolean inCommand, boolean meant) {
        Source source = new Source(name, content);
        sources.add(source);
        if (meant) {
            configurations.add(source);
        }
        files.append(content).append('\n');
        scripts.append(inCommand ? "\n" + content : "");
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

    /** The command, and the files that it names. */
    String script() {
        return command + scripts;
    }

    /** The command, the variables and the files, one by one. */
    List<Source> sources() {
        return sources;
    }

    /** The files that are mounted for this service in particular. */
    List<Source> configurations() {
        return configurations;
    }

    /** See {@link CommandText#program}. */
    String program() {
        return program;
    }

    /** The options of the command, and the environment. */
    Map<String, String> settings() {
        return settings;
    }

    /** The settings, and those of the configuration files. */
    Map<String, String> allSettings() {
        return allSettings;
    }

    /** Whether it publishes a port for clients. Beside services with fixed host ports, a random one does not count. */
    boolean isEntry() {
        return entry;
    }

    /** The name without its last index: {@code shard1} for {@code shard1-a}, {@code shard1b} and {@code shard1_2}. */
    String stem() {
        return name().replaceFirst("(?:[-_.]|(?<=\\d))[a-zA-Z]$|[-_.]?\\d+(?!.*(?:\\d|[-_.][a-zA-Z]$)|[a-zA-Z]$)", "");
    }

    /** The image without its version, or else what it is built from. Nodes may have numbered build directories. */
    String origin() {
        JsonNode build = service.definition().path("build");
        return service.definition().has("image")
                ? service.text("image").replaceAll("@.*|:[^/]*$", "")
                : (build.path("context") + " " + build.path("dockerfile") + build.path("target")).replaceAll("\\d", "");
    }

    boolean hasImageOf(Evidence other) {
        return origin().equals(other.origin());
    }

    boolean runsTheSameAs(Evidence other) {
        return hasImageOf(other) && program.equals(other.program);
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

    /** The ports inside the container that are published on the host. */
    List<Integer> published() {
        return ports(service.definition().path("ports").findValuesAsText("target").stream());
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

    private Stream<String> hosts() {
        List<String> hosts = new ArrayList<>(
                List.of(name(), service.service(), service.text("hostname"), service.text("container_name")));
        JsonNode networks = service.definition().path("networks");
        hosts.addAll(networks.findValuesAsText("ipv4_address"));
        networks.findValues("aliases").forEach(aliases -> aliases.forEach(alias -> hosts.add(alias.asText())));
        return hosts.stream().filter(host -> !host.isEmpty()).distinct();
    }

    private Stream<MatchResult> mentionsIn(String other) {
        return hosts().filter(other::contains).flatMap(host -> Pattern
                .compile("(?<![\\w-])" + Pattern.quote(host) + "(?![\\w-])(?:[\\w.-]*:(\\d{2,5})\\b)?").matcher(other)
                .results());
    }

    /** Whether a text has one of the names or static addresses of this service. */
    boolean isNamedIn(String other) {
        return mentionsIn(other).findAny().isPresent();
    }

    /** The ports at which a text addresses this service. */
    Stream<String> portsIn(String other) {
        return mentionsIn(withoutHeader(other)).map(match -> match.group(1)).filter(Objects::nonNull);
    }

    private static String withoutHeader(String text) {
        return text.replaceFirst("\\Aname=.*\\nimage=.*", "");
    }

    /** Whether this service's settings have another as a host. A name such as "postgres" has other uses too. */
    boolean addresses(Evidence other) {
        return other != this && addressed.computeIfAbsent(other, first -> {
            String body = withoutHeader(text);
            return other.mentionsIn(body).anyMatch(match -> {
                String before = body.substring(Math.max(0, match.start() - HOST_CONTEXT), match.start());
                return match.group(1) != null || !body.startsWith(":", match.end())
                        && (BEFORE_HOST.matcher(before).find()
                                || match.group().matches(".*\\d") && !before.endsWith("/"));
            });
        });
    }

    boolean sharesMountWith(Evidence other) {
        return service.definition().path("volumes").findValuesAsText("source").stream()
                .anyMatch(other.service.definition().path("volumes").findValuesAsText("source")::contains);
    }

    boolean dependsOn(Evidence other) {
        return service.dependencies().containsKey(other.service.service());
    }

    /** A proxy such as Traefik finds its backends by labels that start with its name. */
    boolean refersTo(Evidence other) {
        return dependsOn(other) || addresses(other) || other != this && other.service.mapping("labels").keySet()
                .stream().anyMatch(label -> repositories().contains(label.replaceAll("\\..*", "")));
    }

    @Override
    public String toString() {
        return name();
    }
}
