package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.cluster.SystemUnderTest.Port;
import dev.longhaul.chaos.product.tuning.SettingPlace;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the kinds of processes of a system, and the texts about several of them that they need. */
final class ProcessForms {
    private static final String[] KIND = {"images", "build", "count", "regions", "quorum", "ports", "command", "files",
            "environment", "ready", "healthy", "user", "capabilities", "storesData", SysctlForms.KEY};
    private static final int MOST_NODES = 100;
    private static final String PEERS = "nodes";
    private static final String CLIENTS = "clients";
    private static final String ALL = "all";
    private static final String OTHERS = "others";
    private static final String VOTERS = "voters";

    private final Fields fields;
    private final Set<String> secrets;
    private final Fields named;
    private final List<String> names;
    private final Map<String, List<Port>> ports = new LinkedHashMap<>();
    private final Map<String, TextList> lists = new LinkedHashMap<>();

    /** @param secrets that texts can name */
    ProcessForms(Fields fields, Set<String> secrets) {
        this.fields = fields;
        this.secrets = Set.copyOf(secrets);
        named = fields.fields("processes");
        names = List.copyOf(named.keys());
        if (names.isEmpty()) {
            throw fields.error("processes", "must define at least one kind of process");
        }
        names.stream().filter(List.of(PEERS, CLIENTS, ALL, OTHERS)::contains).findFirst().ifPresent(taken -> {
            throw named.error(taken, "'" + taken + "' is a reserved name. Give this kind of process another name.");
        });
    }

    List<ProcessKind> processes() {
        names.forEach(name -> ports.put(name, ports(name, named.fields(name, KIND))));
        readLists();
        return names.stream().map(name -> kind(name, named.fields(name, KIND))).toList();
    }

    /** After {@link #processes()}. */
    Map<String, TextList> lists() {
        return lists;
    }

    /** Reads where the processes take their settings. */
    List<SettingPlace> places(List<ProcessKind> processes) {
        if (!fields.has(SettingPlace.KEY)) {
            return List.of();
        }
        Fields all = fields.fields(SettingPlace.KEY);
        List<SettingPlace> places = new ArrayList<>();
        for (String name : all.keys()) {
            Fields place = all.fields(name, SettingPlace.KEYS.toArray(String[]::new));
            String process = place.has("process") ? place.word("process", names) : name;
            if (!names.contains(process)) {
                throw all.error(name, "no process has this name. Add 'process' with one of: "
                        + String.join(", ", names));
            }
            ProcessKind kind = processes.get(names.indexOf(process));
            Map<String, String> files = new LinkedHashMap<>();
            kind.files().forEach((path, text) -> files.put(path, text.text()));
            List<String> launch = new ArrayList<>(kind.command().stream().map(Template::text).toList());
            kind.environment().forEach((variable, value) -> launch.add(variable + "=" + value.text()));
            places.add(SettingPlace.read(place, name, process, files, String.join("\n", launch)));
        }
        return places;
    }

    private boolean isOfNodes(String kind) {
        return kind.equals(names.get(0));
    }

    private ProcessKind kind(String name, Fields kind) {
        Set<String> known = names(name);
        Set<String> inFiles = new LinkedHashSet<>(known);
        inFiles.add("timeouts");
        inFiles.add(Snapshots.SHORT_LOG);
        Optional<Integer> count = Forms.optional(kind, "count", key -> (int) kind.whole(key, 1, MOST_NODES));
        List<String> regions = kind.has("regions") ? kind.texts("regions", 1, MOST_NODES) : List.of();
        if (isOfNodes(name)) {
            List.of("count", "regions", "quorum", "ready", "healthy").stream().filter(kind::has).findFirst()
                    .ifPresent(key -> {
                        throw kind.error(key, "this key applies only to auxiliary processes, not to the nodes"
                                + (key.equals("ready") ? ". For the nodes, use the top-level 'ready' key." : ""));
                    });
        }
        if (kind.value("command") instanceof Yaml.Scalar) {
            throw kind.error("command", "must be a list: the path of the program, followed by its arguments");
        }
        ProcessKind read = new ProcessKind(name, kind.texts("images", 1, 10), Forms.optional(kind, "build", kind::text),
                count,
                regions, ports.get(name), Forms.templates(kind, "command", known),
                Forms.templatesByName(kind, "files", inFiles), Forms.templatesByName(kind, "environment", known),
                Forms.optional(kind, "ready", key -> Forms.pattern(kind, key)), Privileges.user(kind),
                Privileges.capabilities(kind), SysctlForms.read(kind), Forms.templates(kind, "healthy", known),
                Forms.yes(kind, "quorum"), Forms.yes(kind, "storesData"));
        if (read.isBuiltIn()) {
            Privileges.refuse(kind);
        }
        return read;
    }

