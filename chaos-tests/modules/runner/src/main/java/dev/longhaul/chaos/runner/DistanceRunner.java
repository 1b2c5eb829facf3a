package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.plan.Block.Step;
import dev.longhaul.chaos.product.descriptor.SystemFailure;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.chaos.trial.DistanceTrials;
import dev.longhaul.chaos.trial.HealWatch;
import dev.longhaul.chaos.trial.PlacementWait;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType;
import dev.longhaul.chaos.trial.TrialTypes;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.Distances;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;

/**
 * Measures an open cluster at other distances, by changing the delays of its links. Whatever happens to the cluster
 * there says nothing about the user's own topology, so it neither ends the configuration nor fails the run.
 */
record DistanceRunner(Cluster cluster, Slot slot, DistanceTrials trials, Streams random, ClusterRecorder recorder,
        TrialLog log, HostOverloads host) {

    /** Runs the trials from the step's index on. If the cluster must close earlier, another one runs the rest. */
    void run(Step step) {
        int count = trials.points().size();
        int next = step.index();
        boolean usable = true;
        slot.backlog.started(step);
        try {
            while (usable && next < count && mayStart(step, next, false)) {
                usable = measure(step, next++);
            }
        } finally {
            slot.backlog.stopped(step);
        }
        if (next == count) {
            slot.backlog.finish(step, false);
        } else {
            slot.backlog.addFirst(slot.block, part(step, next, count));
        }
    }

    private Step part(Step step, int from, int to) {
        return new Step(step.type(), from, "", trials.estimate(from, to)).withPriority(step.priority());
    }

    private boolean mayStart(Step step, int position, boolean alone) {
        slot.await(step.priority(), alone, () -> {});
        return slot.terms.mayStart().test(part(step, position, position + 1));
    }

    /** Returns whether the cluster is fit for another trial. */
    private boolean measure(Step step, int position) {
        DistanceTrials.Point point = trials.points().get(position);
        Cell cell = slot.block.plan().cell();
        long own = Distances.longest(trials.own().world());
        recorder.accept(new Measurement.Distance(cluster.now(), cluster.id(), "", cell, point.rtt(), own));
        String name = cluster.id() + "-d" + (position + 1);
        try {
            cluster.stretch((double) point.rtt() / own);
            TrialResult result = run(position, name);
            // The repeat runs alone, because other clusters are the most likely cause.
            if (!result.valid() && result.reusable() && mayStart(step, position, true)) {
                result = run(position, name + "r");
            }
            return result.reusable() && cluster.view().allUp();
        } catch (Violation violation) {
            recorder.accept(new RunEvent.InvariantBroken(cluster.now(), cluster.id(), "", violation.node(),
                    violation.invariant(), violation.getMessage()));
            log.distanceFailed(cell, point.rtt(), "VIOLATED: " + violation.getMessage());
            return false;
        } catch (ClusterFailure | SystemFailure failure) {
            if (Thread.currentThread().isInterrupted() || ClusterWorker.isHarnessFailure(failure)) {
                throw failure;
            }
            log.distanceFailed(cell, point.rtt(), failure.getMessage());
            return false;
        }
    }

    private TrialResult run(int position, String name) {
        DistanceTrials.Point point = trials.points().get(position);
        Trials stretched = trials.at(point.rtt());
        Streams streams = random.named(name);
        if (cluster.placement().isPresent() && !PlacementWait.await(cluster, stretched, false)) {
            throw new ClusterFailure("the supporting processes did not return to their places");
        }
        if (!trials.placeLeader(cluster, point)) {
            throw new ClusterFailure("the cluster did not recover from a move of its leader");
        }
        boolean shared = slot.sharesHost();
        TrialResult result;
        try {
            cluster.trial(name);
            cluster.activity().awaits("the end of trial " + name);
            result = DistanceTrials.TYPE.create(new TrialType.Request(trials.own(), name, position, 0, 0, 0,
                    Optional.empty(), recorder)).run(cluster, streams);
        } finally {
            cluster.trial("");
        }
        HealWatch.pause(cluster);
        result = host.judge(TrialTypes.of(point.kind()), result, stretched.cap(point.kind()), shared, false);
        TrialRecord trial = result.record(cluster, name, slot.block.plan().cell(), point.kind(), List.of(),
                streams.seed(), stretched.cap(point.kind()));
        log.writeAtDistance(trial, point.rtt(), result.faults(cluster, name), recorder);
        return result;
    }
}
