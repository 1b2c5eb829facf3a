package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.client.LoadSite;
import dev.longhaul.chaos.product.descriptor.Condition.Statuses;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.chaos.product.tuning.ProductSettings;
import dev.longhaul.chaos.product.tuning.SettingPlace;
import dev.longhaul.chaos.product.tuning.StatedSetting;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.results.record.SystemRecord.Setting.Source;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.ProfileException;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a descriptor from YAML, and refuses what could not run, with file, line, column and what would be right. */
public final class SystemReader {
    /** Statuses of an answer that says yes. */
    public static final List<Statuses> GOOD = List.of(new Statuses(200, 299));
    static final List<String> KEYS = List.of("title", "version", "licence", "tried", "links", "processes", "lists",
            "secrets", "timeouts", "ready", "setup", NodeRoleSetup.KEY, "roles", "clients", "tokens", "steps",
            "transfer", "placement", Filling.KEY, Snapshots.KEY, "category", ApplicationForms.KEY, NamedProcedures.KEY,
            Declaration.KEY, SettingPlace.KEY, StatedSetting.KEY);
    static final List<String> STEP = Stream.of(RequestForms.ASK, RequestForms.CONDITION,
            List.of("at", "restart", "restored", "within", "keep", "every", "if")).flatMap(List::stream).toList();
    private static final List<String> OPERATION = Stream.concat(RequestForms.ASK.stream(),
            Stream.of("reads", "shipped", "answers", "like")).toList();
    private static final List<String> KINDS = Stream.of(Kind.values()).map(Kind::text).toList();
    private static final String[] CLIENTS = {"headers", ClientSetup.EXPIRED, ClientSetup.LOGIN_PROBES, "operations",
            "answers", "connect", "program", "libraries", "vendored", "tls", "routing", "stay", "keys", "direct"};
    /** In {@code connect}: host and port of a node. */
    public static final String ADDRESS = "address";
    private static final long LONGEST = 600_000_000_000L;
    private static final int MOST_SECRET = 1024;
    /** Of the environment, as it can be exported. */
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final int MOST_WORDS = 100;

    private final Fields fields;
    private final Spots spots;
    private final Set<String> secrets = new LinkedHashSet<>();
    private final Set<String> settingVariables = new LinkedHashSet<>();
    private final Map<String, TextList> lists = new LinkedHashMap<>();

    private SystemReader(Fields fields, Spots spots) {
        this.fields = fields;
        this.spots = spots;
    }

    /**
     * Reads one.
     *
     * @param file how errors call it
     * @throws ProfileException naming file, line, column, key and what would be right
     */
    public static SystemDescriptor read(String file, String name, Yaml document) {
        return new SystemReader(Fields.of(file, "", document, KEYS), Spots.of(file, document)).descriptor(name);
    }

