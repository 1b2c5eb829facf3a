package dev.longhaul.chaos.runner.simulation;

import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.regions.LinkId;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.MeasuredLinks;
import dev.longhaul.results.figure.run.MeasuredSyncs;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The places of a run's worlds as its real trials found them. */
public final class MeasuredPlaces {
    private MeasuredPlaces() {
    }

    /**
     * One-way delays of a world's links as calibrations found them, ns: what was asked, and what machine and link server took beyond. What a pair's round trip is longer or shorter than asked is shared by both directions, as far as they have it.
     *
     * @param trials of a run; those of other worlds, invalid ones and simulated ones do not count
     * @return without the links of pairs that were not measured
     */
    public static SortedMap<LinkId, Long> delays(World world, List<TrialRecord> trials) {
        SortedMap<LinkId, Long> delays = new TreeMap<>();
        MeasuredLinks.roundTrips(trials, world.name()).forEach((pair, measured) -> {
            LinkId link = LinkId.nodes(pair.a(), pair.b());
            long share = (measured - world.roundTrip(link)) / 2;
            long there = Math.min(measured, Math.max(0, world.delay(link) + share));
            delays.put(link, there);
            delays.put(link.reversed(), measured - there);
        });
        return Collections.unmodifiableSortedMap(delays);
    }

    /**
     * Links and disks, by the name of the world; the disks are those of one machine.
     *
     * @param trials of a run
     * @param events of the same run
     */
    public static Map<String, Measured> of(List<World> worlds, List<TrialRecord> trials, List<RunEvent> events) {
        List<Long> syncs = MeasuredSyncs.of(trials, events);
        SortedMap<String, Measured> all = new TreeMap<>();
        worlds.forEach(world -> all.put(world.name(), new Measured(delays(world, trials), syncs)));
        return all;
    }
}
