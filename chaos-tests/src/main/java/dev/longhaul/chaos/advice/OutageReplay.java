package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.TunedProduct.Choice;
import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulation.invariant.Invariants;
import dev.longhaul.regions.Outages;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.record.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Simulates the outages of a topology's ping logs, with the leader in each affected site. */
record OutageReplay(World world, long seed) {
    private static final int TRIALS = 20;
    /** After a longer outage, in nanoseconds, a failover is the right outcome for any setting. */
    private static final long SHORT = 10_000_000_000L;

    /**
     * The outages that a setting must survive: the median of each group's short outages, if they recur.
     *
     * @param longest the product's most tolerant setting; what it does not survive, no setting has to
     */
    List<Outages> required(Choice longest) {
        List<Outages> required = new ArrayList<>();
        for (Outages group : world.outages()) {
            List<Long> brief = group.lengths().stream().filter(length -> length <= SHORT).toList();
            if (brief.size() > 1) {
                required.add(new Outages(group.links(), List.of(brief.get(brief.size() / 2))));
            }
        }
        return required.stream().filter(outage -> election(longest, outage).isEmpty()).toList();
    }

    /** Says how often the longest of these outages triggered an election; empty if it never did. */
    Optional<String> election(Choice choice, Outages outages) {
        List<RegionPair> links = outages.links().stream()
                .filter(link -> world.nodes().containsAll(List.of(link.from(), link.to()))).toList();
        // Every timer has expired by then, so the rest of a longer outage changes nothing.
        long length = Math.min(outages.longest(), 3 * choice.timeouts().max());
        return Layout.of(world).sitesWithVoters().stream()
                .filter(site -> links.stream().anyMatch(link -> link.from().equals(site) || link.to().equals(site)))
                .map(site -> Map.entry(site,
                        IntStream.range(0, TRIALS).filter(i -> elects(choice, links, length, site, i)).count()))
                .filter(hits -> hits.getValue() > 0).max(Map.Entry.comparingByValue())
                .map(hits -> "With the leader in " + hits.getKey() + ", an outage of "
                        + Numbers.duration(outages.longest()) + " (" + outages.place() + ") triggered an election in "
                        + hits.getValue() + " of " + TRIALS + " trials.");
    }

    private boolean elects(Choice choice, List<RegionPair> links, long length, String leader, int trial) {
        Streams streams = new Streams(seed).named("outage " + leader + " " + trial);
        Timeouts timeouts = choice.timeouts();
        try (Backend backend = Backend.simulated(Invariants::cheap)) {
            Cluster cluster = backend.cluster(world, new NodeOptions(timeouts, "all").timedBy(choice.timer()), streams,
                    line -> {});
            if (!new FailureTrial(cluster, List.of(), timeouts, Failure.NONE, List::of).place(leader)) {
                return false;
            }
            cluster.advanceTo(cluster.now() + streams.named("phase").generator().nextLong(timeouts.max()));
            long term = cluster.view().recognisedTerm();
            List<Effect> cuts = links.stream()
                    .map(link -> cluster.apply(new Fault.CutOff(Target.between(link.from(), link.to())))).toList();
            cluster.advanceTo(cluster.now() + length);
            cuts.forEach(cluster::heal);
            cluster.advanceTo(cluster.now() + 2 * timeouts.max());
            return cluster.view().recognisedTerm() != term || cluster.view().recognisedLeader().isEmpty();
        }
    }
}
