package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.trial.procedure.ProcedurePlayer;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Injects and heals the faults of one trial, and tells its watches about them. */
final class TrialFaults {
    private final Cluster cluster;
    private final TrialOutcome outcome;
    private final RecoveryWatch recovery;
    private final ApplicationWatch application;
    private final List<Effect> effects = new ArrayList<>();
    private boolean mayGoUnnoticed;

    TrialFaults(Cluster cluster, TrialOutcome outcome, RecoveryWatch recovery, ApplicationWatch application) {
        this.cluster = cluster;
        this.outcome = outcome;
        this.recovery = recovery;
        this.application = application;
    }

    /** Returns the faults in the order in which they were applied. Their positions are their numbers. */
    List<Effect> effects() {
        return List.copyOf(effects);
    }

    /**
     * Notes a fault that was just applied, and returns its number.
     *
     * @param name of the fault, in the reason if it had no effect
     */
    int add(Effect applied, String name) {
        effects.add(applied);
        if (applied.tookEffect()) {
            recovery.faultBegan(applied);
            application.faultBegan(applied);
        } else {
            outcome.invalid(TrialCause.FAULT_FAILED,
                    Reason.own(name + " did not take effect: ").then(applied.reason()));
        }
        return effects.size() - 1;
    }

    /** Returns the faults of a procedure. Its steps show the recovery, which is therefore not watched. */
    ProcedurePlayer.Faults ofProcedure() {
        return new ProcedurePlayer.Faults(fault -> {
            Effect applied = cluster.apply(fault);
            effects.add(applied);
            if (applied.tookEffect()) {
                application.faultBegan(applied);
            }
            return applied;
        }, effect -> healNow(effects.indexOf(effect)));
    }

    /** Heals a fault if it is active. If the heal cannot be verified, the fault stays {@link #active()}. */
    void heal(int number, Optional<Load> clients) {
        if (isActive(effects.get(number))) {
            if (active().size() == 1) {
                recovery.healBegins(clients);
            }
            healNow(number);
        }
    }

    /** Keeps the trial valid if a disk fault meets no call, because the trial repeats such a fault. */
    void allowUnnoticed() {
        mayGoUnnoticed = true;
    }

    /** Only the heal of a disk fault shows whether the product has met it. */
    private void healNow(int number) {
        Effect ended = cluster.heal(effects.get(number));
        effects.set(number, ended);
        if (!ended.tookEffect() && !mayGoUnnoticed) {
            outcome.invalid(TrialCause.FAULT_FAILED,
                    Reason.own(ended.fault().kind().text() + " did not take effect: ").then(ended.reason()));
        }
    }

    List<Effect> active() {
        return effects.stream().filter(TrialFaults::isActive).toList();
    }

    private static boolean isActive(Effect effect) {
        return effect.tookEffect() && effect.healed() == 0;
    }

    /** Runs the manual steps that the system needs after the faults, or after their heal. A failed one is a result. */
    void attend(ManualStep.Purpose purpose) {
        for (Effect effect : effects) {
            if (effect.tookEffect()) {
                long begin = cluster.now();
                Optional<Reason> undone = cluster.attend(effect, purpose);
                undone.ifPresent(outcome::reason);
                if (purpose == ManualStep.Purpose.RETURN) {
                    recovery.restoreEnded(begin, undone.isEmpty());
                }
            }
        }
    }
}
