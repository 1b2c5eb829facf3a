package dev.longhaul.chaos.tool.manual;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.schedule.FaultLine;
import dev.longhaul.chaos.input.schedule.Placement;
import dev.longhaul.chaos.input.schedule.Procedure;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.procedure.ProcedurePlayer;
import dev.longhaul.chaos.trial.procedure.StepFailure;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.ManualStep.Purpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Carries out the requests of {@code longhaul fault}. Changes take turns, but a listing never waits for them. */
final class ManualFaults {
    private static final long START_TIMEOUT = TimeUnit.SECONDS.toNanos(90);

    private final Cluster cluster;
    private final NodeTable nodes;
    private final Consumer<String> log;
    private final BiConsumer<Long, Runnable> timer;
    private final Map<Integer, Active> active = new ConcurrentSkipListMap<>();
    /** The steps after a heal wait for the whole cluster, so they run only when no fault is left. */
    private final List<Effect> unattended = new ArrayList<>();
    private int lastNumber;

    private record Active(String text, Effect effect) {}

    /** Collects the lines of one reply, and logs each as it happens. */
    private final class Outcome {
        private final List<String> lines = new ArrayList<>();
        private int status = Reply.DONE;

        void add(boolean succeeded, String line) {
            log.accept(line);
            lines.add(line);
            status = succeeded ? status : Reply.UNSUCCESSFUL;
        }

        Reply reply() {
            return Reply.of(status, lines.isEmpty() ? "No fault is active." : String.join("\n", lines));
        }
    }

