package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Decoder;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Digests a Compose project as Compose has resolved it, with the content of host files in place of their paths. */
public final class ProjectDigest {
    /** Compose versions differ in whether they print these defaults. */
    private static final Set<String> DEFAULTS = Set.of("required=true", "restart=false", "create_host_path=true",
            "mode=ingress", "protocol=tcp", "dockerfile=Dockerfile");
    private static final Pattern COPY = Pattern.compile("(?im)^\\s*(?:COPY|ADD)\\s+(?!.*--from=)(.*)$");

    private final Map<String, Digest> parts = new LinkedHashMap<>();
    /** Several services often mount or copy the same directory. */
    private final Map<Path, Digest> files = new HashMap<>();
    private final ComposeProject project;

    private ProjectDigest(ComposeProject project) {
        this.project = project;
    }

    /** Returns a digest for each service, mount and other definition. */
    public static Map<String, Digest> of(ComposeProject project) {
        ProjectDigest digest = new ProjectDigest(project);
        JsonNode model = project.model().deepCopy();
        new TreeMap<>(ComposeService.fields(model.path("services"))).forEach(digest::service);
        for (String kind : List.of("networks", "volumes", "configs")) {
            new TreeMap<>(ComposeService.fields(model.path(kind)))
                    .forEach((name, definition) -> digest.definition(kind + "." + name, definition));
        }
        return digest.parts;
    }

    private void service(String name, JsonNode definition) {
        ObjectNode service = (ObjectNode) definition;
        // The model has the variables of these files.
        service.remove("env_file");
        for (JsonNode mount : service.path("volumes")) {
            if (Mounts.isBind(mount) && !Hazards.reachesHost(mount)) {
                parts.put("the mount " + mount.path("target").asText() + " of " + name,
                        file(Mounts.source(mount)));
                ((ObjectNode) mount).remove("source");
            }
        }
        if (service.get("build") instanceof ObjectNode build && build.path("context").asText().startsWith("/")) {
            parts.put("the build of " + name, build(Path.of(build.remove("context").asText()), build));
        }
        parts.put("service " + name, Digest.of(pruned(service)));
    }

    private Digest file(Path path) {
        return files.computeIfAbsent(path.normalize(), Digest::of);
    }

    /** The context is often the whole project, so only the files that the Dockerfile copies count. */
    private Digest build(Path context, JsonNode build) {
        Path dockerfile = context.resolve(build.path("dockerfile").asText("Dockerfile"));
        List<Digest> digests = new ArrayList<>(List.of(Digest.of(dockerfile)));
        try {
            String text = build.has("dockerfile_inline")
                    ? build.get("dockerfile_inline").asText()
                    : Decoder.whole(dockerfile.toString(), Files.readAllBytes(dockerfile));
            for (String copy : COPY.matcher(text.replace("\\\n", " ")).results().map(one -> one.group(1)).toList()) {
                List<String> words = Stream.of(copy.split("[\\s\\[\\],\"]+"))
                        .filter(word -> !word.isEmpty() && !word.startsWith("--")).toList();
                for (String source : words.subList(0, Math.max(0, words.size() - 1))) {
                    matching(context.resolve(source.replaceFirst("^/+", ""))).forEach(
                            path -> digests.add(file(path)));
                }
            }
        } catch (IOException | IllegalArgumentException | BadFile unreadable) {
            digests.add(file(context));
        }
        return Digest.of(digests);
    }

    private static List<Path> matching(Path pattern) throws IOException {
        if (Files.exists(pattern) || !Files.isDirectory(pattern.getParent())) {
            return List.of(pattern);
        }
        PathMatcher name = FileSystems.getDefault().getPathMatcher("glob:" + pattern.getFileName());
        try (Stream<Path> entries = Files.list(pattern.getParent())) {
            return entries.filter(entry -> name.matches(entry.getFileName())).sorted().toList();
        }
    }

    private void definition(String name, JsonNode definition) {
        if (definition instanceof ObjectNode object) {
            // Compose derives the name from the project's directory.
            object.remove("name");
            if (object.has("file")) {
                Digest file = file(Path.of(ComposeService.text(object.remove("file"))));
                parts.put(name, Digest.of(List.of(file), view -> view == InputView.RELEASED
                        ? view.document("", pruned(object.deepCopy().put("file", file.released())))
                        : view.document("", pruned(object)) + file.in(view)));
            } else {
                parts.put(name, Digest.of(pruned(object)));
            }
        }
    }

    private JsonNode pruned(JsonNode value) {
        value.forEach(this::pruned);
        if (value instanceof ObjectNode object) {
            ComposeService.fields(object).forEach((key, field) -> {
                if (field.isObject() && field.isEmpty() && key.matches("bind|volume|ipam|resources|placement")
                        || field.isNull() && key.matches("command|entrypoint")
                        || DEFAULTS.contains(key + "=" + field.asText())) {
                    object.remove(key);
                } else if (field.isTextual()) {
                    object.put(key, field.asText().replace(project.source().directory() + "/", "./"));
                }
            });
        }
        return value;
    }
}
