package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.chaos.container.Ran;
import dev.longhaul.chaos.container.compose.Secrets;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Capture;
import dev.longhaul.chaos.product.descriptor.Forms;
import dev.longhaul.chaos.product.descriptor.Procedures;
import dev.longhaul.chaos.product.descriptor.Protocol;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.RequestForms;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemReader;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.descriptor.WrittenSecrets;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the requests and commands of operator steps, in the syntax of the descriptor's setup. */
class DescribedOperator implements OperatorRequests {

    static final String NO_SUCH_TEXT = "none of the descriptor's 'files' has this text. Copy it exactly, without"
            + " variables.";
    private static final String RUN = "run";
    private static final String ASK = "ask";
    private static final int MAX_CHANGES = 20;
    private static final int MIN_SECRET = 6;

    private final DescribedNodes cluster;
    private final ClusterNames names;
    private final Map<Integer, InetSocketAddress> members;
    /** A placeholder for each secret that a checked step will keep. */
    private final Map<String, String> promised = new HashMap<>();

    /** @param members where each of the product's nodes takes requests */
    DescribedOperator(DescribedNodes cluster, Map<Integer, InetSocketAddress> members) {
        this.cluster = cluster;
        this.members = members;
        names = cluster.names;
    }

    @Override
    public Optional<Fields> procedure(String name) {
        return Optional.ofNullable(cluster.system.procedures().named().get(name));
    }

    @Override
    public List<Integer> members() {
        return members.keySet().stream().sorted().toList();
    }

    @Override
    public String name(int node) {
        return names.label(node);
    }

    Map<String, String> variables(int node, IntPredicate running) {
        Map<String, String> values = names.of(node);
        names.lists(node, other -> other == node || other >= cluster.nodes.size() || running.test(other))
                .forEach((list, text) -> values.put("running." + list, text));
        return values;
    }

    @Override
    public void check(Fields step) {
        Map<String, String> values = variables(members().get(0), any -> true);
        promised.forEach(values::putIfAbsent);
        read(cluster.system, step, values).forEach(name -> promised.put(Template.SECRET + name, ""));
        Stream.of("environment", "headers").forEach(key -> texts(step, key, values).forEach((name, value) -> {
            if ((Secrets.isName(name) || name.matches("(?i).*(auth|licen).*")) && value.length() >= MIN_SECRET) {
                names.hide(value);
            }
        }));
    }

    /** Reads every key of a step, and returns the names of the secrets that it keeps. */
    static Set<String> read(SystemDescriptor system, Fields step, Map<String, String> values) {
        WrittenSecrets.in(step.document()).forEach(Redaction::register);
        command(step, values);
        prints(step);
        words(step, "arguments", values);
        Stream.of("files", "environment").forEach(key -> texts(step, key, values));
        for (Fields change : changes(step)) {
            change.text("from");
            Forms.template(change, "to", values.keySet());
        }
        return step.has(ASK) ? request(system, step, values).keep().keySet() : Set.of();
    }

    private static SetUpStep request(SystemDescriptor system, Fields step, Map<String, String> values) {
        Protocol protocol = RequestForms.protocol(step);
        if (!system.protocols().contains(protocol)) {
            throw step.error(ASK, system.name() + " has no other " + protocol.name()
                    + " request, so Longhaul cannot send one. Use 'run'.");
        }
        return new SetUpStep(SetUpStep.At.FIRST, false, false, RequestForms.step(step, values.keySet()),
                RequestForms.condition(step, SystemReader.GOOD, values.keySet()), 0, Capture.all(step), 0);
    }

    private static List<String> command(Fields step, Map<String, String> values) {
        if (step.has(RUN) && !(step.value(RUN) instanceof Yaml.Sequence list && !list.items().isEmpty())) {
            throw step.error(RUN, "must be a list: the program, followed by its arguments");
        }
        return words(step, RUN, values);
    }

    private static Optional<Pattern> prints(Fields step) {
        return Forms.optional(step, "prints", key -> Forms.pattern(step, key));
    }

    private static List<String> words(Fields step, String key, Map<String, String> values) {
        return Forms.templates(step, key, values.keySet()).stream().map(word -> word.with(values)).toList();
    }

