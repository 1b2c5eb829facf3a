package dev.longhaul.results.figure;

import dev.longhaul.results.record.RunHeader;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The configured RTTs between the sites of a topology. A site is a region or a zone with nodes or clients. */
public record SiteRtts(RunHeader.WorldRecord topology) {
    /** Returns the sites with nodes, then those with clients only. */
    public List<String> sites() {
        return Stream.concat(topology.nodes().stream(), topology.clients().stream()).distinct().toList();
    }

    /** Returns the RTT between nodes at two sites, or else between a client and a node, in ns. NaN means no link. */
    public double between(String a, String b) {
        double nodes = oneWay(a, b) + oneWay(b, a);
        return Double.isFinite(nodes)
                ? nodes
                : topology.clientLinks().stream()
                        .filter(link -> link.client().equals(a) && site(link.node()).equals(b)
                                || link.client().equals(b) && site(link.node()).equals(a))
                        .mapToDouble(link -> link.there() + link.back()).min().orElse(Double.NaN);
    }

    /** Returns the share of packets that are lost from one site to another; 0 if the sites have no link. */
    public double loss(String from, String to) {
        DoubleStream nodes = topology.links().stream()
                .filter(link -> site(link.from()).equals(from) && site(link.to()).equals(to))
                .mapToDouble(RunHeader.LinkRecord::loss);
        DoubleStream clients = topology.clientLinks().stream()
                .mapToDouble(link -> link.client().equals(from) && site(link.node()).equals(to)
                        ? link.lossThere()
                        : link.client().equals(to) && site(link.node()).equals(from) ? link.lossBack() : 0);
        return DoubleStream.concat(nodes, clients).max().orElse(0);
    }

    private double oneWay(String from, String to) {
        return topology.links().stream().filter(link -> site(link.from()).equals(from) && site(link.to()).equals(to))
                .mapToDouble(RunHeader.LinkRecord::delay).min().orElse(Double.NaN);
    }

    private String site(int node) {
        return topology.nodes().get(node);
    }
}
