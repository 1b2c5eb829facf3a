package dev.longhaul.chaos.container.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.longhaul.chaos.container.EngineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code longhaul init} asks Helm before it renders a chart. */
public final class ChartQueries {
    private ChartQueries() {
    }

    /** The name in {@code Chart.yaml}; empty if Helm cannot read it, which the rendering then explains. */
    public static Optional<String> name(String chart, Optional<String> version) {
        try {
            return helm(List.of("show", "chart", "--version=" + version.orElse(""), "--", chart)).stream()
                    .filter(document -> document.has("name")).map(document -> document.get("name").asText())
                    .findFirst();
        } catch (EngineException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Returns a values file that has the effect of these {@code --set} options. Helm parses them, for an empty chart.
     *
     * @throws EngineException if Helm is missing or rejects an option
     */
    public static String values(List<String> assignments) throws IOException {
        Path chart = Files.createTempDirectory("longhaul-values");
        Path metadata = chart.resolve("Chart.yaml");
        Path template = chart.resolve("templates/values.yaml");
        try {
            Files.createDirectory(template.getParent());
            Files.writeString(metadata, "{apiVersion: v2, name: values, version: 1.0.0}");
            Files.writeString(template, "text: {{ toYaml .Values | toJson }}");
            return helm(Stream.concat(Stream.of("template", chart.toString()),
                    assignments.stream().map(one -> "--set=" + one)).toList()).get(0).path("text").asText() + "\n";
        } catch (EngineException rejected) {
            // Helm's message may quote part of a password.
            throw rejected.isMissingProgram()
                    ? rejected
                    : new EngineException("--set: Helm rejected a value. Write KEY=VALUE, with \\, for a comma");
        } finally {
            for (Path path : List.of(template, template.getParent(), metadata, chart)) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static List<JsonNode> helm(List<String> arguments) {
        ProcessBuilder helm = Helm.isolated(System.getenv(), arguments);
        return Documents.parse("Helm's output", Tool.run("", helm));
    }
}
