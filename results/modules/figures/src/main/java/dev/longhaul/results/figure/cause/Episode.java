package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialRecord;

/**
 * One site's outage, with the evidence around it.
 *
 * @param kind of the requests that waited
 * @param over whether the system itself ended it
 * @param ended whether its end was seen at all, if only after a heal
 * @param interval between two probes; 0 without probes
 */
record Episode(Layers layers, ClusterRecord cluster, Answers answers, String client, Probe.Kind kind, Span span,
        boolean over, boolean ended, long interval, TrialRecord trial) {
    /** One round trip opens a connection, one carries the request, and the node may forward it. */
    private static final int ROUND_TRIPS = 3;

    /** Returns the time that a client may need to notice a recovery. */
    long resolution() {
        return Math.max(interval, Wait.IN_FLIGHT) + ROUND_TRIPS * layers.longestRtt;
    }

    /** Returns whether the host had CPU time to spare, so that slowness is the system's own. */
    boolean calmHost() {
        return !trial.cause().starved();
    }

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
