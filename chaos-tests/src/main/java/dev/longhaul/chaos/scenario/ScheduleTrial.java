package dev.longhaul.chaos.scenario;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.schedule.Schedule;
import dev.longhaul.chaos.workload.Load;
import dev.longhaul.chaos.workload.Workload;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;
import java.util.Set;

/** Plays a schedule under its load, if it has one. At the end all that is left is healed, and a leader and a write must come. */
record ScheduleTrial(Trials trials, Schedule schedule, String name) implements Trial {
    /** The length of a typical schedule. {@link Trials#estimate(Schedule)} uses the actual length. */
    private static final long USUAL_LENGTH = 10 * Trials.SECOND;

    static final TrialType TYPE = new TrialType(TrialKind.SCHEDULE, Stage.SCHEDULE,
            Set.of(Suite.SAFETY, Suite.REGION_LOSS), Optional.empty(), Set.of(), configuration -> 0,
            trials -> Trials.OVERHEAD + USUAL_LENGTH,
            request -> new ScheduleTrial(request.trials(), request.schedule().orElseThrow(), request.name()));

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = new TrialSteps(cluster, trials.limits());
        course.calibrateBefore();
        Workload load = schedule.workload().orElseGet(() -> trials.withLocalReads(trials.workload()));
        Optional<Load> running = trials.clients() == Clients.NONE
                ? Optional.empty()
                : Optional.of(cluster.start(load.withKeyPrefix(name + "-")));
        try {
            if (running.map(course::warm).orElseGet(course::warm)) {
                play(cluster, course, random);
                course.end();
                if (course.heal()) {
                    running.ifPresentOrElse(course::live, course::live);
                }
            }
        } finally {
            running.ifPresent(Load::stop);
        }
        course.calibrateAfter();
        return course.result();
    }

    private void play(Cluster cluster, TrialSteps course, Streams random) {
        course.begin();
        SchedulePlayer.play(schedule, cluster, trials.timeouts().heartbeat(), random.named("schedule").generator(),
                new SchedulePlayer.Hands() {
                    @Override
                    public int apply(Fault fault, long planned) {
                        return course.apply(fault, planned);
                    }

                    @Override
                    public void heal(int number) {
                        course.heal(number);
                    }
                });
    }
}
