package dev.longhaul.chaos.product.tuning;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Sets a value in a YAML file. The other values keep their spelling. */
final class YamlFile {
    private YamlFile() {
    }

    static String with(String text, List<String> path, String value) {
        DumperOptions options = new DumperOptions();
        options.setSplitLines(false);
        Yaml yaml = new Yaml(options);
        Node document;
        try {
            document = yaml.compose(new StringReader(text));
        } catch (YAMLException invalid) {
            // The parser's message quotes the line, which may hold a password.
            throw new IllegalArgumentException("the file is not one valid YAML document");
        }
        StringWriter written = new StringWriter();
        yaml.serialize(with(document, path, value), written);
        return written.toString();
    }

    private static Node with(Node node, List<String> path, String value) {
        if (path.isEmpty()) {
            return FileFormat.BARE.matcher(value).matches()
                    ? scalar(new Resolver().resolve(NodeId.scalar, value, true), value, ScalarStyle.PLAIN)
                    : scalar(Tag.STR, value, ScalarStyle.DOUBLE_QUOTED);
        }
        List<NodeTuple> fields = new ArrayList<>();
        Node earlier = null;
        for (NodeTuple field : node instanceof MappingNode mapping ? mapping.getValue() : List.<NodeTuple>of()) {
            if (field.getKeyNode() instanceof ScalarNode key && key.getValue().equals(path.getFirst())) {
                earlier = field.getValueNode();
            } else {
                fields.add(field);
            }
        }
        fields.add(new NodeTuple(scalar(Tag.STR, path.getFirst(), ScalarStyle.PLAIN),
                with(earlier, path.subList(1, path.size()), value)));
        return new MappingNode(Tag.MAP, fields, FlowStyle.BLOCK);
    }

    private static Node scalar(Tag tag, String text, ScalarStyle style) {
        return new ScalarNode(tag, text, null, null, style);
    }
}
