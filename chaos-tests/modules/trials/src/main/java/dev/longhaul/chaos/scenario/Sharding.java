package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.scenario.Plan.CellPlan;
import dev.longhaul.chaos.scenario.Plan.WorldPlan;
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
    /** All shards of a plan need the same seed, so it cannot be random. */
    static final long DEFAULT_SEED = 1;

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

    static Setting<Shard> setting(String group, Setting<?> untilConfident, Setting<?> add) {
        return Setting.of(group, Shard.SETTING, "I/N", Sharding::parse)
                .refusedIn(Mode.EXISTING_CLUSTER, "shards would inject faults into the existing cluster at the same"
                        + " time. Test it from one host, without shards.")
                .refusedIn(Mode.CHAOS, "chaos mode has no plan to divide. Run it with another seed on each host.")
                .conflictsWith(untilConfident, "cannot be combined with --until-confident, because a shard does not"
                        + " see the results of the others. Use -Dtrials=59 instead.")
                .conflictsWith(add, "cannot be combined with -Dadd, because every shard would repeat the earlier"
                        + " trials. Pass the earlier run to 'longhaul merge' instead.")
                .help("Runs [one part of the plan](../guides/many-machines.md), such as `2/8`. `longhaul merge`"
                        + " combines the parts. The default seed of a shard is " + DEFAULT_SEED + ".");
    }

    private static Shard parse(String name, String text) {
        return Shard.parse(text).orElseThrow(() -> new BadChoice(name, text, "invalid shard. Use I/N, such as 2/8,"
                + " with I from 1 to N and N at most " + Shard.MAX_COUNT + "."));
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
