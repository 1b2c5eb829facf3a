package dev.longhaul.chaos.container.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.chaos.container.compose.YamlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What to install.
 *
 * @param chart an absolute path, or a reference for Helm
 * @param values later files override earlier ones
 * @param manifests files or directories of plain manifests, which come before the chart's objects
 */
public record Release(String name, String namespace, Optional<String> chart, Optional<String> version,
        List<Path> values, List<Path> manifests) {
    /** The names of releases, namespaces and nodes. */
    public static final String NAME = "[a-z]([a-z0-9-]{0,51}[a-z0-9])?";

    /** The default name of a release: that of its chart, without a version. */
    public static String nameOf(String chart) {
        String name = chart.toLowerCase(Locale.ROOT).replaceAll("/+$", "").replaceAll(".*/", "")
                .replaceAll("(-v?\\d+\\.\\d.*|[:@].*|\\.tgz|\\.ya?ml)$", "").replaceAll("[^a-z0-9]+", "-");
        return name.matches(NAME) && !name.equals("longhaul") ? name : "release";
    }

    /** The local files and directories. */
    public List<Path> inputs() {
        return Stream.of(chart.filter(text -> text.startsWith("/")).map(Path::of).stream(), values.stream(),
                manifests.stream()).flatMap(each -> each).toList();
    }

    /**
     * Predicts the objects without a cluster.
     *
     * @throws EngineException if Helm is missing or rejects the chart, or if a file is invalid
     */
    public Manifests render() {
        return render(List.of());
    }

    /** @param earlier the objects that are installed before this release */
    Manifests render(List<JsonNode> earlier) {
        List<JsonNode> objects = new ArrayList<>(plain().objects());
        // Helm would expand the aliases of a values file without our limits.
        values.forEach(Release::read);
        if (chart.isPresent()) {
            objects.addAll(new Helm(this).render(Stream.concat(earlier.stream(), objects.stream()).toList()));
        }
        return new Manifests(objects, namespace);
    }

    /** The objects that do not come from the chart. */
    Manifests plain() {
        return new Manifests(manifests.stream().flatMap(Release::files).flatMap(file -> read(file).stream()).toList(),
                namespace);
    }

    /** The content of the values files. */
    List<JsonNode> valueDocuments() {
        return values.stream().flatMap(file -> read(file).stream()).toList();
    }

    /** The passwords in the values files. */
    Set<String> secrets() {
        Secrets secrets = new Secrets();
        valueDocuments().forEach(document -> collect("", document, secrets));
        return secrets.values();
    }

    Release after(RunningPlatform.Upgrade upgrade) {
        return new Release(name, namespace, upgrade.chart().or(() -> chart),
                upgrade.version().or(() -> version.filter(any -> upgrade.chart().isEmpty())),
                Stream.concat(values.stream(), upgrade.values().stream()).toList(), manifests);
    }

    /** An error of Helm may quote a value. */
    private static void collect(String path, JsonNode value, Secrets secrets) {
        secrets.addVariable(path, value.isNull() ? "" : value.asText());
        secrets.addVariable(value.path("name").asText(), value.path("value").asText(""));
        secrets.addUnlabeled(value.asText());
        value.fieldNames().forEachRemaining(key -> collect(path + "_" + key, value.get(key), secrets));
        if (value.isArray()) {
            value.forEach(item -> collect(path, item, secrets));
        }
    }

    private static Stream<Path> files(Path path) {
        try (Stream<Path> entries = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            return entries.filter(file -> file.equals(path) || file.toString().matches(".*\\.(ya?ml|json)")).sorted()
                    .toList().stream();
        } catch (IOException unreadable) {
            throw new EngineException("cannot list the directory " + path);
        }
    }

    private static List<JsonNode> read(Path file) {
        return Documents.parse(file.toString(), YamlLimits.read(file));
    }
}
