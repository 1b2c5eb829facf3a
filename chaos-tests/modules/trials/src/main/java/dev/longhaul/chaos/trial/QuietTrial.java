package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.Service;
import dev.longhaul.chaos.input.Mode;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.TrialChoice;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.TrialKind;
import java.util.Optional;
import java.util.Set;

/**
 * Observes a cluster without faults or load, to see what the topology's own latency, jitter and slow episodes do.
 *
 * @param first the longest wait for the first election, which is not part of the steady state, in nanoseconds
 * @param patience the longest extension if no node leads at the end, so that an election is not cut in two
 */
record QuietTrial(Trials trials, long first, long length, long patience) implements Trial {
    private static final long LENGTH = 15 * Trials.SECOND;
    /** The first election may take this many maximum election timeouts. */
    private static final long FIRST_ELECTIONS = 10;

    static final TrialType TYPE = new TrialType(TrialKind.QUIET, Stage.STEADY_STATE, Set.of(Need.LEADER),
            configuration -> count(configuration.config()),
            QuietTrial::estimate, request -> within(request.trials(), estimate(request.trials())));

    /** A few seconds show whether the cluster keeps a leader, if a simulation supplies the rate of elections. */
    private static long estimate(Trials trials) {
        SettingValues settings = trials.settings();
        boolean brief = trials.isBuiltInRaft() && settings.isIn(Mode.RUN) && settings.get(Settings.TWIN) > 0
                && settings.get(Settings.SUITES).size() > 1;
        return (brief ? Trials.LEAST_QUIET : LENGTH) + Trials.SECOND;
    }

    /** {@code -Dtrials} applies to these trials only if the run measures nothing else. */
    private static int count(RunConfig config) {
        return config.suites().equals(TrialChoice.forKind(TYPE.kind()).suites()) ? config.trials().orElse(1) : 1;
    }

    /** Creates a trial that is shortened to fit {@code available} nanoseconds, but not below a useful length. */
    static Trial within(Trials trials, long available) {
        return new QuietTrial(trials, FIRST_ELECTIONS * trials.timeouts().max(),
                Math.min(LENGTH, Math.max(Trials.LEAST_QUIET, available) - Trials.SECOND), 0);
    }

    /** A setting that never elects is watched as well: its leaderless share is the result. */
    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = TrialSteps.start(cluster, trials);
        Service service = Service.of(cluster);
        cluster.await(cluster.now() + first, service::isWhole);
        course.begin();
        cluster.advanceTo(cluster.now() + length);
        if (patience > 0) {
            cluster.await(cluster.now() + patience, view -> service.isThere(view, Optional.empty(), 0));
        }
        course.end();
        return course.finish();
    }
}
