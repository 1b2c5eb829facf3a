package dev.longhaul.node;

import dev.longhaul.raft.Options;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether an election timeout suits the RTTs. A leader steps down if a quorum does not reply within its quorum
 * timeout, and a candidate starts a new election. A cluster whose RTT reaches that timeout cannot keep a leader.
 */
final class TimeoutFit {
    /** A range that fits begins at so many round trips, and ends at twice as many. */
    private static final int ROUND_TRIPS = 5;

    private TimeoutFit() {
    }

    /** The time within which a quorum must reply, and what the user calls that time. */
    record Limit(long nanos, String name) {
        /** Without elections, any distance fits. */
        static final Limit NONE = new Limit(Long.MAX_VALUE, "");

        static Limit of(Options options) {
            long min = options.electionTimeoutMin();
            long lease = options.electionTimer().quorumTimeout(min);
            return options.checkQuorum() && lease < min
                    ? new Limit(lease, "the leader lease (half the minimum election timeout)")
                    : new Limit(min, "the minimum election timeout");
        }
    }

    /**
     * What does not fit, in a sentence.
     *
     * @param others how many members there are beside this node
     * @param roundTrips to those of them that answer, nanoseconds, ascending
     */
    static Optional<String> misfit(int others, List<Long> roundTrips, Limit limit) {
        int needed = (others + 1) / 2;
        if (needed == 0 || roundTrips.size() < needed) {
            return Optional.empty();
        }
        long nearest = roundTrips.get(needed - 1);
        if (nearest >= limit.nanos()) {
            return Optional.of("the RTT to the nearest quorum is " + text(nearest, limit)
                    + ", so the cluster cannot keep a leader. " + cure(nearest));
        }
        boolean spare = needed < others;
        if (spare && roundTrips.size() > needed && roundTrips.get(needed) >= limit.nanos()) {
            long next = roundTrips.get(needed);
            return Optional.of("if a nearby member fails, the RTT to a quorum will be "
                    + text(next, limit) + ", so the cluster will not be able to keep a leader. "
                    + cure(next));
        }
        return Optional.empty();
    }

    private static String text(long roundTrip, Limit limit) {
        return ms(roundTrip) + " ms, but " + limit.name() + " is " + ConfigReader.ms(limit.nanos()) + " ms";
    }

    private static String cure(long roundTrip) {
        long min = Long.parseLong(ms(ROUND_TRIPS * roundTrip));
        return "Use --" + Key.ELECTION_TIMEOUT.text() + " " + min + "-" + 2 * min + " on every node.";
    }

    /** Rounded up to two digits: a measured time is no more exact, and a remark that changes with each measurement is made again. */
    private static String ms(long nanos) {
        long ms = (nanos + 999_999) / 1_000_000;
        long unit = 1;
        while (ms / unit >= 100) {
            unit *= 10;
        }
        return Long.toString((ms + unit - 1) / unit * unit);
    }
}
