package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.container.EngineSize;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.plan.Plan;
import java.util.Optional;

/**
 * What a host offers to a run.
 *
 * @param quota how many cores the clusters may keep busy
 * @param clusters the most clusters that may be open at once
 * @param simulated whether the configurations run one after another, each on one simulated cluster
 */
public record Capacity(double quota, int clusters, boolean simulated) {
    public static final Capacity SIMULATED = new Capacity(Double.POSITIVE_INFINITY, 1, true);

    /** The rest of the cores absorbs restarts and read-backs. */
    private static final double USABLE = 0.7;
    /** Each cluster needs a container network, and Docker has addresses for about 30. */
    private static final int MAX_CLUSTERS = 24;
    /** The bytes for a cluster and its share of the engine itself. An engine's VM may have no swap space. */
    private static final long MEMORY_PER_CLUSTER = 768L << 20;

    /** Returns what a host or an engine of this size offers to a plan, unless the user chose the number of clusters. */
    public static Capacity of(Plan plan, EngineSize size) {
        boolean exclusive = plan.cells().stream().anyMatch(
                cell -> cell.settings().has(Settings.INSTALLATION) || !cell.system().packaging().sideBySide());
        Optional<Long> chosen = plan.cells().getFirst().settings().find(Settings.CONCURRENCY);
        if (chosen.isPresent()) {
            return new Capacity(Double.POSITIVE_INFINITY, exclusive ? 1 : chosen.get().intValue(), false);
        }
        // Loading and moving data takes all cores.
        boolean fills = plan.cells().stream().anyMatch(cell -> cell.fill().isPresent());
        int clusters = exclusive || fills ? 1 : Math.clamp(size.memory() / MEMORY_PER_CLUSTER, 1, MAX_CLUSTERS);
        return new Capacity(USABLE * size.cores(), clusters, false);
    }

    public Capacity limitedTo(int most) {
        return new Capacity(quota, Math.min(clusters, most), simulated);
    }

    /** Returns how many clusters of one cost can work at once. */
    int room(double cores) {
        return Math.clamp((long) (quota / cores), 1, clusters);
    }
}
