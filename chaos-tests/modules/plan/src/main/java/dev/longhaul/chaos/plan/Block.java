package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.World;
import dev.longhaul.results.record.FaultNature;
import java.util.List;

/**
 * A list of trials for one new cluster. The blocks of a configuration that run at the same time share their trials.
 * Blocks are compared by identity.
 */
public final class Block {
    /**
     * One planned trial.
     *
     * @param index see {@link TrialType.Request}
     * @param region where the leader must be; empty if it may be anywhere
     * @param estimate the expected nanoseconds
     * @param priority see {@link Priorities}
     * @param repeat whether it replaces a discarded or imprecise trial
     * @param runsAlone whether the other clusters must be idle
     */
    public record Step(TrialType type, int index, String region, long estimate, int priority, boolean repeat,
            boolean runsAlone) {

        /** A trial of the plan. Measurements of latency and load run alone. */
        public Step(TrialType type, int index, String region, long estimate) {
            this(type, index, region, estimate, Priorities.VERDICT, false,
                    type.stage() == Stage.WRITE_LATENCY || type.stage() == Stage.BURST
                            || type.kind().measuresApplication());
        }

        public boolean is(Stage stage) {
            return type.stage() == stage;
        }

        public boolean isFault() {
            return is(Stage.FAILOVER) || is(Stage.ROLE_FAULT) || is(Stage.ASYMMETRIC);
        }

        public boolean restartsNode() {
            return type.kind().nature().leader() == FaultNature.Leader.ENDS;
        }

        public Step withIndex(int other) {
            return new Step(type, other, region, estimate, priority, repeat, runsAlone);
        }

        public Step withPriority(int other) {
            return new Step(type, index, region, estimate, other, repeat, runsAlone);
        }

        /** The repeat of a discarded trial runs alone, because other clusters are the most likely cause. */
        public Step repeated(boolean discarded) {
            return new Step(type, index, region, estimate, priority, true, runsAlone || discarded);
        }
    }

    private final CellPlan plan;
    private final World topology;
    private final Trials trials;
    private final int round;
    private final List<Step> steps;

    Block(CellPlan plan, World topology, int round, List<Step> steps) {
        this.plan = plan;
        this.topology = topology;
        this.trials = plan.in(topology);
        this.round = round;
        this.steps = List.copyOf(steps);
    }

    public CellPlan plan() {
        return plan;
    }

    public World topology() {
        return topology;
    }

    Trials trials() {
        return trials;
    }

    /** Returns the position among its configuration's blocks, from 0. */
    int round() {
        return round;
    }

    /** Returns the trials. A chaos run adds its schedules as it goes. */
    public List<Step> steps() {
        return steps;
    }

    /** Returns the expected nanoseconds of the trials that run alone, or of the others. */
    long estimate(boolean alone) {
        return steps.stream().filter(step -> step.runsAlone() == alone).mapToLong(Step::estimate).sum();
    }

    /** Returns whether a new cluster can continue the block at little cost. Loading data takes long. */
    public boolean isResumable() {
        return plan.fill().isEmpty() && !plan.settings().has(Settings.INSTALLATION);
    }

    /** Returns the expected nanoseconds to open and close the cluster. */
    public long opening() {
        return trials.opening();
    }
}
