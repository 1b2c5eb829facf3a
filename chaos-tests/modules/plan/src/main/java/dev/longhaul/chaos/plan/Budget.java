package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.chaos.trial.RecoveryTrial;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.chaos.trial.WithdrawalTrial;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Shrinks a plan to a time budget, by giving every configuration the same limit on the repetitions of each trial. */
public final class Budget {
    private Budget() {
    }

    /**
     * Returns the largest plan that is expected to fit, or else the smallest one.
     *
     * @param shards how many hosts have this many nanoseconds each
     */
    public static Plan fit(Plan plan, long nanos, int shards) {
        if (plan.length() / shards <= nanos) {
            return plan;
        }
        int fits = 1;
        int tooMany = plan.cells().stream().flatMap(cell -> cell.trials().values().stream()).reduce(1, Math::max);
        while (tooMany - fits > 1) {
            int middle = (fits + tooMany) / 2;
            if (limited(plan, middle).length() / shards <= nanos) {
                fits = middle;
            } else {
                tooMany = middle;
            }
        }
        int regions = plan.worlds().stream()
                .flatMap(world -> world.cells().stream().map(cell -> cell.leaderRegions(world.world()).size()))
                .reduce(1, Math::max);
        Plan balanced = limited(plan, fits < regions ? fits : fits - fits % regions);
        return Sharding.trials(balanced) < shards ? limited(plan, shards) : balanced;
    }

    /** Returns the configurations from which the budget keeps a fault that a provisional pass needs. */
    public static List<Cell> withoutVerdict(Plan plan, long nanos, int shards) {
        List<CellPlan> fitted = fit(plan, nanos, shards).cells();
        return plan.worlds().stream().flatMap(world -> world.cells().stream().filter(cell -> {
            Trials trials = cell.in(world.world());
            CellPlan smaller = fitted.get(plan.cells().indexOf(cell));
            return smaller.count(TrialKind.ROLE_FAULT) < cell.count(TrialKind.ROLE_FAULT)
                    || trials.traits().faultsServices() && Targets.KINDS.stream()
                            .anyMatch(kind -> smaller.count(kind) < Math.min(cell.count(kind), trials.targets(kind)));
        })).map(CellPlan::cell).toList();
    }

    private static Plan limited(Plan plan, int repetitions) {
        return new Plan(plan.worlds().stream().map(world -> new WorldPlan(world.world(),
                world.cells().stream().map(cell -> limited(cell, world.world(), repetitions)).toList())).toList());
    }

    private static CellPlan limited(CellPlan cell, World world, int repetitions) {
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        cell.trials().forEach((kind, count) -> counts.put(kind, (int) Math.min(count, (long) repetitions
                * switch (TrialTypes.of(kind).stage()) {
                    case FAILOVER, ASYMMETRIC, STEADY_STATE -> 1;
                    // Only together with a failover in each region do these give a verdict.
                    case ROLE_FAULT -> repetitions < Math.max(2, cell.leaderRegions(world).size()) ? 0 : count;
                    case SCHEDULE -> cell.rounds().choices().size();
                    case RECOVERY -> RecoveryTrial.lengths(cell.settings()).size();
                    case OPERATION -> kind == TrialKind.WITHDRAWAL ? WithdrawalTrial.VARIANTS : count;
                    case START, WRITE_LATENCY, TOLERANCE -> count;
                })));
        counts.remove(TrialKind.ROLE_FAULT, 0);
        return cell.with(counts, cell.share().first());
    }
}
