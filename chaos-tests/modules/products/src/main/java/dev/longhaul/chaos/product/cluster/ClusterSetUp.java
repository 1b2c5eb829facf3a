package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;

/** Makes a started cluster usable: waits until its nodes are ready, and asks for what it needs once. */
public final class ClusterSetUp {
    private static final long PAUSE_MILLIS = 50;
    private static final long LOGIN_PAUSE_MILLIS = 500;
    private static final int MOST_SHOWN = 200;
    private static final long LONGEST_REQUEST = 600_000_000_000L;
    /** A login is repeated during faults, when a node that hangs must not keep it from the others. */
    private static final long LONGEST_LOGIN = 10_000_000_000L;

    private final SystemDescriptor system;
    private final ClusterNames names;
    private final List<InetSocketAddress> nodes;
    private final Sender sender;
    private final IntFunction<String> labels;

    /** Sends a request to the recipient with this number. */
    public interface Sender {
        HttpAnswer send(int recipient, HttpAsked asked, Duration within) throws IOException, InterruptedException;
    }

    /** @param nodes where each answers clients */
    ClusterSetUp(SystemDescriptor system, ClusterNames names, List<InetSocketAddress> nodes, Connector connector) {
        this(system, names, nodes, (node, asked, within) -> connector.ask(nodes.get(node), asked, within),
                names::label);
    }

    private ClusterSetUp(SystemDescriptor system, ClusterNames names, List<InetSocketAddress> nodes, Sender sender,
            IntFunction<String> labels) {
        this.system = system;
        this.names = names;
        this.nodes = List.copyOf(nodes);
        this.sender = sender;
        this.labels = labels;
    }

    /** Returns a setup whose recipients are not the nodes. */
    public ClusterSetUp through(Sender other, IntFunction<String> recipients) {
        return new ClusterSetUp(system, names, nodes, other, recipients);
    }

    /**
     * Sets up a new cluster, whose nodes are ready; what it is told to keep is in the names from then on.
     *
     * @param goesOn false as soon as waiting is in vain, as a node has ended
     * @throws SystemFailure naming the step, if a node does not answer as it should
     */
    public void run(BooleanSupplier goesOn) throws InterruptedException {
        for (SetUpStep step : system.setUp()) {
            ask(step, "setup failed", goesOn);
        }
    }

    /**
     * Waits until what a fault has taken away is there again.
     *
     * @param goesOn false as soon as waiting is in vain
     * @throws SystemFailure if it is not there in time
     */
    void restored(BooleanSupplier goesOn) throws InterruptedException {
        for (SetUpStep step : system.setUp()) {
            if (step.restored()) {
                ask(step, "did not recover after the fault", goesOn);
            }
        }
    }

    void ask(SetUpStep step, String trouble, BooleanSupplier goesOn) throws InterruptedException {
        if (step.at() != SetUpStep.At.EACH) {
            ask(step, names.firstVoter(), trouble, goesOn);
            return;
        }
        for (int node = 0; node < nodes.size(); node++) {
            ask(step, node, trouble, goesOn);
        }
    }

    /** Sends the join requests of each node that has any to the first voter, with that node's variables. */
    void admit(BooleanSupplier goesOn) throws InterruptedException {
        for (int node = 0; node < nodes.size(); node++) {
            Map<String, String> values = names.of(node);
            for (SetUpStep step : names.roleSetup(node).join()) {
                ask(step, inTurn(step, names.firstVoter()), asked -> values,
                        "did not add " + ClusterNames.node(node) + " as a " + names.role(node).text(), goesOn);
            }
        }
    }

    /**
     * Waits until a node is ready.
     *
     * @param goesOn false as soon as waiting is in vain, as the node has ended
     */
    void ready(int node, BooleanSupplier goesOn) throws InterruptedException {
        SetUpStep ready = names.roleSetup(node).ready().orElse(system.ready());
        // A node with a fill may be ready only after a long transfer. Whoever waits for it has a deadline.
        ask(names.isFilled() ? ready.withinAtLeast(Duration.ofDays(1).toNanos()) : ready, node, "did not become ready",
                goesOn);
    }

    /** Sends a request of a replacement, which has the variables of the replaced node. */
    void about(int replaced, SetUpStep step, int recipient) throws InterruptedException {
        ask(step, List.of(recipient), asked -> names.of(replaced), "did not replace " + names.label(replaced),
                () -> true);
    }

    /** Waits until a node that has started again is ready, and gives it what it needs before it serves. */
    void again(int node, BooleanSupplier goesOn, ObjLongConsumer<SetUpStep> done) throws InterruptedException {
        ready(node, goesOn);
        for (SetUpStep step : system.setUp()) {
            if (step.restart()) {
                long begun = System.nanoTime();
                ask(step, node, "setup failed after a restart", goesOn);
                done.accept(step, begun);
            }
        }
    }