    private SystemDescriptor descriptor(String name) {
        Map<String, Integer> made = new LinkedHashMap<>();
        Map<String, String> variables = new LinkedHashMap<>();
        if (fields.has("secrets")) {
            Fields named = fields.fields("secrets");
            for (String secret : named.keys()) {
                if (VARIABLE.matcher(named.text(secret)).matches()) {
                    variables.put(secret, named.text(secret));
                } else {
                    made.put(secret, (int) named.whole(secret, 1, MOST_SECRET));
                }
                secrets.add("secret." + secret);
            }
        }
        Requirements requirements = requirements(variables);
        ProcessForms forms = new ProcessForms(fields, secrets);
        List<ProcessKind> processes = forms.processes();
        lists.putAll(forms.lists());
        List<StatedSetting> stated = StatedSetting.read(fields, Source.SHIPPED);
        ProductSettings own = ProductSettings.of(forms.places(processes));
        ProductSettings settings = own.with(stated, List.of());
        stated.stream().map(entry -> ProductSettings.VARIABLE + entry.key())
                .filter(settings.variables()::containsKey).forEach(settingVariables::add);
        SetUpStep ready = step(fields.fields("ready", STEP.toArray(String[]::new)));
        Set<String> ofNodes = forms.names(processes.get(0).name());
        Map<NodeRole, NodeRoleSetup> nodeRoles = NodeRoleSetup.read(fields, ofNodes, STEP, step -> step(step, ofNodes));
        List<SetUpStep> setUp = new ArrayList<>();
        if (fields.has("setup")) {
            fields.list("setup", 1, 100, STEP).forEach(step -> setUp
                    .add(kept(step(step).onlyIf(RequestForms.when(step, setUp.isEmpty(), List.of())))));
        }
        Set<String> agreed = Set.copyOf(secrets);
        ManualForms manual = new ManualForms(processes.stream().map(ProcessKind::name).toList(),
                kind -> Stream.concat(forms.names(kind).stream(), agreed.stream()).distinct().toList());
        SystemDescriptor system = new SystemDescriptor(name, fields.text("title"), fields.text("version"),
                fields.text("licence"),
                Forms.yes(fields, "tried"), processes, forms.lists(), made,
                Forms.optional(fields, "timeouts", key -> TimingForms.read(fields.fields(key, TimingForms.KEYS)))
                        .map(timing -> NodeTiming.observe(name, timing, processes)),
                ready,
                List.copyOf(setUp), RoleForms.read(fields, known()),
                operations(),
                Forms.optional(fields, "tokens", key -> tokens(fields.fields(key, "grant", "use", "revoke"))),
                connect(), program(), requirements,
                manual.read(fields),
                stay(), spots, nodeRoles, Optional.empty(),
                procedures(ofNodes, agreed, manual, setUp),
                Forms.optional(fields, "category", fields::text).orElse(""), own).withSettings(settings);
        NodeTiming.refuse(system, stated);
        for (Protocol protocol : system.protocols()) {
            protocol.needed().filter(needed -> !fields.fields("clients", CLIENTS).has(needed.key()))
                    .ifPresent(needed -> {
                        throw fields.error("clients", "the key '" + needed.key() + "' is missing, and "
                                + protocol.name() + " requests need it. Example: " + needed.example());
                    });
        }
        if (requirements.tls() && !system.protocol().overTls()) {
            throw fields.error("clients", "'tls: yes' applies only to HTTP, but this system uses "
                    + system.protocol().name() + ". Remove 'tls', and configure TLS in "
                    + (system.connect().isPresent() ? "'connect'" : "the client program") + ".");
        }
        if (system.roles().leaderless()) {
            refuseLeaders(system);
        }
        refuseIntervals();
        if (fields.has("links")) {
            fields.word("links", List.of("packets"));
        }
        if (system.needsManyKeys()) {
            fields.fields("clients", CLIENTS).word("keys", List.of("many"));
        }
        return system;
    }

    private void refuseIntervals() {
        spots.places().keySet().stream().filter(path -> path.matches("(ready|(tokens|transfer)\\.\\w+"
                + "|nodeRoles\\.\\w+\\.(ready|join\\[\\d+]))\\.(every|if)")).findFirst().ifPresent(path -> {
                    throw new ProfileException(spots.at(path) + ": only steps under 'setup' "
                            + (path.endsWith("if") ? "can be skipped" : "repeat") + ". Remove this key.");
                });
    }

    /** Where nobody ever leads nothing can be asked of a leader. */
    private void refuseLeaders(SystemDescriptor system) {
        if (system.stay().isEmpty() && spots.has("clients.routing")) {
            throw fields.error("clients", "a system with 'roles: none' has no leader. Use 'routing: nearest'.");
        }
        if (system.stay().isEmpty()) {
            throw fields.error("clients",
                    "the key 'stay' is missing, and a system with 'roles: none' needs it. It sets how long a client"
                            + " waits for its nearest node, such as 'stay: 10 s'.");
        }
        // a program says itself what an answer means, and may name a leader or not
        boolean meant = system.spots().has("clients.operations.status.answers")
                || system.spots().has("clients.answers");
        if (meant && system.tellsWhoLeads()) {
            throw fields.error("roles", "'roles: none' declares a leaderless system, but an entry under"
                    + " clients.operations.status has a 'leader' key. Remove that key, or describe under 'roles' how to"
                    + " detect the leader.");
        }
        if (system.tokens().isPresent()) {
            throw fields.error("tokens", "tokens are issued by the leader, but 'roles: none' declares a leaderless"
                    + " system. Remove 'tokens'.");
        }
    }

