package dev.longhaul.chaos.container.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.YamlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads YAML as Kubernetes does: with anchors and octal numbers, and with dates and times as text. */
final class Documents extends SafeConstructor {
    static final ObjectMapper JSON = new ObjectMapper();

    private Documents() {
        super(new LoaderOptions());
        yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
    }

    /** SnakeYAML and Go's parser disagree about a few values that have neither quotes nor a tag. */
    @Override
    protected Object constructObject(Node node) {
        if (node instanceof ScalarNode scalar && scalar.isPlain()) {
            String text = scalar.getValue();
            boolean bare = node.getEndMark().getIndex() - node.getStartMark().getIndex() == text.length();
            if (text.contains(":")) {
                return text;
            }
            if (bare && text.matches("[yYnN]")) {
                return text.equalsIgnoreCase("y");
            }
            if (bare && text.matches("0o[0-7]{1,10}")) {
                return Integer.parseInt(text.substring(2), 8);
            }
        }
        return super.constructObject(node);
    }

    /** Returns a resource of this package. */
    static String resource(String name) {
        try (InputStream content = Documents.class.getResourceAsStream(name)) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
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
