package dev.longhaul.chaos.system;

import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.cluster.Step;
import dev.longhaul.chaos.cluster.Watch;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.engine.Launch;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.system.Ask.HttpAsked;
import dev.longhaul.chaos.workload.Answer;
import dev.longhaul.chaos.workload.Transport;
import dev.longhaul.chaos.workload.Transport.Call;
import dev.longhaul.chaos.workload.Wires;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/** One cluster of a described system. What its set-up has told it, tokens above all, stays in here. */
final class DescribedDeployment implements Deployment {
    private final SystemDescriptor system;
    private final List<String> images;
    private final ClusterNames names;
    private final Ground ground;
    private final Optional<Timeouts> timeouts;
    private final List<InetSocketAddress> nodes;
    private final Connector connector;
    private final ClusterSetUp setUp;
    private final Leaderships leaderships = new Leaderships();
    private final Set<Watch.Running> running = ConcurrentHashMap.newKeySet();
    private final Map<Integer, DescribedWatch> lives = new ConcurrentHashMap<>();
    private volatile Optional<ClusterLogs> logs = Optional.empty();
    private volatile Optional<RunNotes> notes = Optional.empty();
    private volatile boolean usable;

    /** One whose nodes are asked without TLS. */
    DescribedDeployment(SystemDescriptor system, List<String> images, ClusterNames names, Ground ground,
            Optional<Timeouts> timeouts) {
        this(system, images, names, ground, timeouts, Optional.empty());
    }

    /**
     * @param images of its kinds of processes
     * @param timeouts chosen ones; empty: as the vendor ships it
     * @param trust of its nodes; empty: they are asked without TLS
     */
    DescribedDeployment(SystemDescriptor system, List<String> images, ClusterNames names, Ground ground,
            Optional<Timeouts> timeouts, Optional<SSLContext> trust) {
        this.system = system;
        this.images = List.copyOf(images);
        this.names = names;
        this.ground = ground;
        this.timeouts = timeouts;
        nodes = IntStream.range(0, ground.size())
                .mapToObj(node -> ground.reached(node, system.nodes().clientPort())).toList();
        connector = new Connectors(new Contact(system, nodes, names::secrets, trust, () -> names.lists(0)));
        setUp = new ClusterSetUp(system, names, nodes, connector);
    }

    /** Looks whether the nodes of an installation let us in. */
    void knock() {
        nodes.stream().flatMap(node -> connector.refusal(node).stream()).findFirst().ifPresent(refusal -> {
            throw new SystemFailure(shown(refusal));
        });
    }

    @Override
    public void begin(RunNotes given) {
        notes = Optional.of(given);
        connector.begin(given);
    }

    @Override
    public void keepLogs(Optional<Path> run, String cluster) {
        // The container of a built-in node outlives its starts, so its output cannot be split by start.
        if (system.nodes().isOwnNode()) {
            return;
        }
        logs = Optional.of(new ClusterLogs(names,
                run.map(at -> at.resolve("logs").resolve(cluster + "-" + ClusterLogs.fileName(system.name())))));
    }

    @Override
    public Consumer<String> log(int process) {
        return logs.map(kept -> kept.nextStart(process)).orElse(line -> {});
    }

    @Override
    public Optional<String> explain(int process) {
        return logs.map(kept -> kept.explain(process));
    }

    /** Adds what the logs say. A mistake in the descriptor only gets their location: its cause is not in them. */
    private SystemFailure explained(SystemFailure failure) {
        return logs.map(kept -> failure instanceof DescriptorFailure
                ? new DescriptorFailure(failure.getMessage() + kept.location())
                : new SystemFailure(failure.getMessage() + cause(kept), failure.getCause())).orElse(failure);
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
        timeouts.filter(chosen -> kind.equals(system.nodes())).ifPresent(chosen -> {
            Timing timing = system.timing().orElseThrow();
            timing.arguments().forEach(word -> command.add(word.with(timing.values(chosen))));
        });
        NodeRoleSetup role = names.roleSetup(process);
        role.arguments().forEach(word -> command.add(word.with(values)));
        Map<String, String> environment = filled(kind.environment(), values);
        environment.putAll(filled(role.environment(), values));
        int program = kind.isOwnNode() ? 0 : 1;
        return new Launch(images.get(system.processes().indexOf(kind)), command.subList(0, program),
                command.subList(program, command.size()),
                environment, filled(kind.files(), values), kind.user().orElse(""),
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
            setUp.again(node, goesOn);
        } else {
            setUp.ready(node, goesOn);
        }
    }

    SystemDescriptor system() {
        return system;
    }

    boolean votes(int node) {
        return ground.role(node).votes();
    }

    Leaderships leaderships() {
        return leaderships;
    }