    /** @param timer runs a task after a delay in nanoseconds */
    ManualFaults(Cluster cluster, NodeTable nodes, Consumer<String> log, BiConsumer<Long, Runnable> timer) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.log = log;
        this.timer = timer;
    }

    /** @throws IllegalArgumentException if the words are invalid */
    Reply handle(List<String> words) {
        if (words.isEmpty() || words.equals(List.of("list"))) {
            return Reply.of(Reply.DONE, nodes.states(cluster.view()) + "\n\n" + faults());
        }
        if (!words.get(0).equals("heal")) {
            Placement placement = new Placement(List.of(cluster.world()), List.of(nodes.services()),
                    List.of(cluster.instances()));
            return FaultLine.operatorStep(words, placement).map(this::operate)
                    .orElseGet(() -> inject(String.join(" ", words), FaultLine.parse(words, placement)));
        }
        String number = String.join(" ", words.subList(1, words.size()));
        if (number.isEmpty() || number.equals("all")) {
            return healAll();
        }
        if (!number.matches("\\d{1,9}") || !active.containsKey(Integer.valueOf(number))) {
            throw new IllegalArgumentException("no active fault has the number '" + number + "'. " + faults());
        }
        return healOne(Integer.parseInt(number));
    }

    private String faults() {
        return active.isEmpty()
                ? "No fault is active."
                : active.entrySet().stream().map(fault -> "\n  " + fault.getKey() + ": " + fault.getValue().text())
                        .collect(Collectors.joining("", "Active faults:", ""));
    }

    private synchronized Reply inject(String words, FaultLine line) {
        ClusterView view = cluster.view();
        // A schedule takes any node in this case, which could be the load balancer.
        if (line.fault().target() instanceof Target.Leader && view.isLeaderless() && view.leaders().isEmpty()) {
            return Reply.of(Reply.UNSUCCESSFUL, "no node is known to be the leader. Target a node by its name.");
        }
        Effect effect = cluster.apply(line.fault());
        if (!effect.tookEffect()) {
            return Reply.of(cluster.supports().contains(line.fault().kind()) ? Reply.UNSUCCESSFUL : Reply.INVALID,
                    "'" + words + "' had no effect: " + effect.proof());
        }
        int number = ++lastNumber;
        String hit = nodes.names(effect.nodes());
        String text = words + (hit.isEmpty() || words.contains(" " + hit) ? "" : " (" + hit + ")");
        active.put(number, new Active(text, effect));
        Outcome outcome = new Outcome();
        outcome.add(true, "Fault " + number + " is active: " + text);
        cluster.attend(effect, Purpose.RECOVERY).ifPresent(why -> outcome.add(false, "Recovery failed: " + why));
        if (line.lasts() == 0) {
            heal(number, outcome);
            finish(outcome);
        } else if (line.lasts() > 0) {
            timer.accept(line.lasts(), () -> healOne(number));
        }
        return outcome.reply();
    }

    private synchronized Reply operate(Procedure step) {
        Outcome outcome = new Outcome();
        ProcedurePlayer.Faults faults = new ProcedurePlayer.Faults(fault -> {
            Effect effect = cluster.apply(fault);
            if (effect.tookEffect()) {
                active.put(++lastNumber, new Active(fault.kind().text() + " " + nodes.names(effect.nodes()), effect));
            }
            return effect;
        }, effect -> healEach(fault -> fault == effect.fault(), outcome));
        try {
            ProcedurePlayer player = new ProcedurePlayer(cluster, "Operator steps", step, faults,
                    new Streams(lastNumber).generator());
            player.play(active.values().stream().map(Active::effect).toList());
            player.steps().forEach(done -> outcome.add(true, Words.sentence(done.step()) + ": done in "
                    + Numbers.duration(done.end() - done.t())
                    + (done.result().isEmpty() ? "" : " (" + done.result() + ")")));
            return player.steps().isEmpty() ? Reply.of(Reply.DONE, "There was nothing to do.") : outcome.reply();
        } catch (StepFailure failure) {
            log.accept(failure.getMessage());
            return Reply.of(failure.isFinding() ? Reply.UNSUCCESSFUL : Reply.INVALID, failure.getMessage());
        }
    }

    private synchronized Reply healOne(int number) {
        Outcome outcome = new Outcome();
        heal(number, outcome);
        return finish(outcome);
    }

    /** A node may become healthy only together with its peers, so links return first, and then all nodes at once. */
    private synchronized Reply healAll() {
        Outcome outcome = new Outcome();
        healEach(fault -> !(fault instanceof Fault.Kill || fault instanceof Fault.KillAll
                || fault instanceof Fault.RegionLoss), outcome);
        List<Integer> down = cluster.view().nodes().stream().filter(node -> !node.up()).map(ClusterView.NodeView::id)
                .toList();
        List<Integer> exited = down.stream().filter(node -> !isHit(node, fault -> true)).toList();
        // The nodes of a lost region need its supporting processes, which only the heal brings back.
        down.stream().filter(node -> !isHit(node, Fault.RegionLoss.class::isInstance))
                .forEach(node -> cluster.apply(new Fault.Restart(node)));
        healEach(fault -> true, outcome);
        long deadline = cluster.now() + START_TIMEOUT;
        for (int node : exited) {
            boolean up = cluster.await(deadline, view -> view.node(node).up());
            outcome.add(up, nodes.name(node) + " had exited, and " + (up ? "is running again" : "did not restart"));
        }
        return finish(outcome);
    }

    private boolean isHit(int node, Predicate<Fault> by) {
        return active.values().stream().map(Active::effect)
                .anyMatch(effect -> by.test(effect.fault()) && effect.nodes().contains(node));
    }

    private void healEach(Predicate<Fault> chosen, Outcome outcome) {
        active.forEach((number, fault) -> {
            if (chosen.test(fault.effect().fault())) {
                heal(number, outcome);
            }
        });
    }

    private void heal(int number, Outcome outcome) {
        Active fault = active.get(number);
        if (fault == null) {
            return;
        }
        Effect healed = cluster.heal(fault.effect());
        active.remove(number);
        if (!healed.tookEffect()) {
            outcome.add(false, "Fault " + number + " has ended, and had no effect: " + healed.proof());
        } else if (healed.healed() == 0) {
            outcome.add(false, "Fault " + number + " has ended, but the cluster has not recovered: " + healed.proof());
        } else {
            unattended.add(healed);
            outcome.add(true, "Fault " + number + " is healed: " + fault.text()
                    + (healed.fault() instanceof Fault.Disk ? " (" + healed.proof() + ")" : ""));
        }
    }

    private Reply finish(Outcome outcome) {
        if (active.isEmpty() && cluster.view().allUp()) {
            unattended.stream().flatMap(healed -> cluster.attend(healed, Purpose.RETURN).stream()).findFirst()
                    .ifPresent(why -> outcome.add(false, "The cluster is not fully restored: " + why));
            unattended.clear();
        }
        return outcome.reply();
    }
}
