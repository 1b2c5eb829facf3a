package dev.longhaul.results.record;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The simulated twin of a cell: the code of its nodes, run in virtual time over the links of its world, after the real trials. Times in ns.
 *
 * @param t when its simulation began, ns since the run's origin
 * @param cluster a name that no cluster of nodes has, for example "twin1"
 * @param trial empty: it belongs to none
 * @param seed of all its streams; it repeats every figure to the last digit
 * @param syncs how long a sync of its disks took: quantiles, evenly apart from the least to the p99, as they were measured in the run; empty: they
 *            were not, and the usual time was taken
 * @param losses one for each way of losing the leader that was simulated
 * @param lostRegions one for each region whose leader was lost while clients were writing; empty in directories of format 5
 * @param quiet simulated fault-free time
 * @param elections that began in the quiet time
 * @param campaigns terms of the quiet time in which somebody became Candidate
 * @param spurious those of the elections whose leader was up and connected to a majority
 * @param failedRounds terms of the quiet time that elected nobody
 * @param leaderless part of the quiet time in which no node led with a recognised majority
 * @param open elections that were open when the quiet time ended
 * @param episodes slow episodes of links that began in the quiet time
 * @param violations of the invariants that the simulator watches from inside, each in words for a person
 * @param events of the simulation, all its parts together
 * @param wall what it took on a real clock
 */
public record TwinRecord(long t, String cluster, String trial, Cell cell, long seed, List<Long> syncs,
        List<Loss> losses, List<LostRegion> lostRegions, long quiet, long elections, long campaigns, long spurious,
        long failedRounds,
        long leaderless, int open, long episodes,
        List<String> violations, long events, long wall) implements RunLine {
    /**
     * The simulated failovers of one kind.
     *
     * @param times to a leader of those that found one, ns, ascending; none where nobody ever leads
     * @param censored failovers without a leader within the cap
     * @param cap most ns after the fault until a leader had to be recognised
     * @param firstWriteP99 of the client region that waited longest for an acknowledged write, ns; at least so much where clients saw none in
     *            time; 0: too few failovers had clients
     * @param dualLeaders intervals with two leaders of different terms at once: stale leaders
     * @param dualLongest longest of these, ns; 0 without any
     * @param sameTerm intervals with two leaders of one term: violations
     */
    public record Loss(TrialKind kind, List<Long> times, int censored, long cap, long firstWriteP99, int dualLeaders,
            long dualLongest, int sameTerm) {
        public Loss {
            if (kind == null || times == null || times.stream().anyMatch(Objects::isNull)) {
                throw new IllegalArgumentException(
                        "each entry of 'losses' needs 'kind' and 'times', without null values");
            }
            times = List.copyOf(times);
            notNegative("cap", cap);
            notNegative("censored", censored);
            notNegative("first_write_p99", firstWriteP99);
            notNegative("dual_leaders", dualLeaders);
            notNegative("dual_longest", dualLongest);
            notNegative("same_term", sameTerm);
            long before = 0;
            for (long time : times) {
                if (time < before || time > cap) {
                    throw new IllegalArgumentException("the times of " + kind + " have " + time + " ns after " + before
                            + " ns; they must be in ascending order, between 0 and the cap of " + cap);
                }
                before = time;
            }
        }

        /** Failovers that were simulated, censored ones included. */
        public int n() {
            return times.size() + censored;
        }
    }

    public TwinRecord {
        syncs = List.copyOf(syncs);
        losses = List.copyOf(losses);
        lostRegions = List.copyOf(lostRegions);
        violations = List.copyOf(violations);
        Set<TrialKind> kinds = EnumSet.noneOf(TrialKind.class);
        for (Loss loss : losses) {
            if (!kinds.add(loss.kind())) {
                throw new IllegalArgumentException(
                        "'losses' has two entries of kind " + loss.kind() + "; only one is allowed");
            }
        }
        notNegative("quiet", quiet);
        notNegative("campaigns", campaigns);
        notNegative("failed_rounds", failedRounds);
        notNegative("open", open);
        notNegative("episodes", episodes);
        notNegative("events", events);
        notNegative("wall", wall);
        within("spurious", spurious, "elections", elections);
        within("leaderless", leaderless, "quiet", quiet);
        if (quiet == 0 && elections + campaigns > 0) {
            throw new IllegalArgumentException("'elections' and 'campaigns' must be 0 when 'quiet' is 0 ns");
        }
    }

    private static void notNegative(String name, long value) {
        if (value < 0) {
            throw new IllegalArgumentException(name + " is " + value + "; it must be 0 or more");
        }
    }

    private static void within(String name, long value, String bound, long most) {
        if (value < 0 || value > most) {
            throw new IllegalArgumentException(
                    name + " is " + value + "; it must be from 0 to " + bound + ", which is " + most);
        }
    }

    /** Of two simulations of a configuration, returns the one to report: the later, unless it has fewer faults. */
    public TwinRecord orLater(TwinRecord later) {
        return later.losses.size() >= losses.size() ? later : this;
    }
}
