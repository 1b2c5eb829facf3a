package dev.longhaul.results.figure.trial;

import java.util.List;
import java.util.Optional;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.PairProbe;

/**
 * How far a trial was from what was asked, ns. It is the error of the trial's figures: one counts where the error is small beside it.
 *
 * @param links what a round trip took more or less than configured: the pair that was furthest off, of those outside the tolerance of the
 *            calibrations before and after
 * @param moment how much earlier than it was in effect the fault may have struck
 * @param stalled for how long a process of the machine stood still meanwhile
 */
public record TrialError(long links, long moment, long stalled) {
    /** An error is small up to this share of the figure. */
    public static final double SMALL = 0.1;
    /** Round trips of an election: the pre-votes, the votes, and the heartbeat by which a majority recognises who won. */
    private static final int ELECTION = 3;

    public static TrialError of(TrialRecord trial, Optional<FaultRecord> fault, long stalled) {
        long moment = fault.isPresent() ? Math.max(0, fault.get().inEffect() - fault.get().t()) : 0;
        return of(trial.before(), trial.after(), moment, stalled);
    }

    /** By the calibrations before and after a trial, the error of its fault's moment, and the machine's stalls. */
    public static TrialError of(List<PairProbe> before, List<PairProbe> after, long moment, long stalled) {
        return new TrialError(Math.max(off(before), off(after)), moment, stalled);
    }

    /** Asked several times of each failover of a simulation. */
    private static long off(List<PairProbe> pairs) {
        long most = 0;
        for (PairProbe pair : pairs) {
            most = pair.ok() || pair.measured() < 0
                    ? most
                    : Math.max(most, Math.abs(pair.measured() - pair.configured()));
        }
        return most;
    }

    /** Whether a trial with this error tells a time to a leader, as far as one trial can say; {@link ExactTrials} decides for all of them. */
    public boolean leavesTimeToLeader(Timeouts timeouts, long time) {
        return small(ofElection(), Math.max(timeouts.least(), time));
    }

    /** Of a time to a leader. */
    public long ofElection() {
        return moment + ELECTION * links + stalled;
    }

    /** Of a time to a first write, which goes round once more when there is a leader. */
    public long ofFirstWrite() {
        return ofElection() + links;
    }

    /** Whether an error is small beside a figure. */
    public static boolean small(long error, double figure) {
        return error <= SMALL * figure;
    }
}
