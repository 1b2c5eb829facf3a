package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;

/**
 * One site's outage, with the evidence around it.
 *
 * @param kind of the requests that waited
 * @param over whether the system itself ended it
 * @param resolution the time that a client may need to notice a recovery: a probe interval and a few round trips
 * @param calmHost whether the host had CPU time to spare, so that slowness is the system's own
 */
record Episode(Layers layers, ClusterRecord cluster, Answers answers, String client, Probe.Kind kind, Span span,
        boolean over, long resolution, boolean calmHost) {
    Reach reachAt(long time) {
        return new Reach(layers, client, cluster.faultsAt(time), cluster.downAt(time));
    }

    /** Returns when the latest fault that was in effect at an instant began; the outage's start if there is none. */
    long onset(long time) {
        return cluster.faultsAt(time).stream().mapToLong(FaultRecord::t).max().orElse(span.from());
    }

    /** Returns when that fault was certain to have taken effect. */
    long inEffect(long time) {
        return cluster.faultsAt(time).stream().mapToLong(FaultRecord::inEffect).max().orElse(span.from());
    }
}
