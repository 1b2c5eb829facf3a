package dev.longhaul.chaos.tuning;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Parses a product's YAML. Unlike Longhaul's own files, it may have aliases and repeated keys. */
final class YamlEntries {
    private static final int MAX_NODES = 100_000;

    private final Source source;
    private final List<Entry> entries = new ArrayList<>();
    private int visited;

    private YamlEntries(Source source) {
        this.source = source;
    }

    /**
     * Returns the entries so that a later one overrides an earlier one.
     *
     * @throws BadFile if the text is not a YAML mapping
     */
    static List<Entry> of(Source source) {
        Node root;
        try {
            root = new org.yaml.snakeyaml.Yaml(new LoaderOptions()).compose(new StringReader(source.text()));
        } catch (YAMLException wrong) {
            // The parser's message quotes the line, which may hold a password.
            throw source.error(wrong instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                    ? marked.getProblemMark().getLine() + 1
                    : 1, "invalid YAML. Pass the file as the product reads it.");
        }
        if (!(root instanceof MappingNode)) {
            throw source.error(1, "expected YAML keys and values. Pass the file as the product reads it.");
        }
        YamlEntries parser = new YamlEntries(source);
        parser.add(List.of(), root, 0);
        return parser.entries;
    }

    private void add(List<String> path, Node node, int depth) {
        if (depth > Entry.MAX_DEPTH || ++visited > MAX_NODES) {
            throw source.error(node.getStartMark().getLine() + 1, "the YAML is too deeply nested or too large");
        }
        if (node instanceof SequenceNode list) {
            // In a list of merged mappings, the first one wins.
            for (int index = list.getValue().size() - 1; index >= 0; index--) {
                add(path, list.getValue().get(index), depth + 1);
            }
        } else if (node instanceof MappingNode mapping) {
            mapping.getValue().stream().filter(YamlEntries::isMerge)
                    .forEach(merged -> add(path, merged.getValueNode(), depth + 1));
            mapping.getValue().stream().filter(pair -> !isMerge(pair)).forEach(pair -> {
                List<String> key = Entry.below(path, text(pair.getKeyNode()));
                entries.add(new Entry(key, text(pair.getValueNode()), pair.getKeyNode().getStartMark().getLine() + 1));
                add(key, pair.getValueNode(), depth + 1);
            });
        }
    }

    private static boolean isMerge(NodeTuple pair) {
        return text(pair.getKeyNode()).equals("<<");
    }

    private static String text(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }
}