    /** Texts of files can name the certificate that is made where clients ask over TLS. */
    private Requirements requirements(Map<String, String> variables) {
        Fields clients = fields.fields("clients", CLIENTS);
        boolean tls = Forms.yes(clients, "tls");
        if (tls) {
            secrets.addAll(List.of(Template.CERTIFICATE, Template.KEY));
        }
        return new Requirements(new Libraries(
                clients.has("libraries") ? clients.texts("libraries", 1, MOST_WORDS) : List.of(), Optional.empty(),
                spots.at("clients.libraries"), Forms.optional(clients, "vendored", clients::text)), variables, tls);
    }

    /** How a connection to a node is made, where its address does not say it. */
    private Optional<Template> connect() {
        Fields clients = fields.fields("clients", CLIENTS);
        Set<String> known = new LinkedHashSet<>(secrets);
        known.add(ADDRESS);
        return Forms.optional(clients, "connect", key -> Forms.template(clients, key, known));
    }

    /** What speaks for its clients. */
    private Optional<ClientProgram> program() {
        Fields clients = fields.fields("clients", CLIENTS);
        return Forms.optional(clients, "program", key -> new ProgramForms(
                clients.fields(key, ProgramForms.KEYS), secrets, lists).read(spots, fields.has("links")));
    }

    private OptionalLong stay() {
        Fields clients = fields.fields("clients", CLIENTS);
        String routing = clients.has("routing") ? clients.word("routing", List.of("leader", "nearest")) : "";
        OptionalLong stay = clients.has("stay")
                ? OptionalLong.of(clients.duration("stay", 1_000_000, LONGEST))
                : OptionalLong.empty();
        return switch (routing) {
            case "leader" -> OptionalLong.empty();
            case "nearest" -> OptionalLong.of(stay.orElse(LoadSite.WHILE_HEALTHY));
            default -> stay;
        };
    }

    private Tokens tokens(Fields tokens) {
        SetUpStep grant = kept(step(tokens.fields("grant", STEP.toArray(String[]::new))));
        Fields use = tokens.fields("use", OPERATION.toArray(String[]::new));
        return new Tokens(grant, new Operation(Kind.GET, false, RequestForms.ask(use, Map.of(), known()),
                meanings(use, known())), step(tokens.fields("revoke", STEP.toArray(String[]::new))));
    }

    private Procedures procedures(Set<String> ofNodes, Set<String> secretsOfSetUp, ManualForms manual,
            List<SetUpStep> setUp) {
        Set<String> known = new LinkedHashSet<>(ofNodes);
        known.addAll(secretsOfSetUp);
        return new Procedures(Forms.optional(fields, "transfer", this::transfer), Filling.read(fields, known),
                SnapshotForms.read(fields, known),
                ApplicationForms.read(fields, spots, fields.fields("clients", CLIENTS),
                        operations().get(Kind.PUT).ask(), secretsOfSetUp),
                NamedProcedures.read(fields), manual.placement(fields),
                ClientSetup.read(fields, fields.fields("clients", CLIENTS), secretsOfSetUp, setUp));
    }

    private Procedures.Transfer transfer(String key) {
        Fields steps = fields.fields(key, "target", "leader", "pause");
        String[] keys = STEP.toArray(String[]::new);
        return new Procedures.Transfer(Forms.optional(steps, "target", step -> kept(step(steps.fields(step, keys)))),
                step(steps.fields("leader", keys)), steps.has("pause") ? steps.duration("pause", 0, LONGEST) : 0);
    }

    /** What texts of requests can name. */
    private Set<String> known() {
        Set<String> known = new LinkedHashSet<>(List.of("node", "number", "nodes", "voters", "nonVoters", "run"));
        known.addAll(secrets);
        return known;
    }

    /** What a step keeps the texts after it can name. */
    private SetUpStep kept(SetUpStep step) {
        step.keep().keySet().forEach(name -> secrets.add("secret." + name));
        return step;
    }

    private SetUpStep step(Fields step) {
        Set<String> known = known();
        known.addAll(lists.keySet());
        known.addAll(settingVariables);
        return step(step, known);
    }

