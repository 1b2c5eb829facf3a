package dev.longhaul.chaos.product.descriptor;

import com.fasterxml.jackson.core.JsonPointer;
import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.Condition.Statuses;
import dev.longhaul.chaos.product.descriptor.Operation.Kind;
import dev.longhaul.text.yaml.Fields;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the clients' operations, the setup steps and the leader request of a Compose project's file. */
public final class ComposeRequests {
    /** In setup steps and the leader request: the name of the service that receives the request. */
    public static final String SERVICE = "service";
    private static final String AT = "at";
    private static final String ANY = "any";
    private static final String[] WRITE = keys("version");
    private static final String[] READ = keys("value", "coded", "version", "absent", "consistency");
    private static final String[] DELETE = keys("absent");
    private static final String[] STEP = keys(AT, ANY, "restart", "restored", "within", "keep", "every", "if");
    private static final String[] LEADER = keys(AT);
    private static final long POLL_INTERVAL = 100_000_000;
    private static final long STEP_TIMEOUT = 120_000_000_000L;
    private static final int MAX_STEPS = 100;
    private static final Condition NOT_FOUND = Condition.of(List.of(new Statuses(404, 404)));
    private static final Operation UNWRITTEN = new Operation(Kind.GET, false,
            new Ask("GET", Template.of("/", List.of()), Map.of(), Template.of("", List.of())),
            List.of(Meaning.of(NOT_FOUND, Answer.Kind.UNKNOWN)));

    private final Fields file;
    private final Fields clients;
    private final ServicePlacement placement;
    private final Set<String> secrets;
    private final List<SetUpStep> steps = new ArrayList<>();
    private final List<List<Endpoint>> stepTargets = new ArrayList<>();

    /**
     * Reads the setup steps.
     *
     * @param secrets the variables that requests can use; the secrets that steps keep are added
     * @param clientNodes where a step without a target is sent
     */
    ComposeRequests(Fields file, Fields clients, ServicePlacement placement, Set<String> secrets,
            List<Integer> clientNodes) {
        this.file = file;
        this.clients = clients;
        this.placement = placement;
        this.secrets = secrets;
        if (file.has("setup")) {
            file.list("setup", 0, MAX_STEPS, List.of(STEP)).forEach(step -> addStep(step, clientNodes));
        }
    }

    private static String[] keys(String... own) {
        return Stream.of(RequestForms.ASK, RequestForms.CONDITION, List.of(own)).flatMap(List::stream)
                .toArray(String[]::new);
    }

    private Set<String> known(String... more) {
        return Stream.concat(secrets.stream(), Stream.of(more)).collect(Collectors.toSet());
    }

    private void addStep(Fields step, List<Integer> clientNodes) {
        if (step.has(AT) && step.has(ANY)) {
            throw step.error(ANY, "a step goes either to each service under 'at' or to one under 'any'. Keep one key.");
        }
        if (step.has(AT) || step.has(ANY) || runsInService(step)) {
            stepTargets.add(placement.endpoints(step, step.has(ANY) ? ANY : AT, needsPort(step)));
        } else {
            stepTargets.add(clientNodes.stream().map(node -> new Endpoint(node, ComposeStack.CLIENT_PORT)).toList());
        }
        Map<String, Capture> keep = Capture.all(step);
        Set<String> known = known(SERVICE);
        steps.add(new SetUpStep(step.has(AT) ? SetUpStep.At.EACH : SetUpStep.At.ANY, Forms.yes(step, "restart"),
                Forms.yes(step, "restored"), RequestForms.step(step, known), success(step, known),
                step.has("within") ? Forms.within(step) : STEP_TIMEOUT, keep, SetUpStep.interval(step),
                RequestForms.when(step, steps.isEmpty(), List.of())));
        keep.keySet().forEach(name -> secrets.add(Template.SECRET + name));
    }

    static boolean runsInService(Fields request) {
        return !RequestForms.isCurl(request) && request.text("ask").startsWith(Protocol.IN_SERVICE + " ");
    }

    /** Commands and client programs find a service by its node id. */
    private static boolean needsPort(Fields request) {
        return RequestForms.protocol(request).body(List.of()).isEmpty();
    }

    private static Condition success(Fields request, Set<String> known) {
        return RequestForms.condition(request, SystemReader.GOOD, known);
    }

    List<SetUpStep> steps() {
        return List.copyOf(steps);
    }

    List<List<Endpoint>> stepTargets() {
        return List.copyOf(stepTargets);
    }

    /** The request whose expected response means that the service is the leader. */
    Optional<Poll> leader() {
        return Forms.optional(file, "leader", key -> file.fields(key, LEADER))
                .map(leader -> new Poll(RequestForms.ask(leader, Map.of(), known(SERVICE)), POLL_INTERVAL,
                        success(leader, known(SERVICE)), Optional.empty()));
    }

    List<Endpoint> leaderTargets() {
        return Forms.optional(file, "leader", key -> file.fields(key, LEADER))
                .map(leader -> placement.endpoints(leader, AT, needsPort(leader))).orElse(List.of());
    }

