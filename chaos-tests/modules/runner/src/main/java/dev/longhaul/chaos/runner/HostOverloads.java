package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.List;

/** Records when the host was overloaded during a cluster's trials, and discards those that this may have distorted. */
final class HostOverloads {
    private final Cluster cluster;
    private final ScheduledCluster scheduled;
    private final ClusterRecorder recorder;
    private final StarvedTrials starved;
    /** Up to when the overloads are recorded. */
    private long overloadsUntil;

    HostOverloads(Cluster cluster, ScheduledCluster scheduled, ClusterRecorder recorder, StarvedTrials starved) {
        this.cluster = cluster;
        this.scheduled = scheduled;
        this.recorder = recorder;
        this.starved = starved;
        overloadsUntil = cluster.now();
    }

    /** Built-in nodes report their own stalls, and the nodes of an existing cluster do not run on this host. */
    private boolean dependsOnHost() {
        return !scheduled.plan().cell().yardstick() && cluster.faultsAreCheap();
    }

    synchronized void record(boolean shared) {
        Span period = new Span(overloadsUntil, cluster.now());
        overloadsUntil = period.to();
        if (dependsOnHost()) {
            recordStalls(starved.overloads(period, shared), RunEvent.Stall.HOST);
            recordStalls(starved.backlogs(period), RunEvent.Stall.BACKLOG);
        }
        if (cluster.faultsAreCheap()) {
            List<Span> crowded = shared ? starved.saturations(period) : List.of();
            recordStalls(crowded, RunEvent.Stall.CROWDING);
            cluster.runningProbes().ifPresent(probes -> probes.history().crowded(crowded));
        }
    }

    private void recordStalls(List<Span> spans, String where) {
        spans.forEach(span -> recorder
                .accept(new RunEvent.Stall(span.from(), cluster.id(), "", RunEvent.NO_NODE, span.length(), where)));
    }

    /** @param cap the time limit of the trial's fault, in nanoseconds */
    TrialResult judge(TrialType type, TrialResult result, long cap, boolean shared, boolean largeSample) {
        // Each step of a throughput trial records the load of the host itself.
        if (type.kind() == TrialKind.THROUGHPUT) {
            return result;
        }
        boolean crowded = shared || scheduled.sharesHost();
        record(crowded);
        // The overload of the host would leave the rest of an outage to count against the product.
        if (result.cause() == TrialCause.OWN_LOAD) {
            return result;
        }
        // A burst saturates the host by design, and judges the time after it itself.
        return dependsOnHost() && type.kind() != TrialKind.BURST
                ? starved.judge(type.stage(), result, cap, crowded, largeSample)
                : result;
    }
}
