package dev.longhaul.results.record;

import java.util.List;
import java.util.Optional;

/**
 * One trial from calibration to healed and live.
 *
 * @param t start of the trial
 * @param trial its name, unique in the run, for example "t12"
 * @param backend the same name as {@link RunHeader#backend()}
 * @param suites the suites it feeds: ElectionFrequency, TimeToLeader, SplitBrain, WriteLatency, Safety, RegionLoss
 * @param seed of the trial's streams
 * @param cap most nanoseconds after the fault until a leader had to be recognised; 0 where there is none
 * @param phases when each part ended
 * @param outcome how it went; a censored trial is a result, not a failure
 * @param valid whether it went as planned, so that its numbers count; how far its links were off is the error of these, and no matter of this
 * @param reason why it is not valid, or why the outcome is what it is; empty when there is nothing to say
 * @param leader the leader when the fault was chosen (or of the window), {@link RunEvent#NO_LEADER} if none
 * @param before calibration before the trial
 * @param after calibration after it
 * @param traffic sent between nodes during the trial's window
 * @param recovery from the trial's last heal; empty if it was not measured
 * @param transfer of a trial that {@link TrialKind#movesData() moves data}; empty if its operation never began
 * @param cause the type of {@code reason}; code reads this, and never the text
 * @param ownWords of {@code reason}; see {@link Reason}
 */
public record TrialRecord(long t, String cluster, String trial, Cell cell, String backend, TrialKind kind,
        List<String> suites, long seed,
        long cap, Phases phases, Outcome outcome, boolean valid, String reason, int leader, List<PairProbe> before,
        List<PairProbe> after, List<Traffic> traffic, Optional<RecoveryRecord> recovery,
        Optional<TransferRecord> transfer, TrialCause cause, String ownWords) implements RunLine {
    /** Begins the reason of a trial that is invalid because other programs starved its nodes of CPU time. */
    public static final String STARVED = "the host was busy: other programs saturated its CPUs for ";
    /** Part of the reason of a trial whose node was not ready in time after its restart. */
    public static final String NO_RESTART = "a node did not restart";

    /** A trial as older releases recorded it: its cause and own words follow from their wording of the reason. */
    public TrialRecord(long t, String cluster, String trial, Cell cell, String backend, TrialKind kind,
            List<String> suites, long seed, long cap, Phases phases, Outcome outcome, boolean valid, String reason,
            int leader, List<PairProbe> before, List<PairProbe> after, List<Traffic> traffic,
            Optional<RecoveryRecord> recovery, Optional<TransferRecord> transfer) {
        this(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, valid, reason, leader, before,
                after, traffic, recovery, transfer, OlderReasons.ofTrial(valid, reason),
                OlderReasons.ownWords(reason));
    }

    /** A trial that measured no recovery. */
    public TrialRecord(long t, String cluster, String trial, Cell cell, String backend, TrialKind kind,
            List<String> suites, long seed, long cap, Phases phases, Outcome outcome, boolean valid, String reason,
            int leader, List<PairProbe> before, List<PairProbe> after, List<Traffic> traffic) {
        this(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, valid, reason, leader, before,
                after, traffic, Optional.empty(), Optional.empty());
    }

    /** Returns this trial with a measured recovery. */
    public TrialRecord withRecovery(RecoveryRecord measured) {
        return new TrialRecord(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, valid,
                reason, leader, before, after, traffic, Optional.of(measured), transfer, cause, ownWords);
    }

    /** Returns this trial with a measured transfer. */
    public TrialRecord withTransfer(TransferRecord measured) {
        return new TrialRecord(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, valid,
                reason, leader, before, after, traffic, recovery, Optional.of(measured), cause, ownWords);
    }

    /** Returns the reasons, without what Longhaul did about them. */
    public String problem() {
        return reason.replaceAll(", so (no )?further trial[^;]*", "");
    }

    /** Returns this trial as a discarded one. */
    public TrialRecord discarded(TrialCause type, Reason why) {
        return new TrialRecord(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, false,
                why.text(),
                leader, before, after, traffic, recovery, transfer, type, why.ownWords());
    }

    public Reason why() {
        return new Reason(reason, ownWords);
    }

    public TrialRecord withReason(Reason why) {
        return new TrialRecord(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, valid,
                why.text(), leader, before, after, traffic, recovery, transfer, cause, why.ownWords());
    }

    /** The same with no more of its links than those that were not as configured. */
    public TrialRecord withoutLinks() {
        return new TrialRecord(t, cluster, trial, cell, backend, kind, suites, seed, cap, phases, outcome, valid,
                reason, leader, off(before), off(after), List.of(), recovery, transfer, cause, ownWords);
    }

    private static List<PairProbe> off(List<PairProbe> pairs) {
        for (PairProbe pair : pairs) {
            if (!pair.ok()) {
                return pairs.stream().filter(one -> !one.ok()).toList();
            }
        }
        return List.of();
    }

    /** How a trial ended. */
    public enum Outcome {
        /** What was to be observed was observed. */
        OK,
        /** No leader within the cap: right-censored. */
        CENSORED,
        /** No leader and no acknowledged write before the fault: a result of the cell. */
        FAILED_TO_START,
        /** A link or node did not come back. */
        NOT_HEALED,
        /** All was healed, yet no leader or no acknowledged write within the bound. */
        NOT_RECOVERED,
        /** The harness itself failed. */
        HARNESS_FAILED
    }

    /**
     * Moments of a trial, ns since the run's origin; 0 where the trial did not get there.
     *
     * @param calibrated calibration before was done
     * @param warm a leader was recognised and clients were acknowledged
     * @param from begin of the measured window: the fault in effect, the last node up, or the begin of quiet or of writes
     * @param to end of the measured window: before healing begins, or the end of quiet or of writes
     * @param healed links and processes are as they should be, by probe
     * @param live a leader and an acknowledged write were seen after that
     * @param end after the calibration afterwards
     */
    public record Phases(long calibrated, long warm, long from, long to, long healed, long live, long end) {}

    /**
     * A pair's measured against its configured round trip.
     *
     * @param configured nanoseconds, slow drift and episodes then in force included
     * @param measured median of the probes, nanoseconds; -1: no answer
     * @param ok within max(1 ms, 2 %)
     */
    public record PairProbe(int a, int b, long configured, long measured, boolean ok) {}

    /** Bytes and messages that node {@code from} sent to node {@code to}; regions are those of the world. */
    public record Traffic(int from, int to, String fromRegion, String toRegion, long messages, long bytes) {}

    /** Returns whether the trial ran a schedule with operator steps. Only such trials name this suite. */
    public boolean ranProcedure() {
        return suites.contains("Maintenance");
    }
}
