package dev.longhaul.chaos.product.draft;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.compose.ComposeProject;
import dev.longhaul.chaos.container.compose.ComposeService;
import dev.longhaul.chaos.container.compose.Hazards;
import dev.longhaul.chaos.product.draft.Workload.Kind;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Decoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates one container of a Compose project into a {@link Workload}. */
final class ServiceReader {
    private static final int MAX_DEPTH = 2;
    private static final Pattern INSTRUCTION = Pattern.compile("(?im)^[ \\t]*([a-z]+)[ \\t]+(?:--\\S+[ \\t]+)*+(.*)");
    private static final Pattern ARGUMENT = Pattern.compile("\\$\\{?(\\w+)}?");

    private final ComposeProject project;
    private final ComposeService service;
    private final JsonNode definition;
    private final Configuration configuration = new Configuration();
    private final List<String> images = new ArrayList<>();
    private final List<String> ports = new ArrayList<>();

    ServiceReader(ComposeProject project, ComposeService service) {
        this.project = project;
        this.service = service;
        definition = service.definition();
        configuration.addCommand(
                String.join(" ", service.texts("entrypoint")) + "\n" + String.join(" ", service.texts("command")));
        Map<String, String> values = project.values();
        service.mapping("environment").forEach((name, value) -> configuration.addVariable(name, value,
                value.equals(values.get(name)) ? name : service.service() + "." + name));
        images.add(service.text("image"));
        definition.path("ports").forEach(port -> ports.add(port.path("target").asText()));
        service.texts("expose").forEach(port -> ports.add(port.replace("/tcp", "")));
        if (definition.has("build")) {
            readDockerfile(definition.get("build"));
        }
        configuration.addIdentity(service.name() + "\n" + configuration.command());
        readMounts();
        definition.path("post_start").forEach(hook -> configuration.addFile("post_start",
                hook.path("command").toString().replace("\",\"", " "), false, false));
    }

    Workload workload() {
        // Beside services with fixed host ports, a random one does not count.
        boolean entry = project.model().findValue("published") == null
                ? definition.has("ports")
                : definition.path("ports").findValue("published") != null;
        return new Workload(service.name(), service.service(), kind(),
                new Workload.Image(images, origin(), definition.has("build"), false), configuration,
                new Workload.Network(hosts().toList(), Evidence.ports(ports.stream()),
                        Evidence.ports(definition.path("ports").findValuesAsText("target").stream()), entry),
                new Workload.References(service.dependencies().keySet(), service.sidecarOf(),
                        definition.path("volumes").findValuesAsText("source"), service.mapping("labels").keySet()));
    }

    private Kind kind() {
        if (project.isAwaited(service) || service.sidecarOf().isPresent()) {
            return Kind.HELPER;
        }
        return service.restartsAfter(0, 0) || definition.at("/healthcheck").has("test") || definition.has("expose")
                ? Kind.LASTING
                : Kind.UNDECLARED;
    }

    /** Nodes may have numbered build directories. */
    private String origin() {
        JsonNode build = definition.path("build");
        return definition.has("image")
                ? Workload.Image.withoutVersion(service.text("image"))
                : (build.path("context") + " " + build.path("dockerfile") + build.path("target")).replaceAll("\\d", "");
    }

    private Stream<String> hosts() {
        List<String> hosts = new ArrayList<>(
                List.of(service.name(), service.service(), service.text("hostname"), service.text("container_name")));
        JsonNode networks = definition.path("networks");
        hosts.addAll(networks.findValuesAsText("ipv4_address"));
        networks.findValues("aliases").forEach(aliases -> aliases.forEach(alias -> hosts.add(alias.asText())));
        return hosts.stream().filter(host -> !host.isEmpty()).distinct();
    }

    private void readMounts() {
        for (JsonNode mount : definition.path("volumes")) {
            configuration.addIdentity(ComposeService.text(mount.path("target")));
            if (mount.path("type").asText().equals("bind") && !Hazards.reachesHost(mount)) {
                addFiles("", ComposeService.text(mount.path("source")), ComposeService.text(mount.path("target")));
            }
        }
        for (JsonNode use : definition.path("configs")) {
            JsonNode config = project.model().path("configs").path(use.path("source").asText());
            configuration.addIdentity(ComposeService.text(use.path("target")));
            String target = use.path("target").asText(use.path("source").asText());
            configuration.addFile(target, ComposeService.text(config.path("content")),
                    Configuration.mentions(configuration.command(), target), true);
            if (config.has("file")) {
                addFiles("", ComposeService.text(config.get("file")), target);
            }
        }
        definition.path("secrets")
                .forEach(use -> configuration.addSecret(use.path("source").asText(), use.path("target").asText()));
    }

    private void readDockerfile(JsonNode build) {
        String context = ComposeService.text(build.path("context"));
        String dockerfile = build.has("dockerfile_inline")
                ? ComposeService.text(build.get("dockerfile_inline"))
                : list(context, build.path("dockerfile").asText("Dockerfile")).stream().map(ServiceReader::read)
                        .collect(Collectors.joining());
        Map<String, String> arguments = new HashMap<>();
        boolean overridden = !configuration.command().isBlank();
        for (MatchResult line : INSTRUCTION.matcher(dockerfile.replaceAll("\\\\\\r?\\n", " ")).results().toList()) {
            String rest = line.group(2).replaceAll("[\\[\\]\",]", " ").strip();
            List<String> words = List.of(rest.split("\\s+"));
            switch (line.group(1).toUpperCase(Locale.ROOT)) {
                case "ARG" -> arguments.put(rest.replaceAll("=.*", ""), rest.replaceAll("^[^=]*=?\\s*", ""));
                // The last stage is the one that runs.
                case "FROM" -> images.add(1, ARGUMENT.matcher(words.get(0)).replaceAll(name -> Matcher.quoteReplacement(
                        build.path("args").path(name.group(1)).asText(arguments.getOrDefault(name.group(1), "")))));
                case "CMD", "ENTRYPOINT" -> configuration.addCommand(overridden ? "" : "\n" + String.join(" ", words));
                case "EXPOSE" -> ports.addAll(words);
                case "ENV" -> {
                    // The Compose file's variables override the image's.
                    if (configuration.environment().keySet().stream()
                            .noneMatch(name -> rest.matches(Pattern.quote(name) + "[= ].*"))) {
                        configuration.addFile("Dockerfile", rest, false, false);
                    } else {
                        configuration.addText(rest);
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

    private void addFiles(String directory, String name, String target) {
        Map<String, String> files = new LinkedHashMap<>();
        list(directory, name).forEach(file -> files.put(file.toString(), read(file)));
        configuration.addDirectory(files, target);
    }

    private static List<Path> list(String directory, String name) {
        try (Stream<Path> found = Files.walk(Path.of(directory).resolve(name).toRealPath(), MAX_DEPTH)) {
            return found.filter(Files::isRegularFile).limit(Configuration.MAX_FILES).sorted().toList();
        } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
            return List.of();
        }
    }

    /** Returns the start of a text file; nothing for a binary or an unreadable one. */
    private static String read(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            return Decoder.head(file.toString(), content.readNBytes(Configuration.MAX_FILE_BYTES));
        } catch (IOException | BadFile unreadable) {
            return "";
        }
    }
}
