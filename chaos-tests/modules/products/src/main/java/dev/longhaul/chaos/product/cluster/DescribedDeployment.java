package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.cluster.CompanionPlacement;
import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.container.Launch;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.product.descriptor.DescriptorFailure;
import dev.longhaul.chaos.product.descriptor.ManualTask;
import dev.longhaul.chaos.product.descriptor.NodeRoleSetup;
import dev.longhaul.chaos.product.descriptor.Poll;
import dev.longhaul.chaos.product.descriptor.Procedures;
import dev.longhaul.chaos.product.descriptor.ProcessKind;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.simulator.Observer;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/** A cluster that Longhaul starts from a descriptor: it launches the processes, keeps their logs and runs the setup. */
public final class DescribedDeployment extends DescribedNodes {
    private final List<String> images;
    private final SettingChecks settings;
    private final Set<Watch.Running> running = ConcurrentHashMap.newKeySet();
    private final Map<Integer, DescribedWatch> lives = new ConcurrentHashMap<>();
    /** Each node's variables. Of those that a poll can use, only the secrets ever change. */
    private final Map<Integer, Map<String, String>> pollValues = new ConcurrentHashMap<>();
    private volatile Optional<ClusterLogs> logs = Optional.empty();
    private volatile Optional<DescribedPlacement> placement = Optional.empty();
    private volatile boolean usable;

    /** @param images one for each kind of process */
    public DescribedDeployment(ClusterNames names, List<String> images, Optional<SSLContext> trust) {
        super(names, trust);
        this.images = List.copyOf(images);
        settings = new SettingChecks(names);
    }

    @Override
    public void keepLogs(Optional<Path> run, String cluster) {
        // The container of a built-in node outlives its starts, so its output cannot be split by start.
        if (system.nodes().isBuiltIn()) {
            return;
        }
        logs = Optional.of(new ClusterLogs(names,
                run.map(at -> at.resolve("logs").resolve(cluster + "-" + ClusterLogs.fileName(system.name())))));
    }

    @Override
    public void reportTo(Observer observer) {
        super.reportTo(observer);
        placement = system.placement()
                .flatMap(command -> DescribedPlacement.of(command, names, ground, observer));
    }

    @Override
    public Optional<CompanionPlacement> placement() {
        return placement.filter(DescribedPlacement::isActive).map(active -> active);
    }

    @Override
    public Consumer<String> log(int process) {
        Consumer<String> keep = logs.map(kept -> kept.nextStart(process)).orElse(line -> {})
                .andThen(settings.log(process));
        return names.isFilled() ? keep.andThen(store.log(process)) : keep;
    }

    @Override
    public Optional<String> explain(int process) {
        String rejected = settings.rejection().map(why -> ": " + why.text()).orElse("");
        return logs.map(kept -> rejected + kept.explain(process));
    }

    /** Before the setup has ended, a log may have secrets that Longhaul does not know yet. */
    @Override
    public String lastError(int process) {
        return logs.filter(any -> usable).map(kept -> kept.lastError(process)).orElse("");
    }

    /** Adds what the logs say. A mistake in the descriptor only gets their location: its cause is not in them. */
    private SystemFailure explained(SystemFailure found) {
        SystemFailure failure = settings.rejection().<SystemFailure>map(DescriptorFailure::new).orElse(found);
        return logs.map(kept -> failure instanceof DescriptorFailure
                ? new DescriptorFailure(failure.reason().quoting(kept.location()))
                : new SystemFailure(failure.reason().quoting(cause(kept)), failure.getCause())).orElse(failure);
    }

    private String cause(ClusterLogs kept) {
        return IntStream.range(0, nodes.size()).filter(node -> life(node).filter(DescribedWatch::hasEnded).isPresent())
                .mapToObj(kept::explain).findFirst().orElseGet(kept::explain);
    }

    @Override
    public boolean asksByPrograms() {
        return system.program().isPresent();
    }

    @Override
    public Launch launch(int process) {
        ProcessKind kind = names.kind(process);
        Map<String, String> values = names.of(process);
        List<String> command = new ArrayList<>(kind.command().stream().map(word -> word.with(values)).toList());
        names.timeouts().filter(chosen -> kind.equals(system.nodes()))
                .ifPresent(chosen -> command.addAll(system.timing().orElseThrow().commandArguments(chosen)));
        NodeRoleSetup role = names.roleSetup(process);
        role.arguments().forEach(word -> command.add(word.with(values)));
        if (kind.equals(system.nodes())) {
            names.fillArguments().forEach(word -> command.add(word.with(values)));
            store.arguments(process).forEach(word -> command.add(word.with(values)));
        }
        command.addAll(system.settings().arguments(kind.name()));
        Map<String, String> environment = filled(kind.environment(), values);
        environment.putAll(filled(role.environment(), values));
        int program = kind.isBuiltIn() ? 0 : 1;
        return new Launch(images.get(system.processes().indexOf(kind)), command.subList(0, program),
                command.subList(program, command.size()),
                system.settings().environment(kind.name(), environment),
                system.settings().files(kind.name(), filled(kind.files(), values)), kind.user().orElse(""),
                kind.capabilities());
    }

    @Override
    public boolean isReady(int companion, String line) {
        return names.kind(companion).ready().map(said -> said.matcher(line).find()).orElse(true);
    }

