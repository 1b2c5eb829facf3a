package dev.longhaul.chaos.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.compose.YamlLimits;
import dev.longhaul.chaos.engine.EngineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads YAML as Kubernetes does: with anchors and octal numbers, and with dates as text. */
final class Documents extends SafeConstructor {
    static final ObjectMapper JSON = new ObjectMapper();

    private Documents() {
        super(new LoaderOptions());
        yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
    }

    static List<JsonNode> parse(String source, String text) {
        List<JsonNode> documents = new ArrayList<>();
        try {
            YamlLimits.forEach(source, text,
                    node -> documents.add(JSON.valueToTree(new Documents().constructDocument(node))));
            return documents;
        } catch (YAMLException | IllegalArgumentException invalid) {
            // The parser's message quotes the line, which may hold a secret.
            throw new EngineException(source + ": invalid YAML" + (invalid instanceof MarkedYAMLException marked
                    ? " in line " + (marked.getProblemMark().getLine() + 1)
                    : invalid.getMessage().matches("(?s).*(exceeds the limit|Nesting Depth).*")
                            ? ": a document is larger than 3 MiB, or nested more than 50 levels deep"
                            : ""));
        }
    }

    /** Fills in a template of Longhaul's own. */
    static ObjectNode object(String template, Object... values) {
        return (ObjectNode) parse("a generated object", String.format(Locale.ROOT, template, values)).get(0);
    }

    static Stream<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    static String kind(JsonNode object) {
        return object.path("kind").asText();
    }
}
