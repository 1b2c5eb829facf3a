package dev.longhaul.regions;

import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key {@code sites} of a topology, a deployment or a study's candidate: where each kind of process runs.
 *
 * @param kinds the processes of each kind, by its name in the descriptor
 */
public record ProcessSites(Map<String, List<Member>> kinds) implements Serializable {
    public static final String KEY = "sites";
    /** The older key for the sites of the nodes, and a name for their kind of process in any product. */
    public static final String NODES = "nodes";
    public static final ProcessSites NONE = new ProcessSites(Map.of());

    private static final Pattern WITH_ROLE = Pattern.compile("(.+?) *\\((non[-_ ]?voter|learner|witness)\\)",
            Pattern.CASE_INSENSITIVE);

    /** One process. */
    public record Member(String site, NodeRole role) implements Serializable {
        public static List<Member> voters(List<String> sites) {
            return sites.stream().map(site -> new Member(site, NodeRole.VOTER)).toList();
        }
    }

    public ProcessSites {
        kinds = Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
    }

    /** Reads the keys {@code sites} and {@code nodes}. A list without a kind places the nodes. */
    public static ProcessSites read(Fields fields) {
        ProcessSites read = NONE;
        if (fields.has(KEY) && fields.value(KEY) instanceof Yaml.Mapping) {
            Fields named = fields.fields(KEY);
            for (String kind : named.keys()) {
                read = read.with(kind, members(named, kind));
            }
        } else if (fields.has(KEY)) {
            read = read.with(NODES, members(fields, KEY));
        }
        if (!fields.has(NODES)) {
            return read;
        }
        if (read.has(NODES)) {
            throw fields.error(NODES, "'sites' already places the nodes. Remove one of the two keys.");
        }
        return read.with(NODES, members(fields, NODES));
    }

    private static List<Member> members(Fields fields, String key) {
        if (!(fields.value(key) instanceof Yaml.Sequence)) {
            throw fields.error(key, fields.value(key).place(),
                    "expected a list with the site of each process, such as [dc1, dc1, dc2].");
        }
        List<Member> members = new ArrayList<>();
        for (String entry : fields.texts(key, 1, World.MOST_SITES)) {
            members.add(member(entry));
        }
        if (members.stream().noneMatch(member -> member.role() == NodeRole.VOTER)) {
            throw fields.error(key, "no node is left that can become leader. Keep at least one node as a voter.");
        }
        return members;
    }

    private static Member member(String entry) {
        Matcher marked = WITH_ROLE.matcher(entry);
        if (!marked.matches()) {
            return new Member(entry, NodeRole.VOTER);
        }
        boolean witness = marked.group(2).toLowerCase(Locale.ROOT).equals("witness");
        return new Member(marked.group(1), witness ? NodeRole.WITNESS : NodeRole.NON_VOTER);
    }

    public boolean isEmpty() {
        return kinds.isEmpty();
    }

    public boolean has(String kind) {
        return kinds.containsKey(kind);
    }

    /** Returns the processes of a kind; none if it is not placed. */
    public List<Member> members(String kind) {
        return kinds.getOrDefault(kind, List.of());
    }

    /** Returns the site of each process of a kind. */
    public List<String> sites(String kind) {
        return members(kind).stream().map(Member::site).toList();
    }

    /** Returns the role of each process of a kind. */
    public List<NodeRole> roles(String kind) {
        return members(kind).stream().map(Member::role).toList();
    }

    public ProcessSites with(String kind, List<Member> members) {
        return new ProcessSites(Map.of(kind, List.copyOf(members))).over(this);
    }

    public ProcessSites without(String kind) {
        Map<String, List<Member>> rest = new LinkedHashMap<>(kinds);
        rest.remove(kind);
        return new ProcessSites(rest);
    }

    /** Returns these sites, and those of another placement for the kinds that this one leaves out. */
    public ProcessSites over(ProcessSites defaults) {
        Map<String, List<Member>> all = new LinkedHashMap<>(defaults.kinds);
        all.putAll(kinds);
        return new ProcessSites(all);
    }
}