    /**
     * Asks until the answer is as it should be.
     *
     * @param first is asked; where it may be any, the others after it
     * @throws SystemFailure if it is not and nothing goes on, or in time
     */
    void ask(SetUpStep step, int first, String trouble, BooleanSupplier goesOn) throws InterruptedException {
        ask(step, inTurn(step, first), trouble, goesOn);
    }

    private List<Integer> inTurn(SetUpStep step, int first) {
        return IntStream.range(first, first + (step.at() == SetUpStep.At.ANY ? nodes.size() : 1))
                .mapToObj(node -> node % nodes.size()).toList();
    }

    /** Asks these nodes in turn until one gives the expected response. */
    void ask(SetUpStep step, List<Integer> candidates, String trouble, BooleanSupplier goesOn)
            throws InterruptedException {
        ask(step, candidates, names::of, trouble, goesOn);
    }

    void ask(SetUpStep step, List<Integer> candidates, IntFunction<Map<String, String>> variables,
            String trouble, BooleanSupplier goesOn) throws InterruptedException {
        if (names.branches().skips(step)) {
            step.captures().keySet().stream().filter(name -> !names.secrets().containsKey(Template.SECRET + name))
                    .forEach(name -> names.keep(name, ""));
            return;
        }
        if (names.trace().filter(trace -> candidates.stream()
                .anyMatch(one -> trace.replays(step, labels.apply(one), () -> variables.apply(one)))).isPresent()) {
            return;
        }
        int node = candidates.get(0);
        HttpAsked asked = names.request(step.ask(), variables.apply(node));
        long begun = System.nanoTime();
        String last = "none";
        int status = 0;
        long limit = step.within();
        for (long left = step.within(); left > 0; left = step.within() - (System.nanoTime() - begun)) {
            Map<String, String> values = variables.apply(node);
            asked = names.request(step.ask(), values);
            try {
                Optional<HttpAnswer> unexpected = attempt(step, node, values, left);
                if (unexpected.isEmpty()) {
                    return;
                }
                HttpAnswer answer = unexpected.get();
                status = answer.status();
                last = step.keep().isEmpty() ? shown(answer) : step.outline(answer);
            } catch (IOException silent) {
                // an answer that the end of the time cut off says less than the one before
                if (status == 0 || System.nanoTime() - begun < step.within()) {
                    last = "none (" + (silent.getMessage() == null ? silent : silent.getMessage()) + ")";
                }
            }
            if (!goesOn.getAsBoolean()) {
                throw new SystemFailure(Reason.own(system.name() + " " + trouble + ": a node exited unexpectedly"));
            }
            if (names.givesUp(begun, status)) {
                limit = Duration.ofNanos(System.nanoTime() - begun).withNanos(0).toNanos();
                break;
            }
            node = candidates.get((candidates.indexOf(node) + 1) % candidates.size());
            Thread.sleep(step.every() > 0 ? LOGIN_PAUSE_MILLIS : PAUSE_MILLIS);
        }
        throw new SystemFailure(Reason.own(system.name() + " " + trouble + ": " + labels.apply(node)
                + " did not give the expected response").quoting(" to " + shown(step, asked) + " within "
                        + BigDecimal.valueOf(limit, 9).stripTrailingZeros().toPlainString() + " s. Last response: "
                        + names.withoutSecrets(last)
                        + (limit < step.within() ? ". If the step only needs more time, try again." : "")));
    }

    /** The start of a command may not identify its step. */
    private String shown(SetUpStep step, HttpAsked asked) {
        int number = step.indexIn(system.setUp()) + 1;
        String text = names.withoutSecrets(asked.toString());
        return number > 0 && text.endsWith("...") ? text + " (setup[" + number + "])" : text;
    }

    /** Returns the response, unless it ends the step. */
    private Optional<HttpAnswer> attempt(SetUpStep step, int node, Map<String, String> values, long left)
            throws IOException, InterruptedException {
        HttpAsked asked = names.request(step.ask(), values);
        try {
            HttpAnswer answer = sender.send(node, asked,
                    Duration.ofNanos(Math.min(left, step.every() > 0 ? LONGEST_LOGIN : LONGEST_REQUEST)));
            boolean accepted = names.accept(step, answer, values);
            names.trace().ifPresent(trace -> trace.answered(step, labels.apply(node), asked, answer, accepted));
            return accepted ? Optional.empty() : Optional.of(answer);
        } catch (IOException silent) {
            names.trace().ifPresent(trace -> trace.unanswered(step, labels.apply(node), asked, silent));
            throw silent;
        }
    }

    /** An answer for people, without secrets. */
    String shown(HttpAnswer answer) {
        String body = names.redaction().quote(answer.body()).replaceAll("\\s+", " ").strip();
        return "status " + answer.status()
                + (body.isEmpty() ? "" : " " + body.substring(0, Math.min(MOST_SHOWN, body.length())));
    }
}
