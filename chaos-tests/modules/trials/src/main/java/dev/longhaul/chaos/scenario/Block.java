package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.regions.World;
import java.util.List;
import org.apiguardian.api.API;

/** A list of trials for one new cluster. Blocks are compared by identity. */
@API(status = API.Status.INTERNAL)
public final class Block {
    /**
     * One planned trial.
     *
     * @param index see {@link TrialType.Request}
     * @param region where the leader must be; empty if it may be anywhere
     * @param estimate the expected nanoseconds
     * @param repeat whether it replaces a discarded or imprecise trial
     */
    public record Step(TrialType type, int index, String region, long estimate, boolean repeat) {
        public boolean is(Stage stage) {
            return type.stage() == stage;
        }

        public boolean isFault() {
            return is(Stage.FAILOVER) || is(Stage.ASYMMETRIC);
        }

        /** Whether the other clusters must be idle. They are the most likely reason for a repeat. */
        public boolean runsAlone() {
            return repeat || is(Stage.WRITE_LATENCY) || type.kind().measuresApplication();
        }

        public Step withIndex(int other) {
            return new Step(type, other, region, estimate, repeat);
        }

        public Step repeated() {
            return new Step(type, index, region, estimate, true);
        }
    }

    private final CellPlan plan;
    private final World topology;
    private final int round;
    private final List<Step> steps;

    Block(CellPlan plan, World topology, int round, List<Step> steps) {
        this.plan = plan;
        this.topology = topology;
        this.round = round;
        this.steps = List.copyOf(steps);
    }

    public CellPlan plan() {
        return plan;
    }

    public World topology() {
        return topology;
    }

    /** Returns the round, from 0. The rounds up to any number are a balanced plan. */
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

    /** Returns the expected nanoseconds to open and close the cluster. */
    public long opening() {
        return plan.in(topology).opening();
    }
}
