package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.results.figure.downtime.LiveProbes;
import dev.longhaul.results.figure.downtime.PartialOutage;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits until a cluster and a trial's clients are ready for a fault, and fails the trial if they are not. */
final class Readiness {
    private final Cluster cluster;
    private final Trials trials;
    private final TrialOutcome outcome;
    private final Service service;
    /** Empty before the clients start, and in a trial without clients. */
    private Optional<Load> clients = Optional.empty();
    /** Requests that began earlier do not show that the clients are served. */
    private long servedFrom;
    private long warm;

    Readiness(Cluster cluster, Trials trials, TrialOutcome outcome) {
        this.cluster = cluster;
        this.trials = trials;
        this.outcome = outcome;
        service = Service.of(cluster);
    }

    /** Makes a load the trial's clients. */
    void use(Load load) {
        clients = Optional.of(load);
    }

    Optional<Load> load() {
        return clients;
    }

    /** Returns when the warm-up ended; 0 before that. */
    long warmAt() {
        return warm;
    }

    /**
     * Waits until the system serves, and for an acknowledgement of every client; without them there is nothing to
     * break.
     */
    boolean warm(Load load) {
        use(load);
        servedFrom = cluster.now();
        long deadline = servedFrom + trials.leaderWait();
        boolean ready = servesBy(deadline)
                && cluster.await(deadline, view -> load.everyClientAcknowledgedSince(servedFrom));
        warm = cluster.now();
        if (ready) {
            cluster.runningProbes().ifPresent(this::awaitSuccesses);
        } else {
            fail(Outcome.FAILED_TO_START, service.wanting() + " or no acknowledged write");
        }
        return ready;
    }

    /** Waits for the successful probes that separate the last trial's outage from that of the next fault. */
    private void awaitSuccesses(Probes probes) {
        long patience = (PartialOutage.MIN_GAP + 1) * probes.plan().interval() + probes.plan().timeout();
        long deadline = cluster.now() + patience;
        long since = cluster.now() - patience;
        List<Probe> earlier = probes.history().earlier().stream()
                .filter(probe -> probe.periodic() && probe.t() >= since).toList();
        if (earlier.isEmpty()) {
            return;
        }
        while (cluster.now() < deadline
                && !endWithSuccesses(Stream.concat(earlier.stream(), probes.since(since).stream()))) {
            cluster.advanceTo(cluster.now() + probes.plan().interval() / 2);
        }
    }

    private static boolean endWithSuccesses(Stream<Probe> probes) {
        Collection<List<Probe>> writesAndReads = probes.collect(Collectors.groupingBy(Probe::writes)).values();
        return writesAndReads.stream()
                .allMatch(series -> new LiveProbes(series.stream(), List.of(), Optional.empty()).endsWithSuccesses());
    }

    /** Returns the clients that {@link #warm(Load)} has waited for. */
    Load clients() {
        return clients.orElseThrow();
    }

    /** Stops the clients, if there are any. A trial with clients calls this in a {@code finally} block. */
    void stopClients() {
        clients.ifPresent(Load::stop);
    }

    /** Whether the system serves now, as far as nodes and clients tell. */
    boolean serves() {
        return serves(cluster.view());
    }

    /** Waits until the system serves; whether it does by then. */
    boolean servesBy(long deadline) {
        return cluster.await(deadline, this::serves);
    }

    private boolean serves(ClusterView view) {
        return service.isThere(view, clients, servedFrom);
    }

    /** Without clients: waits until the system serves, and for a while until every node has its part in that. */
    boolean warm() {
        boolean ready = stillServes();
        if (ready) {
            awaitFollowers();
        }
        warm = cluster.now();
        return ready;
    }

    /** A node that was away follows again before the next fault, unless the cluster is too nervous for that. */
    void awaitFollowers() {
        cluster.await(cluster.now() + trials.settle(), service::isWhole);
    }

    /**
     * A node that has missed the founding of its cluster votes only when a leader has lasted for a while. A fault
     * before that would find a cluster of fewer nodes, which is not the setting's doing.
     *
     * @return whether all vote in time; else the trial does not count
     */
    boolean allVote() {
        long deadline = cluster.now() + trials.leaderWait();
        List<Integer> waiting = cluster.notVotingYet();
        while (!waiting.isEmpty() && cluster.now() < deadline) {
            cluster.advanceTo(cluster.now() + trials.timeouts().heartbeat());
            waiting = cluster.notVotingYet();
        }
        waiting.forEach(node -> outcome.invalid(TrialCause.NOT_READY,
                Reason.own("node " + node + " started without data and did not become a voter within "
                        + TrialSteps.seconds(trials.leaderWait()))));
        return waiting.isEmpty();
    }

    /**
     * A fault must be the only failure. If a node has stopped by itself and does not return, the trial is discarded
     * and its cluster replaced. Longhaul waits only for an existing cluster, which may restart the node itself.
     *
     * @return whether every node runs
     */
    boolean allRun() {
        if (!cluster.view().allUp() && !cluster.faultsAreCheap()) {
            cluster.await(cluster.now() + trials.leaderWait(), view -> view.allUp() && service.isWhole(view));
        }
        List<String> down = cluster.view().nodes().stream().filter(node -> !node.up()).map(node -> "n" + node.id())
                .toList();
        if (!down.isEmpty()) {
            outcome.invalid(TrialCause.NODE_DOWN, Reason.own(String.join(", ", down) + " stopped before the fault"));
            outcome.retireCluster();
        }
        return down.isEmpty();
    }

    /**
     * A nervous cluster may lose its leader between warm-up and fault: waits until it serves again.
     *
     * @return whether it does
     */
    boolean stillServes() {
        boolean there = servesBy(cluster.now() + trials.leaderWait());
        if (!there) {
            fail(Outcome.FAILED_TO_START, service.wanting());
        }
        return there;
    }

    /** The system did not serve within the cap. */
    void censored() {
        outcome.censored(Reason.own(service.wanting() + " within " + TrialSteps.seconds(trials.faultLimit())));
    }

    private void fail(Outcome how, String missing) {
        outcome.fail(how, Reason.own(missing + " within " + TrialSteps.seconds(trials.leaderWait())));
    }
}