    static Map<String, String> texts(Fields step, String key, Map<String, String> values) {
        Map<String, String> texts = new HashMap<>();
        Forms.templatesByName(step, key, values.keySet()).forEach((name, text) -> texts.put(name, text.with(values)));
        return texts;
    }

    static List<Fields> changes(Fields step) {
        return step.has("change") ? step.list("change", 1, MAX_CHANGES, List.of("from", "to")) : List.of();
    }

    @Override
    public Optional<String> attempt(Fields step, int node, int recipient, IntPredicate running, Duration timeout)
            throws InterruptedException {
        names.hideWritten(step.document());
        Map<String, String> values = variables(node, running);
        if (step.has(ASK)) {
            return send(request(cluster.system, step, values), recipient, values, timeout);
        }
        try {
            Ran ran = run(node, command(step, values), timeout);
            boolean done = ran.good()
                    && prints(step).map(said -> said.matcher(ran.printed().strip()).find()).orElse(true);
            return done ? Optional.empty() : Optional.of("the command " + DescribedStep.told(ran, names));
        } catch (ClusterFailure failed) {
            return Optional.of(cluster.shown(failed.getMessage()));
        }
    }

    Ran run(int node, List<String> command, Duration timeout) throws InterruptedException {
        return cluster.ground.run(node, command, timeout);
    }

    HttpAnswer ask(int node, HttpAsked asked, Duration timeout) throws IOException, InterruptedException {
        return cluster.connector.ask(members.getOrDefault(node, cluster.nodes.get(node)), asked, timeout);
    }

    private Optional<String> send(SetUpStep step, int node, Map<String, String> values, Duration timeout)
            throws InterruptedException {
        try {
            HttpAnswer answer = ask(node, names.request(step.ask(), values), timeout);
            if (names.accept(step, answer, values)) {
                return Optional.empty();
            }
            // A response that the step would keep may have a secret that Longhaul does not know yet.
            return Optional.of(name(node) + " responded with "
                    + (step.keep().isEmpty() ? cluster.setUp.shown(answer) : step.outline(answer)));
        } catch (IOException silent) {
            return Optional.of(name(node) + " did not respond ("
                    + cluster.shown(Objects.toString(silent.getMessage(), silent.toString())) + ")");
        }
    }

    @Override
    public LaunchChange change(Fields step, int node, IntPredicate running, LaunchChange earlier) {
        names.hideWritten(step.document());
        Map<String, String> values = variables(node, running);
        Map<String, String> environment = new HashMap<>(earlier.environment());
        environment.putAll(texts(step, "environment", values));
        Map<String, String> files = new HashMap<>(earlier.files());
        files.putAll(texts(step, "files", values));
        for (Fields change : changes(step)) {
            cluster.launch(node).files().forEach(files::putIfAbsent);
            String from = change.text("from");
            String to = Forms.template(change, "to", values.keySet()).with(values);
            if (files.values().stream().noneMatch(text -> text.contains(from))) {
                throw change.error("from", NO_SUCH_TEXT);
            }
            files.replaceAll((path, text) -> text.replace(from, to));
        }
        return new LaunchChange(earlier.image(),
                step.has("arguments") ? words(step, "arguments", values) : earlier.arguments(), environment, files);
    }

    @Override
    public Optional<String> transfer(int leader, int successor, Duration timeout) throws InterruptedException {
        if (cluster.system.procedures().transfer().isEmpty()) {
            return Optional.of(
                    cluster.system.name() + " has no way to hand over leadership. Add a procedure named 'step-down'");
        }
        Procedures.Transfer transfer = cluster.system.procedures().transfer().get();
        Optional<String> failure = transfer.target().isEmpty()
                ? Optional.empty()
                : send(transfer.target().get(), successor, names.of(successor), timeout);
        return failure.isPresent() ? failure : send(transfer.leader(), leader, names.of(leader), timeout);
    }

    @Override
    public String renew(int node) {
        return cluster.system.packaging().placesNodes() ? OperatorRequests.super.renew(node) : names.renew(node);
    }
}
