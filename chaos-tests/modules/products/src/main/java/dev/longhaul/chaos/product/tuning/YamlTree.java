package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.BadFile;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A node of a user's YAML or JSON file, which may have aliases, repeated keys and several documents.
 *
 * @param key empty for a document or an item of a list
 * @param value has no text for a mapping, a list or null
 * @param prefix how the file writes the key, up to the value
 */
record YamlTree(String key, int line, String prefix, Source value, List<YamlTree> children) {
    private static final int MAX_NODES = 500_000;
    private static final Pattern START = Pattern
            .compile("\\s*+(?:---|%YAML|\\{|\\[\\s*+[{\"]|-\\s|[\"']?[\\w./-]++[\"']?[ \\t]*+:(?!\\S))");
    private static final Pattern TEMPLATE_VALUE = Pattern.compile(Source.EXPRESSION + "|\\$\\{\\w++}");

    /** Almost any text is valid YAML, so this asks whether it starts like a mapping or a list. */
    static boolean isLikely(Source source) {
        return START.matcher(source.code()).lookingAt();
    }

    /**
     * Returns a node whose children are the documents.
     *
     * @throws BadFile if the text is not YAML, even with values in place of its template expressions
     */
    static YamlTree of(Source source) {
        // JSON may be indented with tabs, and its documents need no separator.
        String text = source.text().stripLeading().startsWith("{")
                ? source.text().replace('\t', ' ').replaceAll("(?<=})(\\s*\\n)\\{", "$1--- {")
                : source.text();
        try {
            return new Parser(source).parse(text);
        } catch (BadFile invalid) {
            if (source.directive().isPresent()) {
                throw source.directive().get();
            }
            return new Parser(source).parse(TEMPLATE_VALUE.matcher(text).replaceAll("\\$?"));
        }
    }

    static YamlTree leaf(String key, String prefix, Source value) {
        return new YamlTree(key, value.line(1), prefix, value, List.of());
    }

    String text() {
        return value.text();
    }

    Optional<YamlTree> child(String name) {
        return children.stream().filter(child -> child.key.equals(name)).findFirst();
    }

    Optional<YamlTree> at(String dottedPath) {
        Optional<YamlTree> found = Optional.of(this);
        for (String name : dottedPath.split("\\.")) {
            found = found.flatMap(node -> node.child(name));
        }
        return found;
    }

    String text(String dottedPath) {
        return at(dottedPath).map(YamlTree::text).orElse("");
    }

    boolean isList() {
        return !children.isEmpty() && children.get(0).key.isEmpty();
    }

    Stream<YamlTree> all() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(YamlTree::all));
    }

    /** The keys below this node. Lists add nothing to a path, but a scalar item has the key '-'. */
    List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        children.forEach(child -> child.collect(List.of(), entries));
        return entries;
    }

    private void collect(List<String> block, List<Entry> entries) {
        List<String> path = key.isEmpty() ? block : Entry.below(block, key);
        if (!key.isEmpty()) {
            entries.add(new Entry(path, text(), value, line, prefix, value));
        } else if (!block.isEmpty() && !text().isEmpty()) {
            entries.add(new Entry(Entry.below(block, "-"), text(), value, line, "", value));
        }
        children.forEach(child -> child.collect(path, entries));
    }

    private static final class Parser {
        private final Source source;
        private int visited;

        Parser(Source source) {
            this.source = source;
        }

        YamlTree parse(String text) {
            LoaderOptions options = new LoaderOptions();
            options.setNestingDepthLimit(Entry.MAX_DEPTH);
            options.setMaxAliasesForCollections(MAX_NODES);
            List<YamlTree> documents = new ArrayList<>();
            try {
                new org.yaml.snakeyaml.Yaml(options).composeAll(new StringReader(text))
                        .forEach(document -> documents.add(tree("", document, document, 0)));
            } catch (YAMLException | NumberFormatException wrong) {
                // The parser's message quotes the line, which may hold a password.
                throw source.error(source.line(
                        wrong instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                                ? marked.getProblemMark().getLine() + 1
                                : 1),
                        "invalid YAML. Pass the file as the product reads it.");
            }
            return new YamlTree("", source.line(1), "", source.with(""), documents);
        }

        private YamlTree tree(String key, Node start, Node node, int depth) {
            int line = source.line(start.getStartMark().getLine() + 1);
            if (depth > Entry.MAX_DEPTH || ++visited > MAX_NODES) {
                throw source.error(line, "the YAML is too deeply nested or too large");
            }
            List<YamlTree> children = node instanceof SequenceNode list
                    ? list.getValue().stream().map(item -> tree("", item, item, depth + 1)).toList()
                    : node instanceof MappingNode mapping ? fields(mapping, depth + 1) : List.of();
            boolean literal = has(node, ScalarStyle.LITERAL);
            String prefix = (has(start, ScalarStyle.DOUBLE_QUOTED) ? '"' + key + '"' : key) + ": "
                    + (has(node, ScalarStyle.DOUBLE_QUOTED) || has(node, ScalarStyle.SINGLE_QUOTED) ? "\"" : "");
            return new YamlTree(key, line, prefix,
                    source.part(text(node), literal ? source.line(node.getStartMark().getLine() + 2) : line, literal),
                    children);
        }

        private List<YamlTree> fields(MappingNode mapping, int depth) {
            Map<String, YamlTree> fields = new LinkedHashMap<>();
            for (NodeTuple pair : mapping.getValue()) {
                String key = text(pair.getKeyNode());
                YamlTree earlier = fields.put(key, tree(key, pair.getKeyNode(), pair.getValueNode(), depth));
                if (earlier != null && !earlier.children.isEmpty()) {
                    // Under another name, the settings of a replaced block get a warning.
                    String replaced = key + " (replaced)";
                    fields.put(replaced, new YamlTree(replaced, earlier.line, "", earlier.value, earlier.children));
                }
            }
            Stream.ofNullable(fields.remove("<<"))
                    .flatMap(merge -> merge.isList() ? merge.children.stream() : Stream.of(merge))
                    .flatMap(merged -> merged.children.stream()).forEach(field -> fields.putIfAbsent(field.key, field));
            return List.copyOf(fields.values());
        }

        private static boolean has(Node node, ScalarStyle style) {
            return node instanceof ScalarNode scalar && scalar.getScalarStyle() == style;
        }

        private static String text(Node node) {
            // YAML reads the template expression {{ name }} as a mapping whose key is a mapping.
            if (node instanceof MappingNode mapping
                    && mapping.getValue().stream().anyMatch(pair -> pair.getKeyNode() instanceof MappingNode)) {
                return "$?";
            }
            return node instanceof ScalarNode scalar && !Tag.NULL.equals(node.getTag()) ? scalar.getValue() : "";
        }
    }
}
