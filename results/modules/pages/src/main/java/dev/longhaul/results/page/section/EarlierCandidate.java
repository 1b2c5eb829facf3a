package dev.longhaul.results.page.section;

import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.verdict.FaultResult;
import dev.longhaul.results.verdict.FaultResults;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a retest needs to know about one configuration of its baseline. The topology and the system identify it, so
 * its settings, sites and version may change.
 *
 * @param evidence the kind of network
 * @param roundTrips between pairs of sites, in nanoseconds
 * @param load what its trials ended up with; empty if Longhaul did not choose it
 * @param rto in nanoseconds
 * @param missed the longest outage first
 */
public record EarlierCandidate(String topology, String system, String evidence, Map<String, Long> roundTrips,
        Optional<Load> load, long rto, List<FaultResult> missed) {
    /** A client's link and a node's link between the same sites differ by the delay within a site. */
    private static final long SAME_RTT = 2_000_000;

    /** The rates of each site, as in {@link SustainedLoad}. */
    public record Load(double probeRate, double clientRate, boolean probesStandIn) {}

    static EarlierCandidate of(Subject subject) {
        Optional<Load> load = subject.facts().analysis.run().measurements().stream()
                .filter(SustainedLoad.class::isInstance).map(SustainedLoad.class::cast)
                .filter(one -> one.cell().equals(subject.cell())).max(Comparator.comparingLong(SustainedLoad::t))
                .map(one -> new Load(one.probeRate(), one.clientRate(), one.probesStandIn()));
        List<FaultResult> missed = new FaultResults(subject.facts().analysis.run(), subject.assessment()).missed();
        return new EarlierCandidate(subject.topology(), subject.system(), subject.evidence(), roundTrips(subject), load,
                subject.assessment().goals().service(), missed);
    }

    private static Map<String, Long> roundTrips(Subject subject) {
        Map<String, Long> all = new TreeMap<>();
        WorldRecord world = subject.facts().world(subject.cell().world()).orElseThrow();
        List<String> sites = world.nodes();
        world.clientLinks()
                .forEach(link -> all.put(pair(link.client(), sites.get(link.node())), link.there() + link.back()));
        world.supportLinks().forEach(link -> world.supportLink(link.to(), link.from())
                .ifPresent(back -> all.put(pair(link.from(), link.to()), link.delay() + back.delay())));
        Map<List<Integer>, Long> delays = new HashMap<>();
        world.links().forEach(link -> delays.put(List.of(link.from(), link.to()), link.delay()));
        delays.forEach((ends, delay) -> all.put(pair(sites.get(ends.getFirst()), sites.get(ends.getLast())),
                delay + delays.getOrDefault(ends.reversed(), delay)));
        return all;
    }

    private static String pair(String one, String other) {
        return one.compareTo(other) < 0 ? one + " " + other : other + " " + one;
    }

    boolean is(Subject later) {
        return topology.equals(later.topology()) && system.equals(later.system());
    }

    /** A cure may use another site, so only the links that both runs have are compared. */
    boolean hadNetworkOf(Subject later) {
        Map<String, Long> now = roundTrips(later);
        List<String> shared = roundTrips.keySet().stream().filter(now::containsKey).toList();
        boolean sameRtts = shared.stream().allMatch(link -> Math.abs(now.get(link) - roundTrips.get(link)) < SAME_RTT);
        boolean onlyOtherSites = shared.isEmpty() && !now.equals(roundTrips);
        return evidence.equals(later.evidence()) && sameRtts && !onlyOtherSites;
    }
}
