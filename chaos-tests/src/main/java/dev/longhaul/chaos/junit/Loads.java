package dev.longhaul.chaos.junit;

import dev.longhaul.chaos.client.Load;
import dev.longhaul.chaos.client.probe.Probes;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.trial.ProbeWatch;
import dev.longhaul.chaos.workload.LoadReport;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts and stops the clients of a test, one in each client region of the world. One thread. */
public final class Loads {
    private final Cluster cluster;
    private final TestTrials trials;
    private final TestCluster nodes;
    private final ProbeWatch probes;
    private final double probeRate;
    private final List<Running> running = new ArrayList<>();
    private final List<Span> worked = new ArrayList<>();
    /** What clients did until the run was looked at. */
    private final List<Workload> resting = new ArrayList<>();

    private record Running(Workload workload, Load load, long since) {}

    Loads(Cluster cluster, TestTrials trials, TestCluster nodes, double probeRate) {
        this.probeRate = probeRate;
        probes = new ProbeWatch(cluster);
        this.cluster = cluster;
        this.trials = trials;
        this.nodes = nodes;
    }

    /**
     * Starts open-loop clients: their operations begin when they are due, whether or not those before them were answered. On an unharmed
     * cluster they are waited for until each has had a write acknowledged; from then on their availability counts.
     *
     * @throws AssertionError if that does not come within max(10 s, 10 T_max)
     */
    public void start(Workload workload) {
        if (!nodes.takesLoads()) {
            throw new IllegalStateException("Longhaul's workloads cannot call a custom service. Call the service from"
                    + " the test at TestCluster.address(...), and record each operation with a Recorder.");
        }
        resting.clear();
        begin(workload);
    }

    private void begin(Workload workload) {
        probes.start(new Probes.Plan(probeRate, workload.opTimeout(), workload.mix().writes()));
        if (!trials.inEffect().isEmpty()) {
            running.add(new Running(workload, cluster.start(workload), cluster.now()));
            return;
        }
        trials.close();
        try {
            running.add(acknowledged(workload));
        } finally {
            trials.next(TrialKind.QUIET);
        }
    }

    private Running acknowledged(Workload workload) {
        long asked = cluster.now();
        Load load = cluster.start(workload);
        if (!cluster.await(asked + nodes.cap(), view -> load.everyClientAcknowledgedSince(asked))) {
            load.close();
            if (running.isEmpty()) {
                probes.finish(false);
            }
            throw new AssertionError("at least one client had no write acknowledged within "
                    + Numbers.duration(nodes.cap()));
        }
        return new Running(workload, load, cluster.now());
    }

    /**
     * Stops all clients: operations under way are waited for up to their time-outs, and each key is read once more. An assertion on the run does
     * this by itself, for what is under way stands in no history; after it they go on.
     *
     * @return what all of them did since they were started, or went on
     */
    public LoadReport stop() {
        resting.clear();
        return end();
    }

    /** Stops all clients until the test goes on. */
    void rest() {
        running.forEach(one -> resting.add(one.workload()));
        end();
    }

    /** The test goes on: so do clients that only rested. */
    void goOn() {
        List<Workload> again = List.copyOf(resting);
        resting.clear();
        again.forEach(this::begin);
    }

    private LoadReport end() {
        List<LoadReport.ClientReport> reports = new ArrayList<>();
        if (!running.isEmpty()) {
            long end = cluster.now();
            running.forEach(one -> worked.add(new Span(one.since(), end)));
            if (trials.inEffect().isEmpty()) {
                trials.close();
            }
            running.forEach(one -> reports.addAll(one.load().stop().clients()));
            running.clear();
            probes.finish(trials.inEffect().isEmpty());
            if (trials.inEffect().isEmpty()) {
                trials.next(TrialKind.QUIET);
            }
        }
        return new LoadReport(reports);
    }

    /** Whether clients work that write; empty: nobody does. */
    Optional<Load> writing() {
        return running.stream().filter(one -> one.workload().mix().writes()).map(Running::load).findFirst();
    }

    /** The stretches in which clients worked and were to be served. */
    List<Span> worked() {
        return List.copyOf(worked);
    }
}
