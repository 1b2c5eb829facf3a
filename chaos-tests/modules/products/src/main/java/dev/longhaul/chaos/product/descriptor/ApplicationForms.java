package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.application.Application;
import dev.longhaul.chaos.client.application.ClientPolicy;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the key {@code application}. Keys: {@code docs/reference/application.md}. */
public final class ApplicationForms {

    static final String KEY = "application";
    /** A name that is new for each cluster, and starts with {@code longhaul-}. */
    public static final String PREFIX = "prefix";

    static final ProjectFiles SHIPPED = new ProjectFiles("systems/applications", List.of("etcd", "openbao"));
    private static final String[] KEYS = {"operations", "login", "mix", "renewal", "watch", "client", "quietLogs"};
    private static final String[] OPERATION = Filling.requestWith("answers", "keep", "setup", "teardown", "revoke");
    private static final String[] LOGIN = Filling.requestWith("answers", "setup");
    private static final List<String> STEP = SystemReader.STEP.stream()
            .filter(key -> !List.of("at", "restart", "restored", "every", "if").contains(key)).toList();
    private static final List<String> OF_REQUEST = List.of("key", "value", "ttl");
    private static final Pattern NAME = Pattern.compile("[a-z][A-Za-z0-9_-]{0,39}");
    private static final int MAX = 50;
    private static final long MILLISECOND = 1_000_000;
    private static final long HOUR = 3_600_000 * MILLISECOND;

    private final Fields fields;
    private final Fields clients;
    private final Protocol protocol;
    private final Set<String> secrets;
    private final Map<String, NamedOperation> operations = new LinkedHashMap<>();
    private final Map<String, Application.Declared> declared = new LinkedHashMap<>();
    /** The operation that keeps each variable, in the order of declaration. */
    private final Map<String, String> keepers = new LinkedHashMap<>();

    private ApplicationForms(Fields fields, Fields clients, Protocol protocol, Set<String> secrets) {
        this.fields = fields;
        this.clients = clients;
        this.protocol = protocol;
        this.secrets = Filling.with(secrets, PREFIX);
    }

    /**
     * Reads an inline application now, and a shipped one only when it is used: a descriptor that inherits it through
     * {@code like} may lack its secrets, and must still work in other suites.
     */
    static Supplier<DescribedApplication> read(Fields file, Spots spots, Fields clients, Ask write,
            Set<String> secrets) {
        Protocol protocol = Protocols.of(write.method());
        if (file.has(KEY) && file.value(KEY) instanceof Yaml.Scalar) {
            return () -> {
                String name = file.word(KEY, SHIPPED.packed());
                Yaml document = SHIPPED.document(name).orElseThrow();
                return new ApplicationForms(Fields.of(SHIPPED.file(name), "", document, List.of(KEYS)), clients,
                        protocol, secrets).read(Spots.of(SHIPPED.file(name), document)::at);
            };
        }
        DescribedApplication inline = Forms.optional(file, KEY, key -> new ApplicationForms(file.fields(key, KEYS),
                clients, protocol, secrets).read(path -> spots.at(KEY + "." + path)))
                .orElse(DescribedApplication.PLAIN);
        return () -> inline;
    }

    private DescribedApplication read(UnaryOperator<String> places) {
        Forms.optional(fields, "operations", fields::fields).ifPresent(named -> named.keys().forEach(name -> {
            if (!NAME.matcher(name).matches() || name.equals(Measurement.MIX) || operations.size() == MAX) {
                throw named.error(name, "invalid operation. Declare at most " + MAX + ", each with a name such as"
                        + " 'login-batch'. The name 'mix' is reserved.");
            }
            add(name, named.fields(name, OPERATION), places.apply("operations." + name));
        }));
        Optional<String> watch = Forms.optional(fields, "watch", this::operationName);
        Optional<String> renewal = Forms.optional(fields, "renewal", this::operationName);
        if (watch.filter(name -> !protocol.overTls() || !declared.get(name).usesKey()
                || !declared.get(name).keeps().isEmpty()).isPresent()) {
            throw fields.error("watch", "a watch must be an HTTP request that uses ${key} and keeps nothing.");
        }
        if (renewal.filter(name -> declared.get(name).sources().isEmpty() || operations.get(name).answers().stream()
                .noneMatch(answer -> answer.is() == Answer.Kind.ABSENT)).isPresent()) {
            throw fields.error("renewal", "this operation must use a value that the grant keeps, and have an answer"
                    + " with 'is: absent' for an expired lease.");
        }
        List<String> names = Stream.concat(Application.PLAIN.names().stream(), operations.keySet().stream()).distinct()
                .filter(name -> !watch.equals(Optional.of(name))).toList();
        Map<String, String> quietLogs = new HashMap<>();
        Forms.optional(fields, "quietLogs", key -> fields.fields(key, "from", "to"))
                .ifPresent(change -> quietLogs.put(change.text("from"), change.text("to")));
        return new DescribedApplication(new Application(declared, mix(names), policy(names), renewal, watch),
                operations, quietLogs, Forms.optional(fields, "login", key -> login(fields.fields(key, LOGIN))));
    }

    private NamedOperation login(Fields own) {
        Set<String> known = new HashSet<>(secrets);
        List<SetUpStep> setup = steps(own, "setup", known);
        Ask ask = RequestForms.ask(sameProtocol(own), Forms.templatesByName(clients, "headers", secrets), known);
        return new NamedOperation(ask, answers(own, known), Map.of(), setup, List.of(), Optional.empty());
    }

    private String operationName(String key) {
        return fields.word(key, List.copyOf(operations.keySet()));
    }

