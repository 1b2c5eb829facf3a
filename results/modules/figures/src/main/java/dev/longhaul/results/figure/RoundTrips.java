package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.RunHeader;

/** The configured round-trip times of a topology. */
public final class RoundTrips {
    private RoundTrips() {
    }

    /** Returns the RTT of each pair of nodes. An existing cluster has no configured links, and so none. */
    public static Sample betweenNodes(RunHeader.WorldRecord topology) {
        return Sample.of(topology.links().stream().filter(there -> there.from() < there.to())
                .flatMapToLong(there -> topology.links().stream()
                        .filter(back -> back.from() == there.to() && back.to() == there.from())
                        .mapToLong(back -> there.delay() + back.delay()))
                .filter(roundTrip -> roundTrip > 0));
    }
}
