package dev.longhaul.chaos.input;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The questions a run answers. Each {@code TrialType} names the suites that use its trials. */
public enum Suite {
    /** How often does a quiet cluster change its leader? */
    ELECTION_FREQUENCY("ElectionFrequency"),
    /** How long is the cluster without a leader when it loses one? */
    TIME_TO_LEADER("TimeToLeader"),
    /** For how long do two nodes believe that they lead, and what do clients see of it? */
    SPLIT_BRAIN("SplitBrain"),
    /** What does a write cost from each region? */
    WRITE_LATENCY("WriteLatency"),
    /** Does a cluster keep its word under the faults of a schedule? Chosen by any schedule. */
    SAFETY("Safety"),
    /** What does each region see of the loss of a region, and of its return? Schedules that lose regions and do nothing else; by name alone. */
    REGION_LOSS("RegionLoss"),
    /** For how long does what was withdrawn in one region still open doors in another? By name, and of the decision page. */
    REVOCATION("Revocation"),
    /** How long does a cluster take to recover from partitions of several lengths? */
    RECOVERY("Recovery"),
    /** How long does it take to catch up, to replace a node and to restore a backup, with the data of a fill? */
    DATA_SIZE("DataSize"),
    /** What does each of an application's operations cost from each region? */
    OPERATIONS("Operations"),
    /** What is the highest rate that the cluster sustains? */
    THROUGHPUT("Throughput"),
    /** What do a rolling restart and a rolling upgrade cost? */
    MAINTENANCE("Maintenance");

    private final String text;

    Suite(String text) {
        this.text = text;
    }

    /** As files, flags and reports spell it, for example "TimeToLeader". */
    public String text() {
        return text;
    }

    /** The kinds of trials whose numbers it uses. */
    public boolean uses(TrialKind kind) {
        return TrialChoice.forKind(kind).suites().contains(this);
    }

    /**
     * The names of those of {@code chosen} that a trial feeds, in the order of this enum.
     *
     * @param faults kinds of the trial's faults, as the run directory spells them
     */
    public static List<String> fedBy(TrialKind kind, List<String> faults, Set<Suite> chosen) {
        boolean losesRegions = !faults.isEmpty() && faults.stream().allMatch(FaultKind.REGION_LOSS.text()::equals);
        return Stream.of(values()).filter(chosen::contains)
                .filter(suite -> suite.uses(kind) && suite != MAINTENANCE && (suite != REGION_LOSS || losesRegions))
                .map(Suite::text).toList();
    }
}
