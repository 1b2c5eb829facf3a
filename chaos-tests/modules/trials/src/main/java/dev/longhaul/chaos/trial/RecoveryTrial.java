package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.TcpBackoff;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.SettingValues;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.chaos.input.TrialChoice;
import dev.longhaul.chaos.input.TrialOptions;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.trial.TrialType.Configuration;
import dev.longhaul.chaos.trial.TrialType.Need;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Partitions the leader for one of the lengths in {@code -Dpartitions}, and measures the recovery after the heal. The
 * partition lasts that long whether or not another leader is elected.
 *
 * @param index the trial's ordinal, which selects the length
 */
public record RecoveryTrial(Trials trials, String name, int index) implements Trial {
    static final TrialType TYPE = new TrialType(TrialKind.RECOVERY, Stage.RECOVERY, Set.of(Need.CLIENTS),
            RecoveryTrial::count,
            trials -> (long) IntStream.range(0, lengths(trials.settings()).size())
                    .mapToLong(index -> estimate(trials, index)).average().orElseThrow(),
            request -> new RecoveryTrial(request.trials(), request.name(), request.index()));

    /**
     * Recovery hardly depends on the election timeout, so only one of the default timeouts gets these long trials. An
     * existing cluster gets them only on request.
     */
    private static int count(Configuration configuration) {
        RunConfig config = configuration.config();
        boolean wanted = config.installation().isPresent()
                ? config.values().has(Settings.SUITES) && config.faults().contains(TrialKind.CUT_OFF)
                : configuration.middle() || config.values().has(Settings.TIMEOUTS);
        int rounds = config.suites().equals(TrialChoice.forKind(TYPE.kind()).suites()) ? config.trials().orElse(1) : 1;
        return wanted ? rounds * lengths(config.values()).size() : 0;
    }

    public static List<Long> lengths(SettingValues settings) {
        return settings.find(Settings.PARTITIONS)
                .orElseGet(() -> TrialOptions.partitions(Settings.PARTITIONS.name(), TrialOptions.DEFAULT_LENGTHS));
    }

    /** Returns the nanoseconds of the partition of the trial with this ordinal. */
    public static long length(Trials trials, int index) {
        List<Long> lengths = lengths(trials.settings());
        return lengths.get(index % lengths.size());
    }

    /** Estimates one trial in nanoseconds. A product may wait for TCP, whereas the built-in node reconnects. */
    static long estimate(Trials trials, int index) {
        long length = length(trials, index);
        return Trials.OVERHEAD + trials.probing() + length
                + (trials.isBuiltInRaft() ? trials.settle() : TcpBackoff.after(length));
    }

    @Override
    public TrialResult run(Cluster cluster, Streams random) {
        TrialSteps course = TrialSteps.start(cluster, trials, trials.watch(TrialKind.RECOVERY, index));
        try {
            if (course.warmForFaults(trials.workload().withKeyPrefix(name + "-")) && course.readiness().allVote()
                    && course.readiness().stillServes() && course.readiness().allRun()) {
                partitionAndHeal(cluster, course);
            }
            return course.finish();
        } finally {
            course.readiness().stopClients();
        }
    }

    private void partitionAndHeal(Cluster cluster, TrialSteps course) {
        long length = length(trials, index);
        course.expectPartition(length);
        if (course.inject(new Fault.CutOff(FaultTrial.aim(cluster, TrialKind.CUT_OFF, trials, index))).isEmpty()) {
            return;
        }
        long end = course.windowBegin() + length;
        course.faults().attend(ManualStep.Purpose.RECOVERY);
        cluster.advanceTo(end);
        course.end();
        if (course.healing().heal()) {
            course.faults().attend(ManualStep.Purpose.RETURN);
            course.healing().live();
            course.awaitRecovery();
        }
    }
}
