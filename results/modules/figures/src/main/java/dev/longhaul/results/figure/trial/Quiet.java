package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.statistics.Rate;

/**
 * Quiet operation of a cell, pooled over all fault-free time of its valid trials (see {@link QuietTime}).
 *
 * @param nanos pooled time
 * @param windows number of stretches pooled
 * @param elections all that started in the time, the machine's left out
 * @param campaigns terms in which somebody became Candidate, those of the machine's elections left out
 * @param spurious elections that neither Longhaul nor the host caused
 * @param needed elections that Longhaul may have caused, or that may not have happened
 * @param machine elections laid to a stall of a process; in no rate
 * @param failedRounds terms that elected nobody
 * @param refusedPreVotes pre-candidacies that ended with no term rising
 * @param leaderless time in which no node led with a recognised majority, nanoseconds
 * @param paused of that what pauses of the machine explain (see {@link Stalls})
 * @param leaderlessShare of the pooled time, 0 to 1
 * @param open stretches that ended with an election open
 * @param episodes slow episodes of links that began in the time
 */
public record Quiet(long nanos, int windows, Rate elections, Rate campaigns, Rate spurious, long needed, long machine,
        long failedRounds, long refusedPreVotes, long leaderless, long paused, double leaderlessShare, int open,
        long episodes) {
    public static final Quiet NONE = new QuietTime().result();
    /** A shorter steady state says nothing about a configuration. */
    public static final double MIN_NANOS = 5e9;
    /** Above this share without a leader, or with an election open, the share decides and not the elections per hour. */
    public static final double LEADERLESS_LIMIT = 0.05;

    /** Of a machine without pauses. */
    public Quiet(long nanos, int windows, Rate elections, Rate campaigns, Rate spurious, long needed, long machine,
            long failedRounds, long refusedPreVotes, long leaderless, double leaderlessShare, int open, long episodes) {
        this(nanos, windows, elections, campaigns, spurious, needed, machine, failedRounds, refusedPreVotes, leaderless,
                0, leaderlessShare, open, episodes);
    }

    /** The same of a system in which nobody ever leads: elections were not watched for, and nothing is known of them. */
    public Quiet withoutLeaders() {
        Rate none = Rate.of(0, 0);
        return new Quiet(nanos, windows, none, none, none, 0, 0, 0, 0, 0, 0, 0, 0, episodes);
    }

    /** Too short for anything to be said of it. */
    public boolean tooShort() {
        return nanos < MIN_NANOS;
    }

    /** Whether elections were laid to stalls of the machine: another machine may have fewer, or more. */
    public boolean excused() {
        return machine > 0;
    }

    /** The verdict follows from the leaderless share, not from elections per hour. */
    public boolean leaderlessDecides() {
        return leaderlessShare > LEADERLESS_LIMIT || open > 0;
    }
}