    static SetUpStep step(Fields step, Set<String> known) {
        SetUpStep.At at = step.has("at") ? Forms.constant(step, "at", SetUpStep.At.class) : SetUpStep.At.FIRST;
        long within = Forms.within(step);
        return new SetUpStep(at, Forms.yes(step, "restart"), Forms.yes(step, "restored"),
                RequestForms.step(step, known),
                RequestForms.condition(step, GOOD, known), within, Capture.all(step), SetUpStep.interval(step));
    }

    private Map<Kind, Operation> operations() {
        Fields clients = fields.fields("clients", CLIENTS);
        Map<String, Template> headers = Forms.templatesByName(clients, "headers", secrets);
        List<String> direct = clients.has("direct") ? List.of(clients.text("direct")) : List.of();
        List<Meaning> always = clients.has("answers") ? meanings(clients, secrets) : List.of();
        Fields named = clients.fields("operations", KINDS.toArray(String[]::new));
        Map<Kind, Operation> operations = new EnumMap<>(Kind.class);
        for (String key : named.keys()) {
            Kind kind = Kind.values()[KINDS.indexOf(key)];
            operations.put(kind, operation(kind, named, headers, always).withDirectHeaders(direct));
        }
        for (Kind needed : List.of(Kind.STATUS, Kind.PUT, Kind.GET)) {
            named.value(needed.text());
        }
        return operations;
    }

    private Operation operation(Kind kind, Fields named, Map<String, Template> headers, List<Meaning> always) {
        List<Fields> entries = kind == Kind.STATUS
                ? List.of(named.fields(kind.text(), OPERATION.toArray(String[]::new)))
                : RequestStep.entries(named, kind.text(), OPERATION);
        Set<String> known = new LinkedHashSet<>(secrets);
        known.addAll(names(kind));
        boolean strict = entries.stream().anyMatch(
                own -> own.has("reads") && own.word("reads", List.of("linearizable", "local")).equals("linearizable"));
        entries.stream().filter(own -> own.has("shipped")).forEach(own -> own.word("shipped", List.of("local")));
        Set<String> remembered = kind == Kind.STATUS
                ? Set.of()
                : RequestStep.rememberedBy(RequestStep.entries(named, Kind.PUT.text(), OPERATION));
        return new Operation(kind, strict, RequestStep.read(kind, entries, headers, known, remembered, own -> {
            boolean optional = entries.size() > 1 && (kind.writes() || own != entries.get(entries.size() - 1));
            return Stream.concat(answers(own, named, known, optional).stream(), always.stream())
                    .map(meaning -> stay().isPresent() && kind.writes() ? meaning.afterPassingOn() : meaning).toList();
        }));
    }

    /** @param optional whether any 2xx status is a success, unless the request says otherwise */
    private static List<Meaning> answers(Fields own, Fields named, Set<String> known, boolean optional) {
        Fields answers = own;
        if (own.has("like")) {
            List<Fields> other = RequestStep.entries(named, own.word("like", named.keys()), OPERATION);
            answers = other.get(other.size() - 1);
            if (own.has("answers")) {
                throw own.error("answers", "the operation has both these rules and 'like: " + own.text("like")
                        + "'. Remove one of the two keys.");
            }
        }
        return optional && !answers.has("answers") && RequestForms.protocol(own).answers().isEmpty()
                ? List.of(Meaning.SUCCESS)
                : meanings(answers, known);
    }

    private static List<String> names(Kind kind) {
        return switch (kind) {
            case STATUS -> List.of();
            case GET, STALE_GET, DELETE -> List.of("key");
            case PUT, APPEND, ADD -> List.of("key", "value");
            case PUT_IF -> List.of("key", "value", "version");
        };
    }

    static List<Meaning> meanings(Fields fields, Set<String> known) {
        List<Meaning> usual = fields.has("ask") ? RequestForms.protocol(fields).answers() : List.of();
        return !fields.has("answers") && !usual.isEmpty()
                ? usual
                : fields.list("answers", 1, 50, RequestForms.MEANING).stream()
                        .map(meaning -> RequestForms.meaning(meaning, known)).toList();
    }
}