    private static Map<String, String> filled(Map<String, Template> texts, Map<String, String> values) {
        Map<String, String> filled = new LinkedHashMap<>();
        texts.forEach((name, text) -> filled.put(name, text.with(values)));
        return filled;
    }

    @Override
    public Watch watch(int node) {
        DescribedWatch life = new DescribedWatch(this, node);
        lives.put(node, life);
        return life;
    }

    /** As its log tells; a system whose log never does is steady as soon as it answers. */
    public void settle(int node, Watch.Running life) throws InterruptedException {
        if (system.tellsWhenSteady()) {
            lives.get(node).awaitSteady(life);
        }
    }

    /** Waits until a node that has just started answers, and gives it what each start needs. */
    void started(int node, Watch.Running process) throws InterruptedException {
        running.add(process);
        BooleanSupplier goesOn = process::alive;
        if (usable) {
            while (!isReadyAgain(node, goesOn)) {
                // A node may wait for a quorum or an operator. Whoever waits for the node has a deadline.
            }
        } else {
            setUp.ready(node, goesOn);
        }
    }

    private boolean isReadyAgain(int node, BooleanSupplier alive) throws InterruptedException {
        try {
            setUp.again(node, alive, (step, begun) -> recordRestartStep(step, names.label(node), begun));
            return true;
        } catch (SystemFailure late) {
            if (!alive.getAsBoolean()) {
                throw late;
            }
            return false;
        }
    }

    /** What the node answers to a poll. */
    Optional<HttpAnswer> ask(int node, Poll poll, Duration within) throws InterruptedException {
        Map<String, String> values = new HashMap<>(pollValues.computeIfAbsent(node, names::of));
        values.putAll(names.secrets());
        try {
            return Optional.of(connector.poll(nodes.get(node), names.request(poll.ask(), values), within))
                    .filter(answer -> poll.when().holds(answer, values));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    @Override
    Optional<DescribedWatch> life(int node) {
        return Optional.ofNullable(lives.get(node));
    }

    @Override
    public void rehearse() {
        try {
            super.rehearse();
        } catch (SystemFailure failure) {
            throw explained(failure);
        }
    }

    @Override
    public boolean joinsLater(int node) {
        return !names.roleSetup(node).join().isEmpty();
    }

    @Override
    public void admit() {
        whileAllRun(setUp::admit);
    }

    @Override
    public void setUp() {
        whileAllRun(goesOn -> {
            setUp.run(goesOn);
            settings.confirm();
        });
        usable = true;
    }

    private interface Requests {
        void send(BooleanSupplier goesOn) throws InterruptedException;
    }

    private void whileAllRun(Requests requests) {
        try {
            requests.send(() -> settings.rejection().isEmpty() && running.stream().allMatch(Watch.Running::alive));
        } catch (SystemFailure failure) {
            throw explained(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while setting up " + system.name(), interrupted);
        }
    }

    @Override
    public Optional<Reason> restored() {
        try {
            setUp.restored(() -> running.stream().anyMatch(Watch.Running::alive));
            return Optional.empty();
        } catch (SystemFailure missing) {
            return Optional.of(missing.reason());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while waiting for " + system.name() + " to recover", interrupted);
        }
    }

    @Override
    public Optional<Reason> unhealthy() throws InterruptedException {
        return new HealthChecks(names, ground).firstFailure()
                .or(() -> VoterCount.of(this).flatMap(VoterCount::shortfall));
    }

    @Override
    public Optional<OperatorRequests> operatorRequests() {
        return system.nodes().isBuiltIn()
                ? Optional.empty()
                : Optional.of(new DescribedOperator(this,
                        IntStream.range(0, nodes.size()).boxed().collect(Collectors.toMap(node -> node, nodes::get))));
    }

    @Override
    public boolean handOver(int leader, int to) {
        Optional<Procedures.Transfer> transfer = system.procedures().transfer();
        if (transfer.isEmpty()) {
            return false;
        }
        try {
            if (transfer.get().target().isPresent()) {
                setUp.ask(transfer.get().target().get(), to, "transfer failed", () -> false);
            }
            setUp.ask(transfer.get().leader(), leader, "transfer failed", () -> false);
            TimeUnit.NANOSECONDS.sleep(transfer.get().pause());
            return true;
        } catch (SystemFailure refused) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** A supporting process is hit as a service or with its region, but not by the end of a node's process. */
    @Override
    public List<Step> steps(Effect effect, ManualStep.Purpose purpose) {
        Fault fault = effect.fault();
        Set<Integer> hit = new HashSet<>(effect.nodes());
        hit.addAll(ground.hitBy(fault, effect.nodes()));
        if (fault.kind().nature().hits() != FaultNature.Hits.PROCESS) {
            hit.addAll(ground.with(effect.nodes()));
        }
        Predicate<ManualTask> needed = fault.target() instanceof Target.Service
                ? task -> task.isForService(fault)
                        && hit.stream().anyMatch(one -> names.kind(one).name().equals(task.kind()))
                : task -> task.isFor(fault);
        return system.steps().stream().filter(task -> task.purpose() == purpose).filter(needed)
                .map(task -> (Step) new DescribedStep(task, names, ground, Set.copyOf(hit))).toList();
    }

    @Override
    public long startsWithin() {
        return IntStream.range(0, nodes.size())
                .mapToLong(node -> names.roleSetup(node).ready().orElse(system.ready()).within()).max().orElseThrow();
    }

    @Override
    public void end() {
        super.end();
        logs.ifPresent(ClusterLogs::write);
    }
}
