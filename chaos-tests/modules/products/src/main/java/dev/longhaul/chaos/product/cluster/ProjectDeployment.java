package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.container.compose.RunningProject;
import dev.longhaul.chaos.container.compose.RunningProject.State;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.ComposeFile;
import dev.longhaul.chaos.product.descriptor.ComposeFile.Endpoint;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.Requirements;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.SetupTrace;
import dev.longhaul.chaos.product.request.UnverifiedTls;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster that its own files start. This class runs the setup steps, keeps the logs and explains failures. */
abstract class ProjectDeployment extends DescribedNodes {
    /** Health conditions and init containers can hold a service back for minutes. */
    private static final long START_TIMEOUT = TimeUnit.MINUTES.toNanos(5);
    private static final long RECOVERY_TIMEOUT = TimeUnit.SECONDS.toNanos(90);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    static final long POLL_MILLIS = 200;

    final ComposeFile file;
    final RunningProject project;
    final LeaderRequest leader = new LeaderRequest(this);
    private final FutureTask<Void> steps = new FutureTask<>(() -> {
        runSteps();
        return null;
    });
    private final AtomicBoolean stepsStarted = new AtomicBoolean();
    private final Map<Integer, ServiceWatch> watches = new ConcurrentSkipListMap<>();
    /** The services that have recovered only when they answer a read. */
    private volatile List<Integer> readable = List.of();
    private volatile ClusterLogs logs;
    private volatile boolean usable;
    /** Why a service failed before the first fault. It explains every later failure of the setup. */
    private volatile Optional<Reason> firstFailure = Optional.empty();

    ProjectDeployment(ClusterNames names) {
        super(names, Optional.of(names.system().requirements()).filter(Requirements::tls)
                .map(tls -> UnverifiedTls.context()));
        file = system.compose().orElseThrow();
        project = ground.project().orElseThrow();
        logs = new ClusterLogs(names, Optional.empty());
    }

    /** Sends a step until the targets have given the expected response. */
    abstract void ask(SetUpStep step, List<Endpoint> targets, String trouble, BooleanSupplier goesOn)
            throws InterruptedException;

    /** Sends one request, without link latency. */
    abstract HttpAnswer send(Endpoint target, HttpAsked asked, Duration within)
            throws IOException, InterruptedException;

    /** Where the leader request goes at this moment. */
    abstract List<Endpoint> candidates();

    /** Says why the unexpected exit of a node ends the run; empty if it is a result of the product. */
    abstract Optional<String> fatalExit(int node);

    String label(Endpoint target) {
        return target.isPod() ? target.pod() : names.label(target.node());
    }

    Map<String, String> variables(Endpoint target) {
        return names.of(target.node());
    }

    @Override
    public void keepLogs(Optional<Path> run, String cluster) {
        logs = new ClusterLogs(names,
                run.map(at -> at.resolve("logs").resolve(cluster + "-" + ClusterLogs.fileName(system.name()))));
    }

    @Override
    public Optional<String> explain(int process) {
        return Optional.of(logs.explain(process) + hints());
    }

    @Override
    public Consumer<String> log(int process) {
        return logs.nextStart(process);
    }

    /** Before the setup has ended, a log may have secrets that Longhaul does not know yet. */
    @Override
    public String lastError(int process) {
        return usable ? logs.lastError(process) : "";
    }

    private String hints() {
        return project.hints().stream().map(hint -> "\n  " + names.redaction().apply(hint))
                .collect(Collectors.joining());
    }

    @Override
    public boolean asksByPrograms() {
        return system.program().isPresent();
    }

    /** The runtime ignores the launch. */
    @Override
    public Launch launch(int process) {
        return new Launch(names.label(process), List.of(), List.of(), Map.of(), Map.of());
    }

    @Override
    public long startsWithin() {
        return START_TIMEOUT;
    }

    @Override
    Optional<DescribedWatch> life(int node) {
        return Optional.empty();
    }

