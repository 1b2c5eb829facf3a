package dev.longhaul.chaos.trial.procedure;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.NodeControl;
import dev.longhaul.chaos.cluster.OperatorRequests;
import dev.longhaul.chaos.container.LaunchChange;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.text.yaml.Fields;
import dev.longhaul.text.yaml.Yaml;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Three nodes in virtual time that elect a leader at once. A node with the image {@code broken} exits at its start. */
final class ScriptedCluster implements NodeControl, OperatorRequests {

    static final long SECOND = 1_000_000_000;

    final List<String> calls = new ArrayList<>();
    final List<ManualStep> steps = new ArrayList<>();
    boolean proxied;
    private final World world = World.load("three-az");
    private final Fields procedures;
    private final Set<Integer> down = new HashSet<>();
    private final Set<Integer> stopped = new HashSet<>();
    private final Map<Integer, LaunchChange> changes = new HashMap<>();
    private final Set<Integer> reconfigured = new HashSet<>();
    private long now = SECOND;
    private int leader;

    ScriptedCluster(String procedures) {
        this.procedures = Fields.of("system.yaml", "", Yaml.parse("system.yaml", procedures), List.of());
    }

    void play(Schedule schedule) {
        Cluster cluster = (Cluster) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{Cluster.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "now" -> now;
                    case "advanceTo" -> advanceTo((Long) arguments[0]);
                    case "view" -> view();
                    case "world" -> world;
                    case "id" -> "c1";
                    case "control" -> Optional.of(this);
                    default -> InvocationHandler.invokeDefault(self, method, arguments);
                });
        new ProcedurePlayer(cluster, schedule.title(), schedule.procedure(),
                new ProcedurePlayer.Faults(this::inject, effect -> {
                    calls.add("heal after " + (now - effect.inEffect()) / SECOND + " s");
                    effect.nodes().stream().filter(node -> !isStopped(node)).forEach(down::remove);
                }), new Streams(1).generator()).play(List.of());
    }

    private Object advanceTo(long time) throws InterruptedException {
        Thread[] threads = new Thread[2 * Thread.activeCount()];
        for (Thread thread : Arrays.copyOf(threads, Thread.enumerate(threads))) {
            if (thread.getName().equals("longhaul-step")) {
                thread.join();
            }
        }
        now = time;
        return null;
    }

    private Effect inject(Fault fault) {
        int node = fault.target() instanceof Target.Node one ? one.id() : view().leader();
        calls.add(fault.kind().text() + " " + name(node));
        down.add(node);
        return new Effect(fault, List.of(node), now, now, now, 0, 0, "");
    }

    private ClusterView view() {
        leader = hasProcess(leader) ? leader : (leader + 1) % 3;
        return new ClusterView(members().stream().map(node -> new ClusterView.NodeView(node, hasProcess(node), false,
                node == leader ? Role.Leader : Role.Follower, 1, hasProcess(node) ? leader : RunEvent.NO_LEADER, 1))
                .toList());
    }

    @Override
    public OperatorRequests requests() {
        return this;
    }

    @Override
    public void pull(String image) {
        if (image.equals("missing")) {
            throw new ClusterFailure("no such image");
        }
    }

    @Override
    public String stop(int node, Duration grace) {
        stopped.add(node);
        if (down.add(node)) {
            calls.add("stop " + name(node));
        }
        return "";
    }

    @Override
    public void start(int node, LaunchChange change, boolean wipe) {
        calls.add(("start " + name(node) + " " + change.image().orElse("")).strip());
        changes.put(node, change);
        stopped.remove(node);
        if (crash(node).isEmpty()) {
            down.remove(node);
        }
    }

    @Override
    public void requireReplaceable() {
        if (proxied) {
            throw new ClusterFailure("needs packet links");
        }
    }

    @Override
    public String replace(int node) {
        calls.add("replace " + name(node) + " at " + (now - SECOND) / SECOND + " s");
        return name(node) + "_2";
    }

    @Override
    public LaunchChange change(int node) {
        return changes.getOrDefault(node, LaunchChange.NONE);
    }

    @Override
    public LaunchChange change(Fields step, int node, IntPredicate running, LaunchChange earlier) {
        return earlier;
    }

    @Override
    public boolean hasProcess(int node) {
        return !down.contains(node);
    }

    @Override
    public boolean isStopped(int node) {
        return stopped.contains(node);
    }

    @Override
    public Optional<Reason> crash(int node) {
        return change(node).image().filter("broken"::equals).map(any -> Reason.own("status 1").quoting(": bad data"));
    }

    @Override
    public void record(Function<String, ManualStep> step) {
        steps.add(step.apply("t1"));
    }

    @Override
    public Optional<Fields> procedure(String name) {
        return Optional.of(name).filter(procedures::has).map(procedures::fields);
    }

    @Override
    public List<Integer> members() {
        return List.of(0, 1, 2);
    }

    @Override
    public String name(int node) {
        return "n" + node;
    }

    @Override
    public void check(Fields step) {
        // These nodes have no variables.
    }

    @Override
    public Optional<String> attempt(Fields step, int node, int recipient, IntPredicate running, Duration timeout) {
        return Optional.of("status 404");
    }

    @Override
    public Optional<String> transfer(int from, int successor, Duration timeout) {
        calls.add("transfer " + name(from));
        leader = successor;
        return Optional.empty();
    }

    @Override
    public Set<Integer> reconfigured() {
        return reconfigured;
    }
}
