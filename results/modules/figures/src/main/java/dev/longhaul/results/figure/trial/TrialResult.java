package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * One trial, measured. Invalid ones too: they are shown, and counted nowhere. Of a valid one each figure counts that its {@link #error()}
 * leaves exact enough.
 *
 * @param fault that was injected, if one was
 * @param takeover for cold starts and for faults that took effect
 * @param firstWrite time-to-first-write per client region: a sample of one
 * @param lateClients the same of client regions that were behind their own schedule for most of that time, so that it tells nothing of the cluster but
 *            whether it served them; they are not in {@code firstWrite}
 * @param cutOffClients client regions that were cut off together with the leader, so that no cluster could have served them; they are not in
 *            {@code firstWrite}
 * @param dualLeaders that began in the trial
 * @param leaderless stretches without a recognised leader within the trial
 * @param elections that started in the trial
 * @param rounds terms in which somebody stood between the fault and the next recognised leader, or the end of the wait for one
 * @param failedRounds of those, terms that elected nobody: a split vote or a time-out
 * @param staleLeaders what old leaders served beside their successors
 * @param stalled for how long a process of the machine stood still while a leader was waited for, ns
 * @param decisiveStall the nanoseconds of stalls that decide whether its times are used; see {@link Stalls#decisive}
 */
public record TrialResult(TrialRecord trial, Optional<FaultRecord> fault, Optional<Takeover> takeover,
        SortedMap<String, Sample> firstWrite, SortedMap<String, Sample> lateClients, SortedSet<String> cutOffClients,
        List<DualLeader> dualLeaders, List<Span> leaderless, List<Election> elections, int rounds, int failedRounds,
        StaleLeaders staleLeaders, long stalled, long decisiveStall) {
    /** A trial whose stalls are all decisive. */
    public TrialResult(TrialRecord trial, Optional<FaultRecord> fault, Optional<Takeover> takeover,
            SortedMap<String, Sample> firstWrite, SortedMap<String, Sample> lateClients,
            SortedSet<String> cutOffClients, List<DualLeader> dualLeaders, List<Span> leaderless,
            List<Election> elections, int rounds, int failedRounds, StaleLeaders staleLeaders, long stalled) {
        this(trial, fault, takeover, firstWrite, lateClients, cutOffClients, dualLeaders, leaderless, elections, rounds,
                failedRounds, staleLeaders, stalled, stalled);
    }

    /** Whether it counts, and was exact enough for a time to a leader by itself; {@link ExactTrials} looks at all of them together. */
    public boolean exact() {
        return trial.valid()
                && (hasNoLeaders() || replacedAtOnce() || decisiveError().leavesTimeToLeader(trial.cell().timeouts(),
                        takeover.map(Takeover::total).orElse(0L)));
    }

    /** Whether the leader handed over before it stopped. Time to leader is then 0, whenever exactly it stopped. */
    public boolean handedOver() {
        return takeover.isPresent() && takeover.get().handedOver();
    }

    /**
     * Whether the successor led when the fault was confirmed, and sooner than any election timeout could have made it.
     * No error is small beside a time of 0, but leaving such trials out would keep only the slow ones.
     */
    boolean replacedAtOnce() {
        boolean zero = fault.isPresent() && takeover.filter(one -> !one.censored() && one.total() == 0).isPresent();
        return handedOver() || zero && decisiveError().ofElection() < trial.cell().timeouts().least();
    }

    /** Whether it lost a node of a system in which nobody leads: each other such fault has a time to the next leader, if only a censored one. */
    private boolean hasNoLeaders() {
        return fault.isPresent() && takeover.isEmpty() && trial.kind().takesTheLeader();
    }

    /** Returns the error that decides whether its times are used. It does not grow with the length of a failover. */
    public TrialError decisiveError() {
        return TrialError.of(trial, fault, decisiveStall);
    }

    /** What its figures may be off by. */
    public TrialError error() {
        return TrialError.of(trial, fault, stalled);
    }
}