    @Override
    public Watch watch(int node) {
        return (process, told) -> {
            ServiceWatch watch = new ServiceWatch(this, node, process, told);
            watches.put(node, watch);
            project.onCrash(node, watch::crashed);
            // A service may pass its health check only after the setup, so the setup cannot wait for all services.
            startSteps();
            try {
                watch.follow();
            } catch (ClusterFailure failed) {
                throw failed(failed.reason().map(this::shown).quoting(logs.explain() + hints()), failed.getCause());
            }
            fatalExit(node).filter(any -> !process.ending()).ifPresent(why -> {
                throw failed(Reason.own(why).quoting(explain(node).orElseThrow()), null);
            });
            return System.nanoTime();
        };
    }

    ClusterFailure failed(Reason message, Throwable cause) {
        firstFailure = firstFailure.or(() -> Optional.of(message));
        return new ClusterFailure(message, cause);
    }

    static Thread inBackground(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Whether the setup and its checks have ended. */
    boolean isUsable() {
        return usable;
    }

    void runRestartSteps(int node, BooleanSupplier goesOn) throws InterruptedException {
        runRestartSteps(target -> Optional.of(target).filter(one -> one.node() == node), goesOn);
    }

    /** @param restarted the part of a step's target that has restarted, if any */
    void runRestartSteps(Function<Endpoint, Optional<Endpoint>> restarted, BooleanSupplier goesOn)
            throws InterruptedException {
        for (int index = 0; index < system.setUp().size(); index++) {
            SetUpStep step = system.setUp().get(index);
            List<Endpoint> targets = file.steps().get(index).stream().flatMap(one -> restarted.apply(one).stream())
                    .toList();
            if (step.restart() && !targets.isEmpty()) {
                long begun = System.nanoTime();
                ask(step, targets, place("setup failed after a restart", index), goesOn);
                recordRestartStep(step, label(targets.get(0)), begun);
            }
        }
    }

    void await(int node, State least, BooleanSupplier goesOn) throws InterruptedException {
        while (project.state(node).compareTo(least) < 0 && goesOn.getAsBoolean()) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    boolean setupEnded() {
        return steps.isDone();
    }

    boolean isReadable(int node) {
        return readable.contains(node);
    }

    /** Whether a service answers a client's read. The key is never written, so lost data makes no difference. */
    boolean serves(int node) throws InterruptedException {
        return call(node, new Call.Get("longhaul-unwritten", false, READ_TIMEOUT.toNanos()), READ_TIMEOUT)
                .filter(ComposeProof::isRead).isPresent();
    }

    /** If a healthy endpoint refuses reads, as a standby may, then so may any other after its restart. */
    private void findReadable() throws InterruptedException {
        for (int node : file.allEndpoints()) {
            if (!serves(node)) {
                return;
            }
        }
        readable = file.allEndpoints();
    }

    void runSteps() throws InterruptedException {
        run(step -> true, "setup failed", this::allRun);
        names.trace().ifPresent(SetupTrace::begin);
        // A draft's pods may never become ready, so this cannot wait for the proof.
        List.of("write", "read").forEach(request -> ComposeProof.require(system, request));
    }

    /** A fault may be active, so this does not wait for a service that is down. */
    @Override
    void repeat(SetUpStep step) throws InterruptedException {
        int index = step.indexIn(system.setUp());
        Predicate<Endpoint> runs = target -> target.isPod() || project.state(target.node()) != State.STOPPED;
        List<Endpoint> targets = file.steps().get(index).stream()
                .filter(runs.or(any -> step.at() == SetUpStep.At.EACH)).toList();
        if (targets.isEmpty()) {
            throw new SystemFailure(
                    Reason.own(place("setup failed", index) + ": none of the step's services is running"));
        }
        ask(step, targets, place("setup failed", index), () -> targets.stream().allMatch(runs));
    }

    @Override
    List<ClientLogin.Recipient> recipients(SetUpStep step) {
        return file.steps().get(step.indexIn(system.setUp())).stream().flatMap(this::resolve)
                .filter(target -> target.node() >= 0 && project.state(target.node()) != State.STOPPED)
                .map(target -> new ClientLogin.Recipient(label(target), target.node(), variables(target),
                        (asked, within) -> send(target, asked, within)))
                .toList();
    }

    /** Returns the running places that a step's target stands for. */
    Stream<Endpoint> resolve(Endpoint target) {
        return Stream.of(target);
    }

    @Override
    void checkRequests() throws InterruptedException {
        new ComposeProof(this, file, project).tryEdited();
    }

    /** Whether no service has failed so far. */
    boolean allRun() {
        return firstFailure.isEmpty();
    }

    private void run(Predicate<SetUpStep> chosen, String trouble, BooleanSupplier goesOn) throws InterruptedException {
        for (int index = 0; index < system.setUp().size(); index++) {
            if (chosen.test(system.setUp().get(index)) && !file.steps().get(index).isEmpty()) {
                ask(system.setUp().get(index), file.steps().get(index), place(trouble, index), goesOn);
            }
        }
    }

    private String place(String trouble, int step) {
        return trouble + " at " + system.spots().at("setup[" + (step + 1) + "]");
    }

    private void startSteps() {
        if (stepsStarted.compareAndSet(false, true)) {
            inBackground("longhaul-setup", steps);
        }
    }

    @Override
    public void setUp() {
        startSteps();
        explaining(() -> {
            try {
                steps.get();
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof RuntimeException known ? known : new IllegalStateException(failed);
            }
        });
    }

    @Override
    public void rehearse() {
        explaining(() -> new ComposeProof(this, file, project).run());
        explaining(this::findReadable);
        usable = true;
    }

    private interface Requests {
        void send() throws InterruptedException;
    }

    /** Before the first fault, a failure is one of the file or the host, and never a result of the product. */
    private void explaining(Requests requests) {
        try {
            requests.send();
        } catch (SystemFailure failure) {
            throw new DescriptorFailure(firstFailure.orElseGet(() -> failure.reason()
                    .quoting(failure instanceof DescriptorFailure ? logs.location() : logs.explain() + hints())));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while setting up " + system.name(), interrupted);
        }
    }

    @Override
    public void compareLeaders() {
        // The proof has checked the leader request, and no verdict depends on it.
    }

    @Override
    public void settle(int node, Watch.Running life) throws InterruptedException {
        await(node, State.HEALTHY, () -> life.alive() && !watches.get(node).hasCrashed());
    }

    @Override
    public Optional<Reason> unhealthy() {
        return watches.values().stream().flatMap(watch -> watch.missing().stream()).findFirst().map(Reason::own);
    }

    @Override
    public Optional<Reason> restored() {
        return ClusterFailure.whileDoing("waiting for " + system.name() + " to recover", () -> {
            try {
                run(SetUpStep::restored, "did not recover after the fault", () -> true);
                long begun = System.nanoTime();
                while (unhealthy().isPresent() && System.nanoTime() - begun < RECOVERY_TIMEOUT) {
                    Thread.sleep(POLL_MILLIS);
                }
                return unhealthy();
            } catch (SystemFailure missing) {
                return Optional.of(missing.reason());
            }
        });
    }

    @Override
    public boolean answers(int node, Duration patience) {
        return project.state(node) != State.STOPPED;
    }

    @Override
    public List<Withdrawable> withdrawables() {
        return List.of();
    }

    @Override
    public boolean readsLocally() {
        return !system.operations().get(Operation.Kind.GET).strict();
    }

    @Override
    public Optional<List<Integer>> endpoints(int client, List<Integer> nearest) {
        return Optional.of(file.endpoints(client, nearest));
    }

    @Override
    public void end() {
        steps.cancel(true);
        super.end();
        logs.write();
    }
}
