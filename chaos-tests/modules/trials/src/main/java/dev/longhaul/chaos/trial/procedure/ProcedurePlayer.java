package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Action;
import dev.longhaul.chaos.input.schedule.Calls;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.chaos.input.schedule.Procedure;
import dev.longhaul.chaos.input.schedule.ProcedureCheck;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.ManualStep.Purpose;
import dev.longhaul.results.record.Reason;
import dev.longhaul.text.yaml.ProfileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Runs one {@link Procedure} on the trial's thread. Every method throws {@link StepFailure} if a step fails. */
public final class ProcedurePlayer {

    private static final long SECOND = 1_000_000_000;
    private static final long RETRY = SECOND / 2;
    /** A wait repeats a request that hangs for this long. */
    private static final long ATTEMPT = 15 * SECOND;

    /** Injects and heals faults, and keeps their record. */
    public record Faults(Function<Fault, Effect> inject, Consumer<Effect> heal) {}

    /** What a procedure passes on to its steps. */
    private record Scope(List<Integer> nodes, Optional<String> image) {}

    private final Cluster cluster;
    private final NodeControl control;
    private final Procedure procedure;
    private final Faults faults;
    private final RandomGenerator random;
    private final List<Effect> active = new ArrayList<>();
    /** The stops whose {@code for} has not run out, by node. */
    private final Map<Integer, Object> pauses = new HashMap<>();
    private final Timers timers;
    private final Calls calls;
    private final StepLog log;
    private Members members;
    private boolean replacementJoined;

    /** Checks the steps, and pulls their images. */
    public ProcedurePlayer(Cluster cluster, String title, Procedure procedure, Faults faults, RandomGenerator random) {
        this.cluster = cluster;
        this.procedure = procedure;
        this.faults = faults;
        this.random = random;
        control = cluster.control().orElseThrow(() -> StepFailure.mistake(ProcedureCheck.UNSUPPORTED));
        timers = new Timers(cluster);
        log = new StepLog(cluster, control, title);
        calls = new Calls(control.requests()::procedure, placement(cluster));
        try {
            calls.check(procedure, List.of(), (action, targets) -> {
                control.requests().check(action.fields());
                if (action.verb() == Action.Verb.REPLACE) {
                    control.requireReplaceable();
                }
                action.text(Action.IMAGE).ifPresent(control::pull);
            });
        } catch (ProfileException | ClusterFailure wrong) {
            throw StepFailure.mistake(wrong.getMessage());
        }
    }

    /** Returns what steps can target in a running cluster. */
    public static Placement placement(Cluster cluster) {
        return new Placement(List.of(cluster.world()), cluster.control().stream().map(control -> IntStream
                .range(0, cluster.world().nodes().size()).mapToObj(control.requests()::name).toList()).toList(),
                List.of(cluster.instances()));
    }

    /**
     * Runs the steps, and waits for the end of every {@code for}. Other faults stay active, and nodes stay stopped.
     *
     * @param earlier the faults that are already active
     */
    public void play(Collection<Effect> earlier) {
        active.addAll(earlier);
        members = new Members(cluster, control, () -> active);
        try {
            play(procedure, new Scope(List.of(), Optional.empty()));
            timers.drain();
            members.requireNoCrash(log.isIncident());
        } catch (StepFailure failure) {
            if (!failure.isFinding() && !failure.getMessage().contains(Members.EXITED)) {
                // A step that meets a crashed node is not mistaken.
                members.requireNoCrash(log.isIncident());
            }
            throw failure;
        }
    }

    /** Returns the steps so far. */
    public List<ManualStep> steps() {
        return log.steps();
    }

    /** After {@link #play}: heals all faults, starts all nodes, and waits until they are healthy. */
    public void restore(long limit) {
        List.copyOf(active).forEach(this::heal);
        members.everyNode().filter(control::isStopped).forEach(this::resume);
        awaitHealth(members.everyNode().toList(), limit);
    }

    /** After {@link #play}: whether the steps have left a fault active or a node stopped. */
    public boolean leftDamage() {
        return !active.isEmpty() || members.everyNode().anyMatch(control::isStopped);
    }

    private void play(Procedure steps, Scope outer) {
        long begun = cluster.now();
        for (Action action : steps.actions()) {
            timers.sleep(begun + action.at() - cluster.now());
            if (action.verb() != Action.Verb.WAIT) {
                members.requireNoCrash(log.isIncident());
            }
            switch (action.verb()) {
                case FAULT -> inject(action, begun);
                case HEAL -> log.run(Purpose.HEALING, action.describe(""), () -> {
                    List.copyOf(active).forEach(this::heal);
                    return "";
                });
                case HELM_UPGRADE -> upgrade(action);
                case WAIT -> await(action, targets(action, outer));
                default -> run(action, new Scope(targets(action, outer), action.text(Action.IMAGE).or(outer::image)));
            }
        }
    }

