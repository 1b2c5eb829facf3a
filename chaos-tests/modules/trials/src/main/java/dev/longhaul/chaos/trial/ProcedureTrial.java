package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.procedure.ProcedurePlayer;
import dev.longhaul.chaos.trial.procedure.StepFailure;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import java.util.List;

/** Runs a schedule with operator steps. They may change the cluster for good, so no later trial uses it. */
record ProcedureTrial(Trials trials, Schedule schedule, String name, int index) implements Trial {

    private static final long MIN_RECOVERY = 120 * Trials.SECOND;
    /** Shows normal service before the first step and after the last. */
    private static final long MARGIN = 2 * Trials.SECOND;

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = TrialSteps.start(cluster, trials, trials.watch(TrialKind.SCHEDULE, index));
        try {
            ProcedurePlayer player = new ProcedurePlayer(cluster, schedule.title(), schedule.procedure(),
                    course.faults().ofProcedure(), random.named("schedule").generator());
            Workload load = schedule.workload().orElseGet(() -> trials.withLocalReads(trials.workload()));
            if (course.warmForFaults(load.withKeyPrefix(name + "-"))) {
                cluster.advanceTo(cluster.now() + MARGIN);
                measure(cluster, course, player);
                player.restore(Math.max(MIN_RECOVERY, trials.leaderWait()));
                if (course.healing().heal()) {
                    course.healing().live();
                }
            }
        } catch (StepFailure failure) {
            if (failure.isFinding()) {
                course.outcome().unfinished(Reason.of(failure));
            } else {
                course.outcome().invalid(TrialCause.FAULT_FAILED, Reason.of(failure));
            }
        } finally {
            course.readiness().stopClients();
        }
        course.finish();
        course.outcome().retireCluster();
        return course.result();
    }

    private void measure(Cluster cluster, TrialSteps course, ProcedurePlayer player) {
        course.beginProcedure();
        try {
            player.play(List.of());
            long last = cluster.now();
            boolean damaged = player.leftDamage();
            // A last step, such as a handover, may return before its outage is over.
            cluster.await(last + trials.leaderWait(),
                    view -> damaged || trials.clients() == Clients.NONE
                            || course.readiness().clients().acknowledgedSince(last));
            cluster.advanceTo(Math.max(cluster.now() + MARGIN, course.windowBegin() + schedule.length()));
            course.awaitCertainty();
        } finally {
            course.end();
        }
    }
}
