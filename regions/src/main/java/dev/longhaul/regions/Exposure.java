package dev.longhaul.regions;

import java.io.Serializable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How often a topology's sites are disturbed, and how often the leader really fails. With a product's tolerance, this
 * gives the expected elections and downtime. All times are in nanoseconds.
 *
 * @param disturbances independent series, whose rates add up
 * @param failures at most one rate of each kind
 * @param recorded single disturbances from recordings, in order of time, for a replay. The series already count them.
 * @param unlisted how many shorter disturbances the recordings have besides those
 * @param observed the elections that the user's own cluster has had; at most one entry
 */
public record Exposure(List<Series> disturbances, List<FailureRate> failures,
        List<Event> recorded, long unlisted, List<Observed> observed) implements Serializable {
    public static final Exposure NONE = new Exposure(List.of(), List.of());

    public Exposure {
        disturbances = List.copyOf(disturbances);
        failures = List.copyOf(failures);
        recorded = List.copyOf(recorded);
        observed = List.copyOf(observed);
    }

    public Exposure(List<Series> disturbances, List<FailureRate> failures, List<Event> recorded, long unlisted) {
        this(disturbances, failures, recorded, unlisted, List.of());
    }

    /** An exposure without recordings. */
    public Exposure(List<Series> disturbances, List<FailureRate> failures) {
        this(disturbances, failures, List.of(), 0);
    }

    /** What a disturbance does. */
    public enum Kind {
        /** No packet reaches or leaves the sites. */
        SILENCE,
        /** No packet passes between two sites, while their other links work. */
        LINK_SILENCE,
        /** The hosts of the sites stand still. */
        PAUSE,
        /** Every fsync at the sites blocks. */
        DISK_STALL
    }

    /** A failure that requires a failover. */
    public enum Failure {
        LEADER_KILL,
        LEADER_PARTITION,
        REGION_LOSS
    }

    /**
     * The disturbances of one kind at one place.
     *
     * @param sites the sites that each disturbance hits at once; for a link, its two ends
     * @param bins empty if none occurred, which still bounds the rate
     * @param period the time in which the counts of the bins occurred
     * @param measured whether the counts were observed, and so have a sampling error; otherwise they are assumed
     * @param source where the counts come from
     * @param resolution the source can miss shorter disturbances
     * @param starts when the disturbances of each bin began, as far as that is known
     */
    public record Series(Kind kind, List<String> sites, List<Bin> bins, long period, boolean measured,
            String source, long resolution, Map<Bin, List<Long>> starts) implements Serializable {
        /** A topology is copied to every worker, so a series keeps only the starts of its longest disturbances. */
        private static final int MAX_STARTS = 2000;

        public Series {
            sites = List.copyOf(sites);
            bins = List.copyOf(bins);
            Map<Bin, List<Long>> kept = new HashMap<>();
            int left = MAX_STARTS;
            for (Bin bin : bins.stream().filter(starts::containsKey)
                    .sorted(Comparator.comparingLong(Bin::longest).reversed()).toList()) {
                kept.put(bin, starts.get(bin).stream().limit(left).toList());
                left -= kept.get(bin).size();
            }
            starts = Map.copyOf(kept);
        }

        /** Counts without times, from a source that misses nothing. */
        public Series(Kind kind, List<String> sites, List<Bin> bins, long period, boolean measured, String source) {
            this(kind, sites, bins, period, measured, source, 0, Map.of());
        }
    }

    /**
     * Disturbances whose lengths lie in a range. A measurement's resolution widens the range.
     *
     * @param longest {@link Long#MAX_VALUE} if only a lower bound is known
     */
    public record Bin(long shortest, long longest, double count) implements Serializable {}

    /** One disturbance. Only differences between starts have a meaning. */
    public record Event(Kind kind, List<String> sites, long start, long shortest,
            long longest) implements Serializable {
        public Event {
            sites = List.copyOf(sites);
        }

        public long end() {
            return start + longest;
        }
    }

    /** How often a failure hits whichever node is the leader. */
    public record FailureRate(Failure kind, double perYear, boolean measured, String source) implements Serializable {}

    /**
     * A count of spurious elections.
     *
     * @param timeouts as the user wrote them
     * @param minimum the minimum election timeout if they are a range, and otherwise 0
     * @param system empty if the user named none
     */
    public record Observed(long elections, long period, String timeouts, long minimum, String system,
            String source) implements Serializable {}

    public boolean isEmpty() {
        return disturbances.isEmpty() && failures.isEmpty() && observed.isEmpty();
    }
}