    private List<Integer> targets(Action action, Scope outer) {
        if (!action.targets().isEmpty()) {
            return action.targets().stream().flatMap(word -> members.resolve(word).stream()).distinct().toList();
        }
        return !outer.nodes().isEmpty() ? outer.nodes() : switch (action.verb()) {
            case START -> members.everyNode().filter(node -> !control.hasProcess(node)).toList();
            case STEP_DOWN -> members.resolve(Target.LEADER.text());
            case WAIT -> (action.asks() ? members.all() : members.everyNode()).filter(node -> !members.isTakenOut(node))
                    .toList();
            default -> List.of();
        };
    }

    /** Takes one node at a time, and the leader last. */
    private void run(Action action, Scope scope) {
        if (scope.nodes().isEmpty()) {
            calls.of(action).ifPresent(called -> play(called, scope));
        }
        List<Integer> left = new ArrayList<>(scope.nodes());
        while (!left.isEmpty()) {
            Integer node = left.stream().min(Comparator.comparing(members::isLeader)).orElseThrow();
            left.remove(node);
            run(action, node, scope.image());
        }
    }

    private void run(Action action, int node, Optional<String> image) {
        String name = members.names(List.of(node));
        switch (action.verb()) {
            case STOP -> stop(action, node, action.describe(name), image);
            case START -> start(action, node, action.describe(name), image);
            case CLEAN_RESTART -> {
                stop(action, node, "stop " + name, image);
                start(action, node, "start " + name, image);
                log.run(Purpose.WAITING, "wait for the health of " + name,
                        () -> awaitHealth(List.of(node), action.limit()));
            }
            case REPLACE -> replace(action, node, name, image);
            case STEP_DOWN -> stepDown(action, node);
            case PROCEDURE -> calls.of(action)
                    .filter(any -> action.text(Action.IMAGE).isEmpty() || !image.equals(control.change(node).image()))
                    .ifPresent(called -> play(called, new Scope(List.of(node), image)));
            default ->
                log.run(purpose(action), action.describe(name), () -> require(attempt(action, node, action.limit())));
        }
    }

    private static Purpose purpose(Action action) {
        return action.isSet("unplanned") ? Purpose.FAULT : Purpose.PLANNED;
    }

    private static String require(Optional<String> failure) {
        if (failure.isPresent()) {
            throw StepFailure.mistake(failure.get());
        }
        return "";
    }

    private void inject(Action action, long begun) {
        Schedule alone = new Schedule("", "", 0, action.fault().stream().toList(), Optional.empty());
        long origin = Math.max(begun, cluster.now() - action.at());
        for (Schedule.Due due : alone.drawn(random, 1, cluster.world().nodes().size())) {
            timers.sleep(origin + due.at() - cluster.now());
            long start = cluster.now();
            Effect effect = faults.inject().apply(due.fault());
            String text = action.describe(due.fault().target() instanceof Target.Service service
                    ? service.name()
                    : members.names(effect.nodes()));
            log.add(start, Purpose.FAULT, text, effect.tookEffect(), "");
            if (!effect.tookEffect()) {
                throw StepFailure
                        .mistake(Reason.own("the fault '" + text + "' did not take effect: ").then(effect.reason()));
            }
            active.add(effect);
            if (due.lasts() != Schedule.TO_THE_END) {
                timers.after(due.lasts(), () -> heal(effect));
            }
        }
    }

    /** The cluster's own heal would wait for each node, which may need the next step to become ready. */
    private void heal(Effect effect) {
        if (active.remove(effect)) {
            boolean ends = effect.fault().kind().nature().leader() == FaultNature.Leader.ENDS;
            List<Integer> down = effect.nodes().stream()
                    .filter(node -> ends && !control.hasProcess(node) && !control.isStopped(node)).toList();
            down.forEach(node -> control.stop(node, Duration.ZERO));
            faults.heal().accept(effect);
            down.forEach(this::resume);
        }
    }

    private void resume(int node) {
        members.started(node, false);
        control.start(node, control.change(node), false);
    }

    private void stop(Action action, int node, String text, Optional<String> image) {
        Object pause = new Object();
        pauses.put(node, pause);
        log.run(purpose(action), text, () -> timers.call(() -> control.stop(node, Procedure.grace(action))));
        if (action.verb() == Action.Verb.STOP && action.lasts() > 0) {
            timers.after(action.lasts(), () -> {
                if (pauses.remove(node, pause)) {
                    start(action, node, "start " + members.names(List.of(node)), image);
                }
            });
        }
    }

    private void start(Action action, int node, String text, Optional<String> image) {
        pauses.remove(node);
        log.run(purpose(action), text, () -> {
            require(Optional.of("the node is already running. Stop it first").filter(any -> control.hasProcess(node)));
            // The start ends a kill. The stop keeps the heal from starting the node with its old configuration.
            control.stop(node, Duration.ZERO);
            active.stream()
                    .filter(effect -> effect.fault() instanceof Fault.Kill && effect.nodes().equals(List.of(node)))
                    .toList().forEach(this::heal);
            members.started(node, action.reconfigures());
            return timers.call(() -> {
                control.start(node,
                        control.requests().change(action.fields(), node, control::hasProcess, control.change(node))
                                .withImage(image),
                        action.isSet("wipe"));
                return image.map(name -> "image " + name).orElse("");
            });
        });
    }

