package dev.longhaul.chaos.cluster;

import dev.longhaul.regions.LinkId;
import java.util.List;
import java.util.Map;

/**
 * What real trials found of the place that a simulated cluster stands for.
 *
 * @param links one-way delays of links, ns, that stand in for those of the world; drift and episodes shift them
 * @param syncs of a node's disk, as {@link dev.longhaul.chaos.simulator.DiskModel#syncs}; empty: not measured
 */
public record Measured(Map<LinkId, Long> links, List<Long> syncs) {
    /** All is as the world says. */
    public static final Measured NOTHING = new Measured(Map.of(), List.of());

    public Measured {
        syncs = List.copyOf(syncs);
    }
}
