package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.container.EngineException;
import dev.longhaul.chaos.container.compose.ComposeStack;
import dev.longhaul.chaos.container.compose.RunningPlatform;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.ComposeRequests;
import dev.longhaul.chaos.product.descriptor.Protocol;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Releases on Kubernetes. The nodes are Longhaul's own, and the system runs in pods that come, go and move. */
final class KubernetesDeployment extends ProjectDeployment implements RunningPlatform.Listener {
    private static final Duration SECRET_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ATTEMPT = Duration.ofSeconds(10);

    final RunningPlatform platform;
    private final Map<String, Thread> restarts = new ConcurrentHashMap<>();
    private volatile List<Integer> members = List.of();

    KubernetesDeployment(ClusterNames names) {
        super(names);
        platform = project.platform().orElseThrow();
    }

    @Override
    void runSteps() throws InterruptedException {
        try {
            platform.start(this, this::allRun);
            project.acceptWiring();
            platform.install();
            super.runSteps();
            // A fault in a cluster that lacks a pod would count against the product.
            platform.awaitReady();
        } catch (EngineException failed) {
            throw new SystemFailure(
                    Reason.own(system.name() + " did not start: ").then(failed.reason().map(this::shown)));
        }
        awaitSecrets(any -> true, SECRET_TIMEOUT.toNanos(), "did not start", this::allRun);
    }

    @Override
    void checkRequests() throws InterruptedException {
        awaitSecrets(any -> true, SECRET_TIMEOUT.toNanos(), "cannot send its requests", this::allRun);
        super.checkRequests();
    }

    @Override
    boolean allRun() {
        platform.stuck().ifPresent(why -> failed(Reason.quoted(shown(why)), null));
        return super.allRun();
    }

    @Override
    public void rehearse() {
        super.rehearse();
        ClusterFailure.ofEngine(platform::beginNotes);
        members();
    }

    /** Replaces the predicted values of Secrets, because a chart draws new passwords for its installation. */
    void readSecrets() {
        file.values().keySet().forEach(name -> platform.secret(name).ifPresent(value -> names.keep(name, value)));
    }

    private void awaitSecrets(Predicate<String> needed, long timeout, String trouble, BooleanSupplier goesOn)
            throws InterruptedException {
        long begun = System.nanoTime();
        for (String name : file.values().keySet()) {
            for (; needed.test(Template.SECRET + name) && platform.secret(name).isEmpty(); Thread
                    .sleep(POLL_MILLIS)) {
                if (!goesOn.getAsBoolean() || System.nanoTime() - begun > timeout || names.givesUp(begun, 0)) {
                    throw new SystemFailure(
                            Reason.own(system.name() + " " + trouble + ": the cluster has no Secret for ${secret."
                                    + name + "}. Check the Secret's name and key."));
                }
            }
        }
        readSecrets();
    }

    @Override
    Map<String, String> variables(Endpoint target) {
        readSecrets();
        Map<String, String> values = names.of(Math.max(0, target.node()));
        values.put(ComposeRequests.SERVICE, label(target));
        return values;
    }

    /** The pods that a target means at this moment, with their nodes. */
    @Override
    Stream<Endpoint> resolve(Endpoint target) {
        return target.isPod() ? platform.pods(target.pod()).stream().map(target::at) : Stream.of(target);
    }

    @Override
    List<Endpoint> candidates() {
        return file.leaderAt().stream().flatMap(this::resolve).toList();
    }

    @Override
    void ask(SetUpStep step, List<Endpoint> targets, String trouble, BooleanSupplier goesOn)
            throws InterruptedException {
        awaitSecrets(step.ask().names().toList()::contains, step.within(), trouble, goesOn);
        if (step.at() != SetUpStep.At.EACH) {
            askAny(step, targets, Set.of(), trouble, goesOn);
            return;
        }
        for (Endpoint target : targets) {
            // A StatefulSet may create its next pod only after the step has made the previous one ready.
            Set<String> done = new HashSet<>();
            BooleanSupplier unfinished = () -> done.size() < platform.replicas(target.pod())
                    || resolve(target).anyMatch(pod -> !done.contains(label(pod)));
            while (unfinished.getAsBoolean()) {
                try {
                    done.add(askAny(step, List.of(target), done, trouble,
                            () -> goesOn.getAsBoolean() && unfinished.getAsBoolean()));
                } catch (SystemFailure failed) {
                    // A Deployment's old pod may disappear without a response.
                    if (unfinished.getAsBoolean()) {
                        throw failed;
                    }
                }
            }
        }
    }

