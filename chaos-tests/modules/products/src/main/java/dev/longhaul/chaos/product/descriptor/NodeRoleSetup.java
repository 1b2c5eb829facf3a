package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.regions.NodeRole;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * How a product's node gets a role: one entry under {@code nodeRoles} in a descriptor. The entries apply only in a
 * topology that has a non-voter or a witness.
 *
 * @param arguments appended to the node's command
 * @param environment added to the node's environment
 * @param text the value of {@code ${role}}
 * @param join requests that add the node to the cluster. If there are any, the node starts after them.
 * @param ready replaces the descriptor's {@code ready}
 */
public record NodeRoleSetup(List<Template> arguments, Map<String, Template> environment, String text,
        List<SetUpStep> join, Optional<SetUpStep> ready) {
    static final String KEY = "nodeRoles";
    public static final NodeRoleSetup NONE = new NodeRoleSetup(List.of(), Map.of(), "", List.of(), Optional.empty());
    /** In the order of {@link NodeRole}. */
    private static final String[] ROLES = {"voter", "nonVoter", "witness"};
    private static final int MOST_STEPS = 100;

    /**
     * Reads the entries of a descriptor.
     *
     * @param known the variables of a node
     * @param stepKeys the keys of a request
     * @param steps reads a request
     */
    static Map<NodeRole, NodeRoleSetup> read(Fields descriptor, Set<String> known, List<String> stepKeys,
            Function<Fields, SetUpStep> steps) {
        Map<NodeRole, NodeRoleSetup> setups = new EnumMap<>(NodeRole.class);
        if (!descriptor.has(KEY) || descriptor.value(KEY) instanceof Yaml.Scalar word && word.text().equals("none")) {
            return setups;
        }
        Fields roles = descriptor.fields(KEY, ROLES);
        for (String name : roles.keys()) {
            NodeRole role = NodeRole.values()[List.of(ROLES).indexOf(name)];
            Fields entry = roles.fields(name, "arguments", "environment", "text", "join", "ready");
            if (role == NodeRole.VOTER && entry.has("join")) {
                throw entry.error("join", "the voters form the cluster, so they cannot join it later. Remove 'join',"
                        + " or move its requests to 'setup'.");
            }
            List<Fields> join = entry.has("join") ? entry.list("join", 1, MOST_STEPS, joinKeys(stepKeys)) : List.of();
            setups.put(role, new NodeRoleSetup(Forms.templates(entry, "arguments", known),
                    Forms.templatesByName(entry, "environment", known),
                    entry.has("text") ? Forms.whole(entry, "text") : "", join.stream().map(steps).toList(),
                    Forms.optional(entry, "ready",
                            key -> steps.apply(entry.fields(key, stepKeys.toArray(String[]::new))))));
        }
        return setups;
    }

    /** A join request goes to the first voter, once. */
    private static List<String> joinKeys(List<String> stepKeys) {
        return stepKeys.stream().filter(key -> !List.of("at", "restart", "restored", "keep").contains(key)).toList();
    }
}
