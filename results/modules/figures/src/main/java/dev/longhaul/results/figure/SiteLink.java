package dev.longhaul.results.figure;

import dev.longhaul.results.record.CompanionRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.SupportLinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configured link between two sites. A site may have nodes, clients or only supporting processes.
 *
 * @param rtt in nanoseconds; NaN if an older run did not record the link
 * @param lossThere the share of packets that are lost from {@code from} to {@code to}
 */
public record SiteLink(String from, String to, double rtt, double lossThere, double lossBack) {
    /** Returns each link of a topology once, in the order of its sites. */
    public static List<SiteLink> of(RunHeader run, WorldRecord topology) {
        SiteRtts rtts = new SiteRtts(topology);
        List<String> supporting = run.systems().stream()
                .flatMap(system -> CompanionRecord.of(system, topology).stream()).map(CompanionRecord::region).toList();
        List<String> servers = Stream.concat(topology.nodes().stream(), supporting.stream()).toList();
        List<String> sites = Stream.concat(rtts.sites().stream(), supporting.stream()).distinct().toList();
        List<SiteLink> links = new ArrayList<>();
        for (int first = 0; first < sites.size(); first++) {
            String from = sites.get(first);
            for (String to : sites.subList(first + 1, sites.size())) {
                Optional<SiteLink> recorded = recorded(topology, from, to);
                if (recorded.isPresent()) {
                    links.add(recorded.get());
                } else if (servers.containsAll(List.of(from, to)) && !topology.nodes().containsAll(List.of(from, to))) {
                    links.add(ofOlderRun(run, topology, from, to));
                }
            }
        }
        return links;
    }

    /** Another deployment in the same topology may have had a node in the site. */
    private static SiteLink ofOlderRun(RunHeader run, WorldRecord topology, String from, String to) {
        return run.worlds().stream().filter(other -> other.topology().equals(topology.topology()))
                .flatMap(other -> recorded(other, from, to).stream()).findFirst()
                .orElse(new SiteLink(from, to, Double.NaN, 0, 0));
    }

    private static Optional<SiteLink> recorded(WorldRecord topology, String from, String to) {
        SiteRtts rtts = new SiteRtts(topology);
        double rtt = rtts.between(from, to);
        if (Double.isFinite(rtt)) {
            return Optional.of(new SiteLink(from, to, rtt, rtts.loss(from, to), rtts.loss(to, from)));
        }
        Optional<SupportLinkRecord> there = topology.supportLink(from, to);
        Optional<SupportLinkRecord> back = topology.supportLink(to, from);
        if (there.isEmpty() || back.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new SiteLink(from, to, there.get().delay() + back.get().delay(), there.get().loss(),
                        back.get().loss()));
    }

    public boolean isRecorded() {
        return Double.isFinite(rtt);
    }

    /** Returns the share of round trips that lose a packet, which is the loss that ping reports. */
    public double roundTripLoss() {
        return lossThere + lossBack - lossThere * lossBack;
    }
}
