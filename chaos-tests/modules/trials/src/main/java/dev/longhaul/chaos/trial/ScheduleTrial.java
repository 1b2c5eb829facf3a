package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.input.schedule.Schedule;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.TrialKind;
import java.util.Set;

/** Plays a schedule under its load, if it has one. At the end all that is left is healed, and a leader and a write must come. */
public record ScheduleTrial(Trials trials, Schedule schedule, String name, int index) implements Trial {
    /** The length of a typical schedule. {@link Trials#estimate(Schedule)} uses the actual length. */
    private static final long USUAL_LENGTH = 10 * Trials.SECOND;

    public static final TrialType TYPE = new TrialType(TrialKind.SCHEDULE, Stage.SCHEDULE, Set.of(), configuration -> 0,
            trials -> Trials.OVERHEAD + USUAL_LENGTH,
            request -> new ScheduleTrial(request.trials(), request.schedule().orElseThrow(), request.name(),
                    request.index()));

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        if (!schedule.procedure().isEmpty()) {
            return new ProcedureTrial(trials, schedule, name, index).run(cluster, random);
        }
        TrialSteps course = TrialSteps.start(cluster, trials, trials.watch(TrialKind.SCHEDULE, index));
        Workload load = schedule.workload().orElseGet(() -> trials.withLocalReads(trials.workload()));
        try {
            if (course.warmForFaults(load.withKeyPrefix(name + "-"))) {
                course.begin();
                SchedulePlayer.play(schedule, cluster, trials.timeouts().heartbeat(),
                        random.named("schedule").generator(), course);
                course.awaitCertainty();
                course.end();
                if (course.healing().heal()) {
                    course.healing().live();
                    // Other systems may lack only their manual steps, which a schedule does not run.
                    if (!course.awaitRecovery() && trials.traits().faultsServices()
                            && cluster.awaitHealthy(0).isPresent()) {
                        course.outcome().unfinished(Reason.own("a service stayed down"));
                    }
                }
            }
        } finally {
            course.readiness().stopClients();
        }
        return course.finish();
    }
}
