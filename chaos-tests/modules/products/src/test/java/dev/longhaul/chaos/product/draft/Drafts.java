package dev.longhaul.chaos.product.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.longhaul.chaos.container.compose.ComposeProject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The projects of {@code compose-init.yaml}, and their drafts. No test that uses them needs Compose. */
public final class Drafts {
    public static final List<String> REGIONS = List.of("us-east-1", "eu-west-1", "ap-northeast-1");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final JsonNode CASES = cases();

    private Drafts() {
    }

    private static JsonNode cases() {
        try {
            return YAML.readTree(Drafts.class.getResourceAsStream("/compose-init.yaml"));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    public static List<String> names() {
        List<String> names = new ArrayList<>();
        CASES.fieldNames().forEachRemaining(names::add);
        return names;
    }

    public static JsonNode expected(String name) {
        return CASES.get(name);
    }

    public static ComposeProject project(String name) {
        return project(CASES.get(name).get("project"));
    }

    public static ComposeProject project(JsonNode model) {
        return new ComposeProject(new ComposeProject.Source(List.of(Path.of("compose.yaml")), Map.of(), List.of()),
                model, model, Map.of());
    }

    public static Draft of(ComposeProject project) {
        return new Draft(project, "us-eu-ap", REGIONS, Path.of(Draft.FILE), List.of(), Optional.empty());
    }

    public static JsonNode parse(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (IOException invalid) {
            throw new UncheckedIOException(invalid);
        }
    }
}
