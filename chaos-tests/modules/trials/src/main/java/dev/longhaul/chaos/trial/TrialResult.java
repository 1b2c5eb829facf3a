package dev.longhaul.chaos.trial;

import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.FaultRecords;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.results.figure.trial.TrialError;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TransferRecord;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.PairProbe;
import dev.longhaul.results.record.TrialRecord.Phases;
import dev.longhaul.results.record.TrialRecord.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a trial brings home; the fields are those of {@link dev.longhaul.results.record.TrialRecord}.
 *
 * @param begun start of the trial, ns since the run's origin
 * @param effects the faults, in the order in which they were asked for
 * @param reusable false if the cluster has not recovered, so that it must get no further fault
 * @param transfer what a trial measured that moved the fill
 */
public record TrialResult(long begun, Phases phases, Outcome outcome, boolean valid, Reason why, int leader,
        List<PairProbe> before,
        List<PairProbe> after, List<Traffic> traffic, List<Effect> effects, Optional<RecoveryRecord> recovery,
        boolean reusable, Optional<TransferRecord> transfer, TrialCause cause) {

    /** A result whose reason has no type. */
    public TrialResult(long begun, Phases phases, Outcome outcome, boolean valid, String reason, int leader,
            List<PairProbe> before, List<PairProbe> after, List<Traffic> traffic, List<Effect> effects,
            Optional<RecoveryRecord> recovery, boolean reusable, Optional<TransferRecord> transfer) {
        this(begun, phases, outcome, valid, Reason.quoted(reason), leader, before, after, traffic, effects, recovery,
                reusable, transfer, valid ? TrialCause.NONE : TrialCause.OTHER);
    }

    /** The result of a trial that moved no data. */
    public TrialResult(long begun, Phases phases, Outcome outcome, boolean valid, String reason, int leader,
            List<PairProbe> before, List<PairProbe> after, List<Traffic> traffic, List<Effect> effects,
            Optional<RecoveryRecord> recovery, boolean reusable) {
        this(begun, phases, outcome, valid, reason, leader, before, after, traffic, effects, recovery, reusable,
                Optional.empty());
    }
    /** A result without a measured recovery. */
    public TrialResult(long begun, Phases phases, Outcome outcome, boolean valid, String reason, int leader,
            List<PairProbe> before, List<PairProbe> after, List<Traffic> traffic, List<Effect> effects) {
        this(begun, phases, outcome, valid, reason, leader, before, after, traffic, effects, Optional.empty(), true);
    }

    public String reason() {
        return why.text();
    }

    /**
     * As the run directory keeps it.
     *
     * @param name of the trial
     * @param suites names of those that it feeds
     * @param seed of its streams
     * @param cap see {@link Trials#cap}
     */
    public TrialRecord record(Cluster cluster, String name, Cell cell, TrialKind kind, List<String> suites, long seed,
            long cap) {
        return new TrialRecord(begun, cluster.id(), name, cell, cluster.backend().name(), kind, suites, seed, cap,
                phases, outcome, valid, reason(), leader, before, after, traffic, recovery, transfer, cause,
                why.ownWords());
    }

    /** Returns this result with a transfer, after which the cluster may be unfit for further trials. */
    TrialResult withTransfer(Optional<TransferRecord> measured, boolean intact) {
        return new TrialResult(begun, phases, outcome, valid, why, leader, before, after, traffic, effects, recovery,
                reusable && intact, measured, cause);
    }

    /** Returns this result without a recovery time, for a trial whose faults differ too much to share one. */
    TrialResult withoutRecovery() {
        return new TrialResult(begun, phases, outcome, valid, why, leader, before, after, traffic, effects,
                Optional.empty(), reusable, transfer, cause);
    }

    /** The faults as the run directory keeps them: those that took effect. */
    public List<FaultRecord> faults(Cluster cluster, String name) {
        List<FaultRecord> faults = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect.tookEffect()) {
                faults.add(fault(effect, cluster, name));
            }
        }
        return faults;
    }

    /** Whether links or fault were too far from what was asked for a time to a leader that counts; such a trial counts in all else. */
    public boolean late(Timeouts timeouts) {
        long moment = effects.stream().mapToLong(Effect::smear).max().orElse(0);
        return !TrialError.of(before, after, moment, 0).leavesTimeToLeader(timeouts, phases.to() - phases.from());
    }

    /** A fault that took effect as the run directory keeps it. */
    public static FaultRecord fault(Effect done, Cluster cluster, String trial) {
        return FaultRecords.of(done, cluster, trial);
    }
}