    /** A write that gets any other response than the expected one may still have taken effect. */
    Operation write() {
        if (isTodo("write")) {
            return isTodo("read") ? UNWRITTEN : read();
        }
        Set<String> known = known("key", "value");
        return operation(Kind.PUT, false, entries("write", WRITE), known,
                write -> List.of(meaning(success(write, known), Answer.Kind.DONE, write, Optional.empty())));
    }

    /** Returns the write, the read, and the delete if the file has one. */
    Map<Kind, Operation> operations() {
        Map<Kind, Operation> all = new EnumMap<>(Map.of(Kind.PUT, write(), Kind.GET, read()));
        if (file.has("delete")) {
            all.put(Kind.DELETE, operation(Kind.DELETE, false, entries("delete", DELETE), known("key"), this::lookup));
        }
        return all;
    }

    private List<Fields> entries(String key, String[] keys) {
        return RequestStep.entries(file, key, List.of(keys));
    }

    /** A draft's missing request gets a stand-in, which {@code ComposeProof} never sends. */
    private boolean isTodo(String key) {
        return !file.has(key) && DraftMode.isOn();
    }

    Operation read() {
        if (isTodo("read")) {
            return write();
        }
        List<Fields> entries = entries("read", READ);
        boolean strict = entries.stream().allMatch(read -> !read.has("consistency")
                || read.word("consistency", List.of("linearizable", "local")).equals("linearizable"));
        // A request returns the value unless it keeps something, or another one is certain to follow it.
        return operation(Kind.GET, strict, entries, known("key"), read -> read.has("keep")
                || entries.stream().skip(entries.indexOf(read) + 1L).anyMatch(later -> !later.has(RequestForms.IF))
                        ? lookup(read)
                        : value(read));
    }

    private List<Meaning> lookup(Fields request) {
        return List.of(absent(request), Meaning.of(success(request, known("key")), Answer.Kind.DONE));
    }

    private Meaning absent(Fields request) {
        return meaning(request.has("absent")
                ? RequestForms.condition(request.fields("absent", RequestForms.CONDITION.toArray(String[]::new)),
                        List.of(), known("key"))
                : NOT_FOUND, Answer.Kind.ABSENT, request, Optional.empty());
    }

    private List<Meaning> value(Fields read) {
        JsonPointer place = RequestForms.placeOrBody(read, "value").orElse(JsonPointer.empty());
        Condition found = success(read, known("key"));
        Condition empty = new Condition(found.statuses(), place.matches()
                ? Optional.of(Pattern.compile("\\A\\s*\\z"))
                : found.text(), found.has(), place.matches() ? found.where() : withEmpty(found.where(), place),
                found.same(), found.sizes());
        return List.of(absent(read), meaning(empty, Answer.Kind.ABSENT, read, Optional.empty()),
                meaning(found, Answer.Kind.DONE, read, Optional.of(place)));
    }

    private static Map<JsonPointer, Template> withEmpty(Map<JsonPointer, Template> where, JsonPointer place) {
        Map<JsonPointer, Template> all = new HashMap<>(where);
        all.put(place, Template.of("", List.of()));
        return all;
    }

    private static Meaning meaning(Condition when, Answer.Kind kind, Fields request, Optional<JsonPointer> value) {
        // Commands end their output with a line break.
        Meaning.Coded coded = request.has("coded")
                ? Forms.constant(request, "coded", Meaning.Coded.class)
                : Meaning.Coded.LINE;
        return new Meaning(when, kind, value, coded, RequestForms.place(request, "version"), Optional.empty(), false,
                Optional.empty());
    }

    private Operation operation(Kind kind, boolean strict, List<Fields> entries, Set<String> known,
            Function<Fields, List<Meaning>> meanings) {
        entries.stream().filter(ComposeRequests::runsInService).findFirst().ifPresent(request -> {
            throw request.error("ask", "EXEC runs inside a service, so no link would delay it. Use RUN, which runs the"
                    + " command in each client's region.");
        });
        Set<String> remembered = isTodo("write") ? Set.of() : RequestStep.rememberedBy(entries("write", WRITE));
        List<RequestStep> requests = RequestStep.read(kind, entries, Forms.templatesByName(clients, "headers", secrets),
                known, remembered, request -> Optional.of(RequestForms.protocol(request).answers())
                        .filter(own -> !own.isEmpty()).orElseGet(() -> meanings.apply(request)));
        // A remembered ID stands for its key.
        List<String> used = requests.stream()
                .flatMap(step -> Stream.concat(step.ask().names(), step.remembered().stream()))
                .map(name -> remembered.contains(name) ? "key" : name).toList();
        Stream.of("key", "value").filter(known::contains).filter(name -> !used.contains(name)).findFirst()
                .ifPresent(name -> {
                    throw entries.get(entries.size() - 1).error("ask",
                            "the request does not use ${" + name + "}. Add it.");
                });
        return new Operation(kind, strict, requests);
    }
}
