package dev.longhaul.chaos.container.compose;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Builds projects from YAML in the form that {@code docker compose config} prints, so that no Compose is needed. */
final class Projects {
    private Projects() {
    }

    static JsonNode tree(String yaml) {
        try {
            return new ObjectMapper(new YAMLFactory()).readTree(yaml);
        } catch (JsonProcessingException wrong) {
            throw new IllegalArgumentException(wrong);
        }
    }

    static ComposeProject of(String yaml) {
        return of(yaml, yaml, Map.of());
    }

    static ComposeProject of(String yaml, String withoutEnvFiles, Map<String, String> variables) {
        return new ComposeProject(new ComposeProject.Source(List.of(Path.of("compose.yaml")), Map.of(), List.of()),
                tree(yaml), tree(withoutEnvFiles), variables);
    }

    static ComposeService service(String definition) {
        return new ComposeService("db", "db", tree(definition));
    }

    /** Makes every service a node, in the region with the same index in the arguments. */
    static ComposeStack stack(ComposeProject project, List<String> shared, int... regions) {
        List<ComposeService> services = project.services();
        return new ComposeStack(project, IntStream.range(0, services.size())
                .mapToObj(node -> new ComposeStack.Node(services.get(node), regions[node], List.of(80))).toList(),
                List.of(), Map.of(), shared);
    }
}