    /** What texts about a process of this kind can name; after {@link #processes()}. */
    Set<String> names(String kind) {
        Set<String> names = new LinkedHashSet<>(known(kind));
        names.addAll(lists.keySet());
        return names;
    }

    /** The same, lists left out. */
    private Set<String> known(String kind) {
        Set<String> known = new LinkedHashSet<>(
                List.of("node", "number", "regionNumber", "nodes", VOTERS, "nonVoters", "role", "run", "data"));
        // Traffic to a process's own address would bypass a proxy.
        if (fields.has("links")) {
            known.add(Template.IP);
        }
        for (Port port : ports.get(kind)) {
            known.addAll(List.of("listen." + port.name(), "port." + port.name()));
            if (port.isDialled()) {
                known.add("at." + port.name());
            }
        }
        known.addAll(secrets);
        return known;
    }

    private List<Port> ports(String name, Fields kind) {
        Fields all = kind.fields("ports");
        List<Port> found = new ArrayList<>();
        for (String port : all.keys()) {
            List<String> dialling = all.value(port) instanceof Yaml.Sequence
                    ? all.texts(port, 1, MOST_NODES)
                    : List.of(all.text(port));
            Set<String> kinds = new LinkedHashSet<>(dialling);
            kinds.removeAll(List.of(PEERS, CLIENTS, names.get(0)));
            kinds.stream().filter(who -> !names.contains(who)).findFirst().ifPresent(who -> {
                throw all.errorAt(port, who, nobody(who));
            });
            boolean peers = dialling.contains(PEERS) || dialling.contains(names.get(0));
            found.add(new Port(port, peers, dialling.contains(CLIENTS), kinds));
        }
        long forClients = found.stream().filter(Port::forClients).count();
        if (isOfNodes(name) && forClients != 1) {
            throw kind.error("ports", "exactly one port of the nodes must be for 'clients'");
        }
        if (!isOfNodes(name) && forClients > 0) {
            throw kind.error("ports", "an auxiliary process cannot have a port for 'clients'. Clients connect only to"
                    + " the nodes ('" + names.get(0) + "').");
        }
        return List.copyOf(found);
    }

    private String nobody(String who) {
        List<String> right = new ArrayList<>(List.of(PEERS, CLIENTS));
        right.addAll(names.subList(1, names.size()));
        return "unknown source of connections '" + who + "'" + Nearest.hint(who, right) + " (valid sources: "
                + String.join(", ", right.subList(0, right.size() - 1)) + ", " + right.get(right.size() - 1) + ")";
    }

    private void readLists() {
        if (!fields.has("lists")) {
            return;
        }
        List<String> right = new ArrayList<>(List.of(ALL, OTHERS, VOTERS));
        right.addAll(names);
        Fields all = fields.fields("lists");
        for (String name : all.keys()) {
            Fields list = all.fields(name, "of", "near", "each", "between");
            String of = list.word("of", right);
            Optional<String> kind = Optional.of(of).filter(word -> names.indexOf(word) > 0);
            lists.put(name, new TextList(kind, of.equals(OTHERS), Forms.yes(list, "near"),
                    Forms.template(list, "each", known(kind.orElse(names.get(0)))),
                    list.has("between") ? Forms.whole(list, "between") : "", of.equals(VOTERS) && !names.contains(of)));
        }
    }
}
