package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.TrialKind;
import java.util.Set;

/**
 * Measures the first election of a cluster, from the moment its last node is up until a leader is recognized.
 *
 * @param begun when the first node was started, ns since the run's origin
 * @param lastUp when the last node answered its first request
 */
record ColdStartTrial(Trials trials, long begun, long lastUp) implements Trial {
    static final TrialType TYPE = new TrialType(TrialKind.COLD_START, Stage.START, Set.of(Need.LEADER, Need.COLD_START),
            configuration -> 1,
            trials -> 3 * Trials.SECOND + trials.timeouts().max(),
            request -> new ColdStartTrial(request.trials(), request.opened(), request.lastUp()));

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = new TrialSteps(cluster, trials, begun);
        course.begin(lastUp);
        if (!course.readiness().servesBy(lastUp + trials.leaderWait())) {
            course.readiness().censored();
        }
        course.end();
        return course.finish();
    }
}
