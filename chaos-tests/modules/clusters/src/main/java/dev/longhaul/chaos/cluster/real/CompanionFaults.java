package dev.longhaul.chaos.cluster.real;

import dev.longhaul.chaos.cluster.Aim;
import dev.longhaul.chaos.cluster.aim.LastingFaults;
import dev.longhaul.chaos.cluster.runtime.Layout;
import dev.longhaul.chaos.cluster.runtime.NodeProcess;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.results.record.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Kills and pauses supporting processes. Only the trial's thread calls this class. */
final class CompanionFaults {
    private final Layout layout;
    private final Companions companions;
    private final long origin;
    private final LastingFaults pauses = new LastingFaults();

    CompanionFaults(Layout layout, Companions companions, long origin) {
        this.layout = layout;
        this.companions = companions;
        this.origin = origin;
    }

    /** {@link LinkFaults} handles the other faults of a supporting process. */
    static boolean handles(Fault fault) {
        return fault.target() instanceof Target.Service
                && (fault instanceof Fault.Kill || fault instanceof Fault.Pause);
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    Effect begin(Fault fault, Aim aim, long planned) {
        List<Integer> running = layout.hitBy(fault, List.of()).stream().filter(companions::isRunning).toList();
        if (running.isEmpty()) {
            return Effect.none(fault, List.of(), planned,
                    Reason.own(aim.hitsNobody() ? aim.missing() : "no target process was running"));
        }
        return fault instanceof Fault.Kill ? kill(fault, running, planned) : pause(fault, running, planned);
    }

    private Effect kill(Fault fault, List<Integer> targets, long planned) {
        List<NodeProcess.Death> deaths = companions.lose(targets);
        return new Effect(fault, List.of(), planned,
                deaths.stream().mapToLong(NodeProcess.Death::lastAlive).min().orElseThrow() - origin,
                deaths.stream().mapToLong(NodeProcess.Death::dead).max().orElseThrow() - origin, 0, 0,
                names(targets) + " exited after SIGKILL");
    }

    private Effect pause(Fault fault, List<Integer> targets, long planned) {
        long begun = now();
        List<Integer> paused = new ArrayList<>();
        for (int process : targets) {
            if (!companions.isPaused(process)) {
                // A kill has ended the pauses of an earlier start.
                pauses.endAll(process);
            }
            if (companions.pause(process)) {
                pauses.begin(process, fault, begun);
                paused.add(process);
            }
        }
        return paused.isEmpty()
                ? Effect.none(fault, List.of(), planned, Reason.own(names(targets) + " did not pause"))
                : new Effect(fault, List.of(), planned, begun, now(), 0, 0, "paused " + names(paused));
    }

    /** A restarted process may need its peers to become ready, so the health checks wait for that instead. */
    Effect end(Effect effect) {
        if (!effect.tookEffect() || effect.healed() != 0) {
            return effect;
        }
        long begun = now();
        List<Integer> targets = layout.hitBy(effect.fault(), List.of());
        if (effect.fault() instanceof Fault.Kill) {
            companions.restart(targets);
            return effect.healed(begun, now(), "restarted");
        }
        targets.forEach(process -> pauses.end(process, effect));
        List<Integer> free = targets.stream().filter(process -> pauses.on(process).isEmpty()).toList();
        free.forEach(companions::resume);
        return effect.healed(begun, now(), free.size() == targets.size() ? "resumed" : "another pause is still active");
    }

    private String names(List<Integer> processes) {
        return processes.stream().map(process -> layout.instances().get(process).name())
                .collect(Collectors.joining(", "));
    }
}
