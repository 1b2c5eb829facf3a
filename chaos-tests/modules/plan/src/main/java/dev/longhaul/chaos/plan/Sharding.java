package dev.longhaul.chaos.plan;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.plan.Plan.CellPlan;
import dev.longhaul.chaos.plan.Plan.WorldPlan;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Divides a plan. The trials of each kind and configuration are numbered over the whole plan, and each shard gets a
 * consecutive range of those numbers. Remainders go to the shards in turn, so shards differ by at most one trial, both
 * in each configuration and in all.
 */
public final class Sharding {
    private final Shard shard;
    private int dealt;

    /**
     * Where a configuration's trials lie in the whole plan.
     *
     * @param whole the number of trials of each kind in all shards
     * @param first the ordinal of this shard's first trial of each kind
     * @param primary whether this shard also does what the configuration needs only once, such as its simulation
     */
    public record Share(Map<TrialKind, Integer> whole, Map<TrialKind, Integer> first, boolean primary) {}

    private Sharding(Shard shard) {
        this.shard = shard;
    }

    /** Returns the number of trials of a plan, which is also the most shards that it can have. */
    public static int trials(Plan plan) {
        return plan.cells().stream().flatMap(cell -> cell.trials().values().stream()).mapToInt(count -> count).sum();
    }

    /** Returns a shard's plan. It lists every configuration, even one in which the shard has no trial. */
    static Plan part(Plan whole, Shard shard) {
        if (trials(whole) < shard.count()) {
            throw new BadChoice(Shard.SETTING, shard.toString(), "there are more shards than trials ("
                    + trials(whole) + "). Use fewer shards, or increase -Dtrials.");
        }
        Sharding sharding = new Sharding(shard);
        return new Plan(whole.worlds().stream()
                .map(world -> new WorldPlan(world.world(), world.cells().stream().map(sharding::deal).toList()))
                .toList());
    }

    private CellPlan deal(CellPlan cell) {
        boolean primary = position() == 0;
        Map<TrialKind, Integer> counts = new EnumMap<>(TrialKind.class);
        Map<TrialKind, Integer> first = new EnumMap<>(TrialKind.class);
        cell.trials().forEach((kind, total) -> {
            int each = total / shard.count();
            int remainder = total % shard.count();
            counts.put(kind, each + (position() < remainder ? 1 : 0));
            first.put(kind, position() * each + Math.min(position(), remainder));
            dealt += remainder;
        });
        counts.values().removeIf(count -> count == 0);
        return new CellPlan(cell.cell(), cell.system(), counts, cell.rounds(), cell.underLoad(), cell.workload(),
                primary ? cell.never() : List.of(), cell.settings(), new Share(cell.trials(), first, primary));
    }

    private int position() {
        return Math.floorMod(shard.number() - 1 - dealt, shard.count());
    }
}
