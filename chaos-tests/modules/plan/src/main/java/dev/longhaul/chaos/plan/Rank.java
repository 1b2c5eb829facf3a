package dev.longhaul.chaos.plan;

/**
 * How early a trial runs. A lower rank runs earlier, in all configurations.
 *
 * @param round orders the trials of one tier
 */
public record Rank(Tier tier, int round) implements Comparable<Rank> {
    /** The load check and the first write latency, which need an idle host, share one window at the start. */
    public static final Rank FIRST_WINDOW = new Rank(Tier.FIRST_RESULT, 0);
    public static final Rank SITE_LOSS = new Rank(Tier.FIRST_RESULT, 1);
    public static final Rank SCREENING = new Rank(Tier.SCREENING, 0);
    /** The first window of a run that has no tiers. */
    public static final Rank ONLY_WINDOW = new Rank(Tier.REQUIRED, 0);
    public static final Rank REQUIRED = new Rank(Tier.REQUIRED, 1);
    /** Write latency with the other leaders shares one window after the verdicts. */
    public static final Rank SECOND_WINDOW = new Rank(Tier.DETAIL, 0);
    public static final Rank DETAIL = new Rank(Tier.DETAIL, 1);
    /** The required faults of a candidate that is ruled out. */
    public static final Rank LAST = new Rank(Tier.REPEAT, Integer.MAX_VALUE);

    /** What the trials add to the result. */
    public enum Tier {
        /** The faults that the baseline missed. */
        RETEST,
        /** Whether the load is carried, the write latency, and the loss of the site that would hurt most. */
        FIRST_RESULT,
        /** The other faults that most often rule a candidate out: the cuts of the leader's links, and its failures. */
        SCREENING,
        /** The rest of what a verdict needs. */
        REQUIRED,
        /** The first trial of each other kind. */
        DETAIL,
        /** Larger samples. */
        REPEAT
    }

    public boolean isAfter(Tier other) {
        return tier.compareTo(other) > 0;
    }

    /** Returns whether a cluster closes for a configuration that is at the other rank, and lacks room. */
    public boolean yieldsTo(Rank other) {
        return isAfter(other.tier) || tier == Tier.REPEAT && compareTo(other) > 0;
    }

    @Override
    public int compareTo(Rank other) {
        return tier == other.tier ? Integer.compare(round, other.round) : tier.compareTo(other.tier);
    }
}
