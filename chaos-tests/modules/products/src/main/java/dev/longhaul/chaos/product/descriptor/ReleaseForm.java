package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.container.kubernetes.Release;
import dev.longhaul.text.yaml.Fields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads a release under {@code kubernetes}, or the parts of one that a step changes. */
public record ReleaseForm(Fields own, Path directory) {
    Release release() {
        Optional<String> chart = chart();
        List<Path> manifests = paths("manifests");
        if (chart.isEmpty() && (manifests.isEmpty() || own.has("values") || own.has("version"))) {
            throw own.error("chart", own.document().place(),
                    "name a 'chart', or 'manifests' without 'values' and 'version'");
        }
        return new Release(name("release", Release.nameOf(chart.orElseGet(() -> manifests.get(0).toString()))),
                name("namespace", "default"), chart, version(), paths("values"), manifests);
    }

    public Optional<String> chart() {
        return Forms.optional(own, "chart", own::text)
                .map(text -> text.matches("[./].*") || Files.exists(directory.resolve(text))
                        ? path("chart", text).toString()
                        : text);
    }

    public Optional<String> version() {
        return Forms.optional(own, "version", own::text);
    }

    private String name(String key, String usual) {
        return own.has(key) ? valid(own, key, own.text(key)) : usual;
    }

    static String valid(Fields fields, String key, String name) {
        if (!name.matches(Release.NAME)) {
            throw fields.errorAt(key, name, "invalid name '" + name + "'. Use lower-case letters, digits and hyphens.");
        }
        return name;
    }

    public List<Path> paths(String key) {
        return ComposePlacement.oneOrMore(own, key).stream().map(name -> path(key, name)).toList();
    }

    private Path path(String key, String name) {
        if (!Files.exists(directory.resolve(name))) {
            throw own.errorAt(key, name, "no such file in " + directory);
        }
        return directory.resolve(name).normalize();
    }
}