    private void add(String name, Fields own, String place) {
        // Operations are set up only if they are used, so the secrets of one setup are not for the others.
        Set<String> known = new HashSet<>(secrets);
        List<SetUpStep> setup = steps(own, "setup", known);
        List<SetUpStep> teardown = steps(own, "teardown", new HashSet<>(known));
        Set<String> ofRevoke = new HashSet<>(known);
        known.addAll(OF_REQUEST);
        known.addAll(keepers.keySet());
        Ask ask = RequestForms.ask(sameProtocol(own), Forms.templatesByName(clients, "headers", secrets), known);
        List<String> used = ask.names().toList();
        List<String> sources = keepers.keySet().stream().filter(used::contains).map(keepers::get).distinct().toList();
        Map<String, Capture> keep = new LinkedHashMap<>();
        Forms.optional(own, "keep", own::fields).ifPresent(kept -> kept.keys().forEach(variable -> {
            if (known.contains(variable) || !NAME.matcher(variable).matches()) {
                throw kept.error(variable, "this variable is invalid or already defined. Choose another word.");
            }
            keep.put(variable, Capture.read(kept, variable));
            keepers.put(variable, name);
            ofRevoke.add(variable);
        }));
        known.removeIf(variable -> keepers.containsKey(variable) && !used.contains(variable));
        declared.put(name, new Application.Declared(place, List.copyOf(keep.keySet()), sources, used.contains("key")));
        operations.put(name, new NamedOperation(ask, answers(own, known), keep, setup, teardown,
                Forms.optional(own, "revoke", key -> step(own.fields(key, STEP.toArray(String[]::new)), ofRevoke))));
    }

    private List<Meaning> answers(Fields own, Set<String> known) {
        List<Meaning> answers = new ArrayList<>(own.has("answers") || !protocol.answers().isEmpty()
                ? SystemReader.meanings(own, known)
                : List.of(Meaning.SUCCESS));
        if (clients.has("answers")) {
            answers.addAll(SystemReader.meanings(clients, secrets));
        }
        return answers;
    }

    private List<SetUpStep> steps(Fields own, String key, Set<String> known) {
        return own.has(key) ? own.list(key, 1, MAX, STEP).stream().map(step -> step(step, known)).toList() : List.of();
    }

    private SetUpStep step(Fields own, Set<String> known) {
        SetUpStep step = SystemReader.step(sameProtocol(own), known);
        step.keep().keySet().forEach(name -> known.add(Template.SECRET + name));
        return step;
    }

    private Fields sameProtocol(Fields request) {
        if (RequestForms.protocol(request) != protocol) {
            throw request.error("ask", "this request must use the protocol of the system's writes, as in "
                    + protocol.example() + ".");
        }
        return request;
    }

    private Map<String, Double> mix(List<String> names) {
        if (!fields.has("mix")) {
            return Application.PLAIN.mix();
        }
        Fields weights = fields.fields("mix");
        if (weights.keys().isEmpty()) {
            throw fields.error("mix", "the mix is empty. Give weights such as {read: 9, write: 1}.");
        }
        weights.keys().forEach(name -> requireKnown(weights, name, name, names));
        weights.keys().forEach(name -> Forms.told(weights, name, weights.value(name).place(),
                () -> Application.weight(name, weights.text(name))));
        return Forms.told(fields, "mix", fields.value("mix").place(), () -> Application
                .weights(weights.keys().stream().collect(Collectors.toMap(name -> name, weights::text))));
    }

    private static void requireKnown(Fields where, String key, String name, List<String> names) {
        if (!names.contains(name)) {
            throw where.error(key, Application.unknown(name, names));
        }
    }

    private ClientPolicy policy(List<String> names) {
        ClientPolicy usual = ClientPolicy.DEFAULT;
        if (!fields.has("client")) {
            return usual;
        }
        Fields own = fields.fields("client", "timeout", "attemptTimeout", "retries", "backoff", "connectionLifetime",
                "sendOnce",
                "waitForNode", "renewAfter", "retryOn");
        List<String> sendOnce = ComposePlacement.oneOrMore(own, "sendOnce");
        sendOnce.forEach(name -> requireKnown(own, "sendOnce", name, names));
        return new ClientPolicy(
                own.has("timeout") ? own.duration("timeout", MILLISECOND, ClientPolicy.MAX_TIMEOUT) : usual.timeout(),
                own.has("attemptTimeout") ? own.duration("attemptTimeout", MILLISECOND, HOUR) : usual.attemptTimeout(),
                own.has("retries") ? (int) own.whole("retries", 0, ClientPolicy.MAX_RETRIES) : usual.retries(),
                Forms.optional(own, "backoff", key -> Forms.told(own, key, own.value(key).place(),
                        () -> ClientPolicy.Backoff.parse(own.text(key)))).orElse(usual.backoff()),
                own.has("connectionLifetime") ? own.duration("connectionLifetime", 0, HOUR) : usual.lifetime(),
                Set.copyOf(sendOnce), Forms.yes(own, "waitForNode"),
                own.has("renewAfter") ? own.share("renewAfter", 0.05, 0.95) : usual.renewAfter(), statuses(own));
    }

    private static Set<Integer> statuses(Fields client) {
        List<String> statuses = ComposePlacement.oneOrMore(client, "retryOn");
        statuses.stream().filter(status -> !status.matches("[45]\\d\\d")).findFirst().ifPresent(status -> {
            throw client.error("retryOn", "'" + status + "' is no error status. Use numbers from 400 to 599.");
        });
        return statuses.stream().map(Integer::valueOf).collect(Collectors.toUnmodifiableSet());
    }
}
