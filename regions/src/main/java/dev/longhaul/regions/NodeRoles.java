package dev.longhaul.regions;

import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads the keys that make nodes non-voters or witnesses. Each entry is a node ID, or a site for all of its nodes. */
public final class NodeRoles {
    public static final String NON_VOTERS = "nonVoters";
    public static final String WITNESSES = "witnesses";
    private static final Pattern ID = Pattern.compile("(?:node )?(-?\\d{1,9})");

    private final Fields fields;
    private final List<String> nodes;
    private final List<NodeRole> roles;

    private NodeRoles(Fields fields, List<String> nodes, List<NodeRole> marked) {
        this.fields = fields;
        this.nodes = nodes;
        roles = new ArrayList<>(marked);
    }

    /**
     * The role of each node.
     *
     * @param nodes the site of each node
     * @throws ProfileException if an entry names no node, a node gets two roles, or no voter is left
     */
    public static List<NodeRole> read(Fields fields, List<String> nodes) {
        return read(fields, nodes, Collections.nCopies(nodes.size(), NodeRole.VOTER));
    }

    /** @param marked the roles that the list of nodes itself gives */
    static List<NodeRole> read(Fields fields, List<String> nodes, List<NodeRole> marked) {
        NodeRoles reader = new NodeRoles(fields, nodes, marked);
        reader.assign(NON_VOTERS, NodeRole.NON_VOTER);
        reader.assign(WITNESSES, NodeRole.WITNESS);
        return List.copyOf(reader.roles);
    }

    /** The sites that get a client by default: those with a node that serves clients. */
    public static List<String> defaultClients(List<String> nodes, List<NodeRole> roles) {
        return IntStream.range(0, nodes.size()).filter(node -> roles.get(node) != NodeRole.WITNESS)
                .mapToObj(nodes::get).distinct().toList();
    }

    private void assign(String key, NodeRole role) {
        if (!fields.has(key)) {
            return;
        }
        List<String> entries = fields.value(key) instanceof Yaml.Scalar
                ? List.of(fields.text(key))
                : fields.texts(key, 0, World.MOST_SITES);
        for (String entry : entries) {
            for (int node : named(key, entry)) {
                NodeRole earlier = roles.set(node, role);
                if (earlier != NodeRole.VOTER) {
                    throw fields.errorAt(key, entry, "node " + node + " in " + nodes.get(node)
                            + " is already listed as a " + earlier.text() + ". List each node once.");
                }
            }
        }
        if (!roles.contains(NodeRole.VOTER)) {
            throw fields.error(key, "no node is left that can become leader. Keep at least one node as a voter.");
        }
    }

    private List<Integer> named(String key, String entry) {
        List<Integer> inSite = IntStream.range(0, nodes.size()).filter(node -> nodes.get(node).equals(entry)).boxed()
                .toList();
        Matcher number = ID.matcher(entry);
        int id = number.matches() ? Integer.parseInt(number.group(1)) : -1;
        if (id >= 0 && id < nodes.size()) {
            if (!inSite.isEmpty() && !inSite.equals(List.of(id))) {
                throw fields.errorAt(key, entry, "'" + entry + "' is both a node ID and the name of a site. List the"
                        + " nodes in the form 'node " + id + "', or rename the site.");
            }
            return List.of(id);
        }
        if (inSite.isEmpty()) {
            List<String> sites = nodes.stream().distinct().toList();
            throw fields.errorAt(key, entry, (number.matches()
                    ? "there is no node " + id
                    : "there is no node in a site named '" + entry + "'" + Nearest.hint(entry, sites))
                    + " (valid values: the node IDs 0 to " + (nodes.size() - 1) + ", " + String.join(", ", sites)
                    + ")");
        }
        return inSite;
    }
}
