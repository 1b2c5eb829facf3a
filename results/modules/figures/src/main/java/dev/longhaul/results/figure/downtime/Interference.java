package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RunEvent.Stall;
import java.util.List;
import java.util.stream.Stream;

/** When the host's load, Longhaul's stalls or its read-back may have disturbed one cluster. */
final class Interference {
    /** After an overload, a cluster may need this long for an election. */
    private static final long ELECTION = 3_000_000_000L;
    /** A host that stalls for less of the time explains no outage. */
    private static final double STALLED_SHARE = 0.1;
    private static final long READ_BACK_ROUND = 600_000_000;

    /** When other programs or clusters saturated the CPUs. */
    final Periods overload;
    /** A product may use every core, so a backlog explains only an outage that nothing else does. */
    final Periods stallsAndBacklogs;
    private final Periods stalls;
    private final Periods busyCpus;
    private final Periods readingBack;
    private final Periods ownStalls;

    Interference(List<Stall> stalled, List<Probe> probes) {
        List<Probe> reads = probes.stream().filter(one -> one.kind() == Probe.Kind.READ_BACK).toList();
        readingBack = new Periods(reads.stream().map(read -> new Span(read.t(), read.end() + READ_BACK_ROUND)));
        // A read-back at full speed can exhaust a system's rate limit.
        List<Span> served = reads.stream().filter(read -> read.result() != Probe.Result.FAILED)
                .map(read -> new Span(read.end(), read.end() + READ_BACK_ROUND)).toList();
        List<Stall> ofCpus = stalled.stream().filter(one -> !one.where().matches("write|fsync")).toList();
        overload = new Periods(spans(ofCpus.stream().filter(one -> one.where().equals(Stall.HOST))));
        ownStalls = new Periods(spans(stalled.stream().filter(Stall::ofLonghaul)));
        List<Span> skipped = probes.stream().filter(one -> one.result() == Probe.Result.SKIPPED)
                .map(one -> new Span(one.t(), one.end())).toList();
        stalls = new Periods(Stream.concat(Stream.concat(served.stream(), skipped.stream()),
                spans(ofCpus.stream().filter(one -> !one.where().equals(Stall.BACKLOG)))));
        busyCpus = new Periods(Stream.concat(skipped.stream(), spans(ofCpus.stream())));
        stallsAndBacklogs = new Periods(Stream.concat(served.stream(), busyCpus.spans()));
    }

    private static Stream<Span> spans(Stream<Stall> stalls) {
        return stalls.map(stall -> new Span(stall.t(), stall.t() + stall.length()));
    }

    /**
     * Returns whether the interference accounts for an outage.
     *
     * @param onset the latest time at which the outage may really have begun
     * @param otherwise its cause without the interference
     * @param starting whether it was under way when the probes started
     * @param tolerated the longest pause that cannot cost the leader its role
     */
    boolean explains(Span outage, long onset, Cause.Type otherwise, boolean starting, long tolerated) {
        long earliest = outage.from() - Wait.IN_FLIGHT;
        // A read-back cannot have caused an outage that began before it.
        if (!readingBack.touches(earliest, onset) && !busyCpus.touches(earliest, outage.to())) {
            return false;
        }
        boolean unexplained = otherwise == Cause.Type.UNKNOWN;
        long stalled = (unexplained ? stallsAndBacklogs : stalls).overlap(earliest, outage.to());
        // The proxy stalls with Longhaul, and the nodes then miss their heartbeats.
        boolean silenced = ownStalls.spans()
                .anyMatch(own -> own.length() > tolerated && own.from() <= onset && own.to() >= earliest);
        boolean election = silenced
                || (starting || unexplained) && stalled > STALLED_SHARE * (outage.length() + Wait.IN_FLIGHT);
        return election && outage.length() - stalled < ELECTION || 2 * stalled > outage.length();
    }
}
