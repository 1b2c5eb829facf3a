package dev.longhaul.results.safety;

import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.safety.answer.Violation;
import java.util.List;
import java.util.stream.Stream;

/** Finds the probe reads that returned a value although an acknowledged update had replaced it. */
public final class ReplacedValues {
    private ReplacedValues() {
    }

    /** Returns one entry for each such read. None is a violation of safety, which the workload's history decides. */
    public static List<Violation> servedTo(Stream<Probe> probes) {
        Freshness freshness = new Freshness(cluster -> true, new ProbeWrites(List.of(), List.of()));
        KeyHistory.of(probes.filter(probe -> probe.kind() == Probe.Kind.UPDATE
                || probe.kind() == Probe.Kind.READ && !probe.value().isEmpty()).map(ReplacedValues::request).toList())
                .forEach(freshness::accept);
        return freshness.staleLocalReads();
    }

    private static Operation request(Probe probe) {
        Operation request = probe.request();
        return new Operation(request.t(), request.cluster(), request.trial(), request.client(), request.process(),
                request.writes() ? request.op() : "stale_get", request.key(), request.value(), request.outcome(),
                request.sent(), request.end(), request.node(), 0, 0, request.leader());
    }
}