    /** Looks for the pods again before each attempt, and returns the one that gave the expected response. */
    private String askAny(SetUpStep step, List<Endpoint> targets, Set<String> skipped, String trouble,
            BooleanSupplier goesOn) throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        AtomicReference<Endpoint> current = new AtomicReference<>();
        Supplier<Endpoint> next = () -> {
            List<Endpoint> left = targets.stream().flatMap(this::resolve).filter(one -> !skipped.contains(label(one)))
                    .toList();
            current.set(left.isEmpty() ? targets.get(0) : left.get(attempts.get() % left.size()));
            return current.get();
        };
        next.get();
        setUp.through((any, asked, within) -> {
            attempts.incrementAndGet();
            return send(current.get(), asked, limit(asked, within));
        }, any -> label(current.get())).ask(step, List.of(0), any -> variables(next.get()), trouble, goesOn);
        return label(current.get());
    }

    /** After a fault, a connection may lead to a pod that is gone. It must not use up the step's whole time. */
    private Duration limit(HttpAsked asked, Duration left) {
        return isUsable() && !asked.method().equals(Protocol.IN_SERVICE) && left.compareTo(ATTEMPT) > 0
                ? ATTEMPT
                : left;
    }

    /** A request to a pod enters at the pod's own node, so it crosses no link. */
    @Override
    HttpAnswer send(Endpoint target, HttpAsked asked, Duration within) throws IOException, InterruptedException {
        if (target.node() < 0) {
            throw new IOException(platform.pods(target.pod()).isEmpty()
                    ? "the cluster has no pod of this name or workload"
                    : "the pod is not running");
        }
        try {
            if (asked.method().equals(Protocol.IN_SERVICE)) {
                String script = platform.inPod(target.pod(), target.container(), List.of("/bin/sh", "-c", asked.path()))
                        .stream().map(Template::shellWord).collect(Collectors.joining(" "));
                return send(target.node(), new HttpAsked(asked.method(), script, asked.headers(), asked.body()),
                        within);
            }
            String port = target.port().equals(ComposeStack.CLIENT_PORT)
                    ? target.port()
                    : Integer.toString(platform.entry(target.pod(), Integer.parseInt(target.port())));
            return connector.ask(ground.reached(target.node(), port), asked, within);
        } catch (EngineException unreachable) {
            throw new IOException(unreachable.getMessage(), unreachable);
        }
    }

    @Override
    Optional<String> fatalExit(int node) {
        return Optional.of("the node " + names.label(node) + " exited.");
    }

    @Override
    public Optional<Reason> unhealthy() {
        return super.unhealthy().or(
                () -> platform.unready().map(what -> what.map(this::shown).then(Reason.own(", and did not recover"))));
    }

    @Override
    public void requireOwnParts() {
        platform.broken().ifPresent(what -> {
            throw new ClusterFailure(Reason.own("the platform under the product did not recover: ")
                    .then(what.map(this::shown)));
        });
    }

    /** The pods that make up the product: those under {@code leader.at}, or else those behind the clients' Service. */
    List<Endpoint> productPods() {
        return file.leaderAt().isEmpty()
                ? platform.backends().stream().map(new Endpoint(-1, ComposeStack.CLIENT_PORT)::at).toList()
                : candidates();
    }

    /** The workers that had the product's pods when the cluster was last whole. */
    List<Integer> members() {
        if (members.isEmpty() || platform.unready().isEmpty() && members.stream().noneMatch(platform::isStopped)) {
            members = productPods().stream().map(Endpoint::node).filter(node -> node >= 0).distinct().sorted().toList();
        }
        return members.isEmpty() ? file.allEndpoints() : members;
    }

    @Override
    public Optional<OperatorRequests> operatorRequests() {
        return Optional.of(new KubernetesOperator(this));
    }

    @Override
    public void started(String pod) {
        if (isUsable()) {
            Optional.ofNullable(restarts.get(pod)).ifPresent(Thread::interrupt);
            restarts.put(pod, inBackground("longhaul-restart-" + pod, () -> {
                try {
                    runRestartSteps(target -> resolve(target).filter(one -> one.pod().equals(pod)).findFirst(),
                            () -> true);
                } catch (SystemFailure | ClusterFailure failed) {
                    note(RunEvent.Note.Kind.CHANGE, Reason.of(failed), List.of());
                } catch (InterruptedException superseded) {
                    // The pod has started again, or the cluster has ended.
                }
            }));
        }
    }

    @Override
    public void note(RunEvent.Note.Kind kind, Reason text, List<RunEvent.Resource> resources) {
        observer.ifPresent(told -> told.note(kind, kind == RunEvent.Note.Kind.ACCESS ? text : text.map(this::shown),
                resources.stream().map(one -> one.map(this::shown)).toList()));
    }

    @Override
    public void warn(String text) {
        System.err.println("Warning: " + shown(text));
    }

    @Override
    public void secret(String value) {
        names.hide(value);
    }

    @Override
    public void failed(String why) {
        observer.ifPresent(told -> told.failed(new ClusterFailure(shown(why))));
    }

    @Override
    public void end() {
        restarts.values().forEach(Thread::interrupt);
        super.end();
    }
}
