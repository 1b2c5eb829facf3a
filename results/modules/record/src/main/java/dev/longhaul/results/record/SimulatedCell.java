package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A cell measured in virtual time, without the lines it was measured from: times in full, in ns and ascending, all else as counts. Their
 * meanings are in the records of {@code dev.longhaul.results.figure} of the same names.
 *
 * @param seed of all streams
 * @param span virtual time that passed in all clusters of the cell, ns
 * @param events of the simulation: arrivals, syncs, timers
 * @param kinds one for each kind of trial
 * @param lostRegions one for each region whose leader was lost while clients were writing; empty in directories of format 2
 * @param disturbances one for each fault that need not take the leader away
 * @param writes one for each client region and leader's region
 * @param violations invariants that did not hold, in words; empty when all held
 * @param distance present if the cell is a point of a distance chart
 */
public record SimulatedCell(Cell cell, long seed, long span, long events, List<KindTotals> kinds,
        List<LostRegion> lostRegions, List<DisturbanceTotals> disturbances, QuietTotals quiet, List<WriteTimes> writes,
        List<String> violations,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Distance> distance) {
    public SimulatedCell {
        kinds = List.copyOf(kinds);
        lostRegions = List.copyOf(lostRegions);
        disturbances = List.copyOf(disturbances);
        writes = List.copyOf(writes);
        violations = List.copyOf(violations);
    }

    /** A cell at the distance of its own topology. */
    public SimulatedCell(Cell cell, long seed, long span, long events, List<KindTotals> kinds,
            List<LostRegion> lostRegions, List<DisturbanceTotals> disturbances, QuietTotals quiet,
            List<WriteTimes> writes, List<String> violations) {
        this(cell, seed, span, events, kinds, lostRegions, disturbances, quiet, writes, violations, Optional.empty());
    }

    public SimulatedCell at(Distance point) {
        return new SimulatedCell(cell, seed, span, events, kinds, lostRegions, disturbances, quiet, writes, violations,
                Optional.of(point));
    }

    /**
     * What the distance charts need beyond the totals.
     *
     * @param rtt the longest RTT between two sites, ns
     * @param ownRtt the same before the topology was stretched
     * @param tested the trials in which a client could reach an old leader
     * @param splitBrain the periods in which two nodes answered as leader
     * @param injections of the tolerance searches
     */
    public record Distance(long rtt, long ownRtt, int tested, Times splitBrain,
            List<Measurement.Injection> injections) {}

    /**
     * Times, some of them right-censored.
     *
     * @param observed in full, ns
     * @param censored for each of the others how long it was observed, ns
     */
    public record Times(List<Long> observed, List<Long> censored) {
        public Times {
            observed = List.copyOf(observed);
            censored = List.copyOf(censored);
        }
    }

    /**
     * All trials of a kind; times are empty for those that take no leader away.
     *
     * @param cap most ns after the fault until a leader had to be recognised; 0 for kinds that wait for none
     * @param firstWrite per client region
     * @param cutOffClients per client region in how many trials it was cut off together with the leader
     * @param rounds terms in which somebody stood until the next leader was recognised
     * @param failedRounds of those, terms that elected nobody
     * @param dual trials with at least one window with two leaders of different terms
     * @param windows lengths of those windows, ns
     * @param sameTerm windows with two leaders of one term: violations
     */
    public record KindTotals(TrialKind kind, Trials trials, long cap, Times timeToLeader, Times detection,
            Times election,
            Times recognition, SortedMap<String, Times> firstWrite, SortedMap<String, Integer> cutOffClients,
            long rounds, long failedRounds, long dual, Times windows, int sameTerm, Seen seen) {}

    /** What became of the trials of a kind. */
    public record Trials(int planned, int run, int valid, int censored, int failedToStart, int failedToRecover) {}

    /** What clients saw of operations in windows with two leaders. */
    public record Seen(long acknowledged, long refused, long unknown, long staleReads, long lost) {}

    /**
     * All trials of a fault that need not take the leader away.
     *
     * @param fault as the sweep's file names it
     * @param planned trials
     * @param run trials
     * @param valid trials that had a leader before the fault; the figures are of these
     * @param failedToRecover of those, trials that were not healed, or healed without a leader in time
     * @param elected of those, trials in which an election began between the fault and the end of the schedule
     * @param leaderless for each of those the time without a leader in that span, ns; censored where nobody led at its end
     */
    public record DisturbanceTotals(String fault, int planned, int run, int valid, int failedToRecover, int elected,
            Times leaderless) {}

    /**
     * Quiet operation; {@code nanos} and {@code leaderless} in ns.
     *
     * @param outages stretches without a leader
     * @param longestOutage ns; 0 where there was none
     * @param outageSquares sum of the squares of their lengths, in square seconds
     */
    public record QuietTotals(long nanos, int windows, long elections, long campaigns, long spurious, long needed,
            long failedRounds, long refusedPreVotes, long leaderless, int open, long episodes, long outages,
            long longestOutage, double outageSquares) {}

    /** Writes of the clients in one region under a leader in one region; {@code bound} in ns, -1: not known. */
    public record WriteTimes(String client, String leader, long bound, Times latency, long refused,
            long unknown, long moved) {}
}
