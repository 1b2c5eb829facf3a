package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Failure;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the loss of each site, and of each link between two sites, does to a cluster. Survival follows from the quorum
 * arithmetic of {@link Layout}. Downtime and latency come from {@link FailureSimulation}.
 *
 * @param outcomes of no failure, then of the sites, then of the links; a large topology has only the most harmful
 */
record Survival(World world, Layout layout, List<Timers> timers, List<Outcome> outcomes) {
    /** The limits keep the tables readable, and the simulation within a minute. */
    static final int MOST_SITES = 10;
    static final int MOST_LINKS = 15;
    static final int MOST_CLIENTS = 10;
    static final int MOST_NODES = 25;
    static final int MOST_TRIALS = 100;
    private static final int LEAST_TRIALS = 10;
    /** The cost of all failovers of one product family, in trials times nodes times client sites. */
    private static final int WORK = 12_500;

    /** The timeouts behind one column of downtimes. */
    record Timers(ProductFamily family, Choice choice) {
        static List<Timers> defaults() {
            return ProductFamily.all().stream().map(family -> new Timers(family, family.defaultChoice())).toList();
        }

        String label() {
            return family.shortLabel(choice);
        }
    }

    /** The write latency of the slowest client site while one site has the leader. */
    record Latency(String leader, Sample sample) {}

    /**
     * The effect of one failure. The lists are empty if the failure was not simulated.
     *
     * @param downtimes for each of the {@link Timers}, with the leader at its worst site; empty if the leader stays
     * @param latencies with the leader at its best site, and at its worst if that is another
     */
    record Outcome(Failure failure, boolean survives, List<Optional<Sample>> downtimes, List<Latency> latencies) {}

    static Survival of(World world, long seed) {
        return of(world, seed, MOST_TRIALS);
    }

    /** @param mostTrials failovers to simulate for each failure and product family, if the topology is small */
    static Survival of(World world, long seed, int mostTrials) {
        return of(world, seed, Timers.defaults(), mostTrials);
    }

    static Survival of(World world, long seed, List<Timers> timers, int mostTrials) {
        Layout layout = Layout.of(world);
        List<Failure> failures = Stream.of(List.of(Failure.NONE),
                worstSites(layout),
                worst(layout, links(layout), MOST_LINKS)).flatMap(List::stream).toList();
        List<String> clients = farthestClients(world);
        int cost = world.nodes().size() * Math.max(1, clients.size())
                * Math.min(MOST_SITES, layout.sitesWithVoters().size());
        int trials = Math.min(mostTrials, Math.max(LEAST_TRIALS, WORK / cost));
        return new Survival(world, layout, timers, failures.parallelStream()
                .map(failure -> layout.survives(failure) && world.nodes().size() <= MOST_NODES
                        ? new FailureSimulation(world, failure, clients, seed).outcome(timers, trials)
                        : new Outcome(failure, layout.survives(failure), List.of(), List.of()))
                .toList());
    }

    static List<Failure> worstSites(Layout layout) {
        return worst(layout, layout.sites().stream().map(Failure::site).toList(), MOST_SITES);
    }

    /** Returns the loss of each link. Two sites that have only clients share no link. */
    static List<Failure> links(Layout layout) {
        List<String> sites = layout.sites();
        List<Failure> links = new ArrayList<>();
        for (int one = 0; one < layout.sitesWithNodes().size(); one++) {
            for (int other = one + 1; other < sites.size(); other++) {
                links.add(Failure.link(sites.get(one), sites.get(other)));
            }
        }
        return links;
    }

    /** Keeps the failures that stop writes, and then those that involve the most votes, in their given order. */
    private static List<Failure> worst(Layout layout, List<Failure> all, int most) {
        record Ranked(Failure failure, boolean survives, int votes) {}
        List<Failure> kept = all.stream()
                .map(one -> new Ranked(one, layout.survives(one), one.sites().stream().mapToInt(layout::votes).sum()))
                .sorted(Comparator.comparing(Ranked::survives).thenComparing(one -> -one.votes())).limit(most)
                .map(Ranked::failure).toList();
        return all.stream().filter(kept::contains).toList();
    }

    private static List<String> farthestClients(World world) {
        return world.clients().stream().distinct().sorted(Comparator.comparingLong(
                client -> -world.nodes().stream().mapToLong(node -> roundTrip(world, client, node)).sum()))
                .limit(MOST_CLIENTS).toList();
    }

    /** Returns the RTT between two sites in ns, or 0 if no link joins them. */
    static long roundTrip(World world, String one, String other) {
        return world.oneWay().getOrDefault(new RegionPair(one, other), 0L)
                + world.oneWay().getOrDefault(new RegionPair(other, one), 0L);
    }

    /** Returns the ends of a lost link whose clients do not reach a leader at the other end. */
    List<String> cutOff(Failure failure) {
        List<String> leaders = layout.leaders(failure);
        return failure.sites().stream().filter(end -> failure.isLink() && world.clients().contains(end))
                .filter(end -> leaders.stream().anyMatch(leader -> !failure.connects(end, leader))).toList();
    }

    /** Returns the outcome of no failure, and of the loss of each site. */
    List<Outcome> siteOutcomes() {
        return outcomes.stream().filter(outcome -> !outcome.failure().isLink()).toList();
    }

    List<Outcome> linkOutcomes() {
        return outcomes.stream().filter(outcome -> outcome.failure().isLink()).toList();
    }
}