    private void replace(Action action, int node, String name, Optional<String> image) {
        if (!control.isStopped(node)) {
            stop(action, node, "stop " + name, image);
        }
        pauses.remove(node);
        // This only prepares the start, so an outage belongs to the stop before it.
        log.run(Purpose.WAITING, action.describe(name), () -> "now " + timers.call(() -> control.replace(node)));
        // Until one replacement has joined, a failure may mean that the descriptor cannot have any.
        members.started(node, !replacementJoined);
        calls.of(action).ifPresentOrElse(join -> play(join, new Scope(List.of(node), image)),
                () -> start(action, node, "start " + name, image));
        log.run(Purpose.WAITING, "wait for the health of " + name, () -> awaitHealth(List.of(node), action.limit()));
        replacementJoined = true;
        timers.sleep(action.lasts());
    }

    private void stepDown(Action action, int node) {
        if (!members.isLeader(node)) {
            return;
        }
        int successor = members.resolve(Target.FOLLOWER.text()).get(0);
        Optional<Procedure> own = calls.of(action);
        own.ifPresent(called -> play(called, new Scope(List.of(node), Optional.empty())));
        log.run(own.isPresent() ? Purpose.WAITING : purpose(action),
                own.isPresent() ? "wait for a new leader" : action.describe(members.names(List.of(node))), () -> {
                    if (own.isEmpty()) {
                        require(timers.call(
                                () -> control.requests().transfer(node, successor, Duration.ofNanos(action.limit()))));
                    }
                    if (!timers.await(action.limit(),
                            () -> members.leader().filter(other -> other != node).isPresent())) {
                        require(members.leader().map(same -> "the node is still the leader"));
                        throw members.blame(List.of(), Reason.own("the cluster had no leader"));
                    }
                    return members.names(members.leader().stream().toList()) + " is the leader";
                });
        timers.sleep(action.lasts());
    }

    private void upgrade(Action action) {
        log.run(purpose(action), action.describe(""), () -> timers.call(() -> {
            control.requests().upgrade(action.fields(), Duration.ofNanos(action.limit()));
            return "";
        }));
        List<Integer> nodes = members.all().filter(node -> !members.isTakenOut(node)).toList();
        nodes.forEach(node -> members.started(node, action.fields().has("values")));
        log.run(Purpose.WAITING, "wait for the rollout", () -> awaitHealth(nodes, action.limit()));
    }

    private Optional<String> attempt(Action action, int node, long timeout) {
        Optional<String> to = Procedure.recipient(action);
        if (to.filter(Target.LEADER.text()::equals).isPresent() && members.leader().isEmpty()) {
            return Optional.of("the cluster had no leader");
        }
        int recipient = to.map(word -> members.resolve(word).get(0)).orElse(node);
        return timers.call(() -> control.requests().attempt(action.fields(), node, recipient, control::hasProcess,
                Duration.ofNanos(timeout)));
    }

    private void await(Action action, List<Integer> targets) {
        List<Integer> nodes = action.awaitsLeader() || action.lasts() > 0 ? List.of() : targets;
        log.run(Purpose.WAITING, action.describe(members.names(nodes)), () -> {
            if (action.lasts() > 0) {
                timers.sleep(action.lasts());
            } else if (action.asks()) {
                nodes.forEach(node -> poll(action, node));
            } else {
                awaitHealth(nodes, action.limit());
            }
            return "";
        });
    }

    /** Unless it is declared a health check, a condition that never holds on a healthy node is probably wrong. */
    private void poll(Action action, int node) {
        long deadline = cluster.now() + action.limit();
        long timeout = Math.min(ATTEMPT, action.limit());
        for (Optional<String> failure = attempt(action, node, timeout); failure
                .isPresent(); failure = attempt(action, node, timeout)) {
            if (cluster.now() >= deadline || members.anyCrashed(List.of(node))) {
                String last = failure.get();
                throw members.problem(List.of(node))
                        .map(problem -> members.blame(List.of(node), problem.quoting("; " + last)))
                        .orElseGet(() -> action.isSet("health") && !last.matches("(?s).* status 40\\d\\b.*")
                                ? members.blame(List.of(node), Reason.quoted(last))
                                : StepFailure.mistake(last));
            }
            timers.sleep(RETRY);
        }
    }

    private String awaitHealth(List<Integer> nodes, long limit) {
        long deadline = cluster.now() + limit;
        for (Optional<Reason> problem = members.problem(nodes); problem.isPresent(); problem = members.problem(nodes)) {
            if (cluster.now() >= deadline || members.anyCrashed(nodes)) {
                throw members.blame(nodes, problem.get());
            }
            timers.sleep(RETRY / 5);
        }
        if (active.isEmpty() && members.all().allMatch(nodes::contains)) {
            log.recovered();
        }
        return "";
    }
}
