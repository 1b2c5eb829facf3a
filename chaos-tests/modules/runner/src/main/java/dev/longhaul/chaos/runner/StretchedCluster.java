package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.plan.Step;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scheduler.Result;
import dev.longhaul.chaos.scheduler.Result.Fact;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.HealWatch;
import dev.longhaul.chaos.trial.PlacementWait;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.Distances;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.chaos.simulator.Violation;
import java.util.List;
import java.util.Set;

/**
 * Measures an open cluster at another distance, by changing the delays of its links. Whatever happens to the cluster
 * there says nothing about the user's own topology, so it neither ends the configuration nor fails the run.
 */
record StretchedCluster(Cluster cluster, ScheduledCluster scheduled, DistanceTrials trials, Streams random,
        ClusterRecorder recorder, TrialLog log, HostOverloads host) {

    /** Runs one trial, and returns whether the cluster is fit for another. */
    boolean measure(Step step) {
        DistanceTrials.Point point = trials.points().get(step.index());
        Cell cell = scheduled.plan().cell();
        long own = Distances.longest(trials.own().world());
        recorder.accept(new Measurement.Distance(cluster.now(), cluster.id(), "", cell, point.rtt(), own));
        try {
            cluster.stretch((double) point.rtt() / own);
            return run(step, point).reusable() && cluster.view().allUp();
        } catch (Violation violation) {
            recorder.accept(new RunEvent.InvariantBroken(cluster.now(), cluster.id(), "", violation.node(),
                    violation.invariant(), violation.getMessage()));
            log.distanceFailed(cell, point.rtt(), "VIOLATED: " + violation.getMessage());
        } catch (ClusterFailure | SystemFailure failure) {
            if (Thread.currentThread().isInterrupted() || ClusterWorker.isHarnessFailure(failure)) {
                throw failure;
            }
            log.distanceFailed(cell, point.rtt(), failure.getMessage());
        }
        scheduled.accept(new Result.Done(step));
        return false;
    }

    private TrialResult run(Step step, DistanceTrials.Point point) {
        String name = cluster.id() + "-d" + (step.index() + 1) + "r".repeat(step.attempt());
        Trials stretched = trials.at(point.rtt());
        Streams streams = random.named(name);
        if (cluster.placement().isPresent() && !PlacementWait.await(cluster, stretched, false)) {
            throw new ClusterFailure("the supporting processes did not return to their places");
        }
        if (!trials.placeLeader(cluster, point)) {
            throw new ClusterFailure("the cluster did not recover from a move of its leader");
        }
        boolean shared = scheduled.sharesHost();
        TrialResult result;
        try {
            cluster.trial(name);
            cluster.activity().awaits("the end of trial " + name);
            result = trials.create(step.index(), name).run(cluster, streams);
        } finally {
            cluster.trial("");
        }
        HealWatch.pause(cluster);
        result = host.judge(TrialTypes.of(point.kind()), result, stretched.cap(point.kind()), shared, false);
        TrialRecord trial = result.record(cluster, name, scheduled.plan().cell(), point.kind(), List.of(),
                streams.seed(), stretched.cap(point.kind()));
        log.writeAtDistance(trial, point.rtt(), result.faults(cluster, name), recorder);
        if (result.reusable()) {
            scheduled.finish(new Result.Trial(step, result.cause(), result.outcome(),
                    shared ? Set.of(Fact.SHARED_HOST) : Set.of()));
        } else {
            scheduled.accept(new Result.Done(step));
        }
        return result;
    }
}
