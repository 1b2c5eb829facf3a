package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.product.descriptor.Ask;
import dev.longhaul.chaos.product.descriptor.Redaction;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.Heard;
import dev.longhaul.chaos.product.request.SetupBranches;
import dev.longhaul.text.Warnings;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The logins that clients send beside the scheduled {@link Logins}. Like setup steps, they bypass the links. */
final class ClientLogin implements Login {
    private static final String ERROR = "error";
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);
    /** After a refusal, a node that hangs must not outlast the probe. */
    private static final Duration TOKEN_CHECK_TIMEOUT = Duration.ofSeconds(2);

    private final DescribedNodes cluster;
    private final List<List<SetUpStep>> logins;
    /** The recipients that have an open request, or whose latest one failed. A login tries them last. */
    private final Set<String> avoided = ConcurrentHashMap.newKeySet();
    private final LoginRefusals refusals;
    private final boolean canProbe;

    /** One place to which a setup step can go. */
    record Recipient(String label, int node, Map<String, String> variables, Sender sender) {}

    interface Sender {
        HttpAnswer send(Ask.HttpAsked asked, Duration within) throws IOException, InterruptedException;
    }

    ClientLogin(DescribedNodes cluster, List<List<SetUpStep>> logins) throws InterruptedException {
        this.cluster = cluster;
        this.logins = logins;
        refusals = cluster.logins.refusals;
        boolean allowed = cluster.system.procedures().clients().loginProbes();
        canProbe = allowed && logins.stream().noneMatch(ClientLogin::replacesItsCredential) && keepsSession();
        if (allowed && !canProbe) {
            Warnings.add("the login downtime of " + cluster.system.name() + " is not measured, because a further login"
                    + " would end the clients' session.");
        }
    }

    /** An existing cluster has only the secrets that its file supplies. */
    static boolean hasCredentials(DescribedNodes cluster, List<List<SetUpStep>> logins) {
        List<SetUpStep> steps = logins.stream().flatMap(List::stream).toList();
        return IntStream.range(0, steps.size()).allMatch(at -> steps.get(at).ask().secrets().allMatch(
                name -> cluster.secrets().containsKey(name) || keeps(steps.subList(0, at), name)));
    }

    /** A refresh token may be valid only once. */
    private static boolean replacesItsCredential(List<SetUpStep> login) {
        return IntStream.range(0, login.size()).anyMatch(at -> login.get(at).ask().secrets()
                .anyMatch(name -> keeps(login.subList(at, login.size()), name) && !keeps(login.subList(0, at), name)));
    }

    private static boolean keeps(List<SetUpStep> steps, String name) {
        return steps.stream().anyMatch(step -> step.captures().containsKey(name));
    }

    /** Some systems allow each user only one session. */
    private boolean keepsSession() throws InterruptedException {
        if (isRejected() || !logIn(List.of(), CHECK_TIMEOUT.toNanos()).isEmpty() || !isRejected()) {
            return true;
        }
        renewAll();
        return false;
    }

    private boolean isRejected() throws InterruptedException {
        try {
            Heard read = new DirectCall(cluster, cluster.clientEndpoints().get(0), readOfNothing(CHECK_TIMEOUT),
                    CHECK_TIMEOUT).send();
            return !read.said().ofTheKey() && endsSession(read.answer().status());
        } catch (IOException silent) {
            return false;
        }
    }

    @Override
    public boolean endsSession(int status) {
        return cluster.system.procedures().clients().expired().holds(HttpAnswer.of(status, ""), Map.of());
    }

    @Override
    public boolean canProbe() {
        return canProbe && refusal().isEmpty() && cluster.allowsLoginProbe();
    }

    @Override
    public Optional<String> refusal() {
        return refusals.finalReason();
    }

    @Override
    public void renew(Consumer<String> done) {
        inBackground(() -> renewAll() ? "" : ERROR, done);
    }

    private boolean renewAll() throws InterruptedException {
        for (List<SetUpStep> login : logins) {
            if (!Logins.renew(cluster, login)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void probe(List<Integer> nearest, long timeout, Consumer<String> done) {
        refusals.probeBegan();
        inBackground(() -> logIn(nearest, timeout), failure -> {
            refusals.probeEnded();
            done.accept(failure);
        });
    }

    /** Clients wait for the result, so there is one whatever happens. */
    private void inBackground(ClusterFailure.Blocking<String> attempt, Consumer<String> done) {
        cluster.logins.inBackground(() -> {
            String failure = ERROR;
            try {
                failure = attempt.call();
            } finally {
                done.accept(failure);
            }
        });
    }

    /** Sends each step until one recipient accepts it, and returns why the login failed, or nothing. */
    private String logIn(List<Integer> nearest, long timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout;
        Map<String, String> kept = new HashMap<>();
        SetupBranches branches = new SetupBranches(cluster.system.setUp());
        for (SetUpStep step : logins.stream().flatMap(List::stream).toList()) {
            String failure = branches.skips(step) ? "" : send(step, nearest, deadline, kept, branches);
            if (!failure.isEmpty()) {
                return failure;
            }
        }
        refusals.accepted();
        return "";
    }

    private String send(SetUpStep step, List<Integer> nearest, long deadline, Map<String, String> kept,
            SetupBranches branches) throws InterruptedException {
        Set<String> last = Set.copyOf(avoided);
        List<Recipient> recipients = cluster.recipients(step).stream()
                .sorted(Comparator.comparing((Recipient one) -> last.contains(one.label))
                        .thenComparing(one -> nearest.contains(one.node) ? nearest.indexOf(one.node) : nearest.size()))
                .toList();
        String status = "";
        String silence = "no endpoint";
        for (Recipient recipient : recipients) {
            long left = deadline - System.nanoTime();
            if (left < TimeUnit.MILLISECONDS.toNanos(1) || refusal().isPresent()) {
                break;
            }
            Map<String, String> values = new HashMap<>(recipient.variables);
            values.putAll(kept);
            avoided.add(recipient.label);
            try {
                HttpAnswer answer = recipient.sender.send(cluster.names.request(step.ask(), values),
                        Duration.ofNanos(left));
                if (branches.accept(step, answer, accept(step, answer, values, kept), values)) {
                    avoided.remove(recipient.label);
                    return "";
                }
                status = Logins.reason(cluster, step, answer);
                if (LoginRefusals.isRefusal(answer)) {
                    // Each further recipient would count toward a lockout.
                    noteRefusal(status, recipient.node);
                    return status;
                }
            } catch (IOException silent) {
                silence = System.nanoTime() >= deadline ? "timeout" : "refused";
            }
        }
        return refusal().orElse(status.isEmpty() ? silence : status);
    }

    /** A cluster that serves the clients' token has no outage, so it is the credential that no longer works. */
    private void noteRefusal(String reason, int node) throws InterruptedException {
        refusals.count(reason);
        List<Integer> refusingFirst = cluster.clientEndpoints().stream()
                .sorted(Comparator.comparing(endpoint -> endpoint != node)).toList();
        for (int endpoint : refusingFirst) {
            if (cluster.call(endpoint, readOfNothing(TOKEN_CHECK_TIMEOUT), TOKEN_CHECK_TIMEOUT)
                    .filter(Answer::ofTheKey).isPresent()) {
                refusals.giveUp(reason);
                return;
            }
        }
    }

    private static Transport.Call readOfNothing(Duration timeout) {
        return new Transport.Call.Get("longhaul-unwritten", false, timeout.toNanos());
    }

    private boolean accept(SetUpStep step, HttpAnswer answer, Map<String, String> values, Map<String, String> kept) {
        if (!step.until().holds(answer, values)
                || step.captures().values().stream().anyMatch(capture -> capture.from(answer).isEmpty())) {
            return false;
        }
        step.captures().forEach((name, capture) -> {
            Redaction.register(capture.from(answer));
            kept.put(Template.SECRET + name, capture.from(answer));
        });
        return true;
    }
}
