package dev.longhaul.chaos.container.compose;

import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.text.BadFile;
import dev.longhaul.text.Decoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Bounds the YAML of other tools, which may have aliases: a few hundred bytes of them can expand to gigabytes. Each
 * violation is an {@link EngineException} that names the source.
 */
public final class YamlLimits {

    public static final int MAX_BYTES = 32 << 20;
    /** What aliases may add to a source. A long string counts as several values. */
    private static final int MAX_REPEATED = 500_000;
    private static final int CHARS_PER_VALUE = 32;
    private static final int MAX_DEPTH = 200;

    private final String source;
    /** The nodes that enclose the current one. */
    private final Map<Node, Boolean> open = new IdentityHashMap<>();
    private final Map<Node, Boolean> anchors = new IdentityHashMap<>();
    private long repeated;

    private YamlLimits(String source) {
        this.source = source;
    }

    /** Reads a file of at most {@link #MAX_BYTES}. */
    public static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            requireSize(file.toString(), bytes.length);
            return Decoder.whole(file.toString(), bytes);
        } catch (BadFile notText) {
            throw new EngineException(notText.getMessage());
        } catch (IOException unreadable) {
            throw new EngineException(file + (Files.exists(file) ? ": not a readable text file" : ": no such file"));
        }
    }

    private static void requireSize(String source, int size) {
        if (size > MAX_BYTES) {
            throw new EngineException(source + " is larger than the limit of " + (MAX_BYTES >> 20)
                    + " MiB. Remove what the test does not need");
        }
    }

    /**
     * Passes on each document that is safe to expand.
     *
     * @throws YAMLException if the text is not YAML
     */
    public static void forEach(String source, String text, Consumer<Node> action) {
        requireSize(source, text.getBytes(StandardCharsets.UTF_8).length);
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(MAX_REPEATED);
        YamlLimits limits = new YamlLimits(source);
        for (Node document : new Yaml(options).composeAll(new StringReader(text))) {
            limits.anchors.clear();
            limits.visit(document, null);
            action.accept(document);
        }
    }

    /** Checks a file that Compose is about to expand. */
    static void check(Path file) {
        try {
            forEach(file.toString(), read(file), document -> {});
        } catch (YAMLException invalid) {
            // Compose has its own parser, and reports syntax errors itself.
        }
    }

    /** @param alias the outermost anchor that is being repeated, or null */
    private void visit(Node node, Node alias) {
        Node repeats = alias == null && node.getAnchor() != null && anchors.put(node, true) != null ? node : alias;
        if (repeats != null) {
            repeated += 1 + (node instanceof ScalarNode text ? text.getValue().length() / CHARS_PER_VALUE : 0);
        }
        if (open.put(node, true) != null) {
            throw error(node, "this anchor contains an alias of itself. Remove the alias");
        }
        if (repeated > MAX_REPEATED || open.size() > MAX_DEPTH) {
            throw error(repeats == null ? node : repeats, "aliases of this anchor expand to more than " + MAX_REPEATED
                    + " values or " + MAX_DEPTH + " levels. Use fewer nested aliases");
        }
        List<Node> children = node instanceof MappingNode mapping
                ? mapping.getValue().stream().flatMap(pair -> Stream.of(pair.getKeyNode(), pair.getValueNode()))
                        .toList()
                : node instanceof SequenceNode list ? list.getValue() : List.of();
        children.forEach(child -> visit(child, repeats));
        open.remove(node);
    }

    private EngineException error(Node node, String message) {
        return new EngineException(source + ":" + (node.getStartMark().getLine() + 1) + ": " + message);
    }
}