    /** What the node answers to a poll. */
    Optional<HttpAnswer> ask(int node, Poll poll, Duration within) throws InterruptedException {
        Map<String, String> values = names.of(node);
        try {
            return Optional.of(connector.ask(nodes.get(node), poll.ask().with(values), within))
                    .filter(answer -> poll.when().holds(answer, values));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** The present or last life of a node; empty of one that was there before. */
    Optional<DescribedWatch> life(int node) {
        return Optional.ofNullable(lives.get(node));
    }

    @Override
    public void rehearse() {
        try {
            new DescriptorProof(this, nodes.size()).first();
        } catch (SystemFailure failure) {
            throw explained(failure);
        }
    }

    @Override
    public void compareLeaders() {
        new DescriptorProof(this, nodes.size()).afterFault();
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
        whileAllRun(setUp::run);
        usable = true;
    }

    private interface Requests {
        void send(BooleanSupplier goesOn) throws InterruptedException;
    }

    private void whileAllRun(Requests requests) {
        try {
            requests.send(() -> running.stream().allMatch(Watch.Running::alive));
        } catch (SystemFailure failure) {
            throw explained(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while setting up " + system.name(), interrupted);
        }
    }

    @Override
    public Optional<String> restored() {
        try {
            setUp.restored(() -> running.stream().anyMatch(Watch.Running::alive));
            return Optional.empty();
        } catch (SystemFailure missing) {
            return Optional.of(missing.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SystemFailure("interrupted while waiting for " + system.name() + " to recover", interrupted);
        }
    }

    /** What stands beside the nodes is hit by what hits their regions, not by the end of a process. */
    @Override
    public List<Step> steps(Effect fault, ManualStep.Purpose purpose) {
        Set<Integer> hit = new HashSet<>(fault.nodes());
        if (fault.fault().kind().nature().hits() != FaultNature.Hits.PROCESS) {
            hit.addAll(ground.with(fault.nodes()));
        }
        return system.steps().stream().filter(task -> task.purpose() == purpose && task.isFor(fault.fault()))
                .map(task -> (Step) new DescribedStep(task, names, ground, Set.copyOf(hit))).toList();
    }

    @Override
    public String shown(String printed) {
        return names.withoutSecrets(printed);
    }

    @Override
    public long startsWithin() {
        return IntStream.range(0, nodes.size())
                .mapToLong(node -> names.roleSetup(node).ready().orElse(system.ready()).within()).max().orElseThrow();
    }

    @Override
    public boolean answers(int node, Duration patience) {
        try {
            connector.ask(nodes.get(node), system.ready().ask().with(names.of(node)), patience);
            return true;
        } catch (IOException silent) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public List<Withdrawable> withdrawables() {
        List<Withdrawable> things = new ArrayList<>();
        system.tokens().ifPresent(tokens -> things.add(new DescribedToken(tokens, setUp, this)));
        things.add(new DescribedSecret(this, false));
        if (system.operations().containsKey(Operation.Kind.STALE_GET)) {
            things.add(new DescribedSecret(this, true));
        }
        return things;
    }

    /** Sends a request as it is, over no link. */
    HttpAnswer send(int node, HttpAsked asked, Duration within) throws IOException, InterruptedException {
        return connector.ask(nodes.get(node), asked, within);
    }

    /** What names stand for at a node. */
    Map<String, String> names(int node) {
        return names.of(node);
    }

    /** The node that a text names, -1 for none. */
    int named(String text) {
        if (text.startsWith(Connector.NUMBER)) {
            return IntStream.range(0, nodes.size()).filter(node -> text.equals(Connector.NUMBER + node)).findFirst()
                    .orElse(-1);
        }
        return ground.names().orElse(ClusterNames::nodeIn).applyAsInt(text);
    }

    /** A request for people, without secrets. */
    String shown(HttpAsked asked) {
        return names.withoutSecrets(asked.toString());
    }

    /** An answer for people, without secrets. */
    String shown(HttpAnswer answer) {
        return setUp.shown(answer);
    }

    Dialect dialect() {
        return new Dialect(system.operations(), names.secrets(), this::named);
    }

    /** What a node answers to a client's call, over no link. */
    Answer ask(int node, Call call, Duration within) throws IOException, InterruptedException {
        Dialect dialect = dialect();
        HttpAnswer answer = connector.ask(nodes.get(node), dialect.request(call), within);
        return dialect.answer(call, node, answer.status(), answer.body());
    }

    @Override
    public Optional<Answer> status(int node, Duration patience) throws InterruptedException {
        try {
            return Optional.of(ask(node, new Call.Status(), patience));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Whether a node honours the present token. */
    Access.Answer ask(int node, Operation use, Duration within) throws IOException, InterruptedException {
        Map<String, String> values = names.of(node);
        HttpAnswer answer = connector.ask(nodes.get(node), use.ask().with(values), within);
        return use.answers().stream().filter(one -> one.when().holds(answer, values)).findFirst()
                .map(meaning -> switch (meaning.is()) {
                    case DONE -> Access.Answer.HONOURED;
                    case REFUSED -> Access.Answer.REFUSED;
                    case ABSENT, CONFLICT, NOT_LEADER, UNKNOWN -> Access.Answer.NONE;
                }).orElse(Access.Answer.NONE);
    }

    @Override
    public OptionalLong stay() {
        return system.stay();
    }

    /** Its nodes may have to ask others, such as a database far away. */
    @Override
    public boolean answersLate() {
        return true;
    }

    @Override
    public boolean readsLocally() {
        return system.readsLocally();
    }

    @Override
    public Transport.Maker clients(Wires wires) {
        return connector.clients(wires, dialect());
    }

    @Override
    public void end() {
        connector.close();
        logs.ifPresent(ClusterLogs::write);
        notes.ifPresent(kept -> kept.redactPrinted(names.redaction()::apply));
    }
}
