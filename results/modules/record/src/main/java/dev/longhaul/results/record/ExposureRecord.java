package dev.longhaul.results.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;

/** The parts of a topology's exposure, as {@code run.json} stores them. Times are in nanoseconds. */
public final class ExposureRecord {
    private ExposureRecord() {
    }

    /** What a disturbance does to its sites. */
    public enum Kind {
        SILENCE,
        LINK_SILENCE,
        PAUSE,
        DISK_STALL;

        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * The disturbances of one kind at one place.
     *
     * @param sites those that each disturbance hits at once; for a link, its ends
     * @param period the time in which the counts of the bins occurred
     * @param measured whether the counts were observed, and so have a sampling error
     * @param resolution the source can miss shorter disturbances
     */
    public record Series(Kind kind, List<String> sites, List<Bin> bins, long period, boolean measured, String source,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long resolution) {
        public Series(Kind kind, List<String> sites, List<Bin> bins, long period, boolean measured, String source) {
            this(kind, sites, bins, period, measured, source, 0);
        }

        public Series {
            if (period <= 0) {
                throw new IllegalArgumentException("'period' is " + period + "; it must be more than 0");
            }
        }
    }

    /**
     * Disturbances whose lengths lie in a range.
     *
     * @param longest {@link Long#MAX_VALUE} if it is unknown
     * @param starts of those whose time is known
     */
    public record Bin(long shortest, long longest, double count,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> starts) {
        public Bin(long shortest, long longest, double count) {
            this(shortest, longest, count, List.of());
        }

        public Bin {
            if (!(shortest >= 0 && longest >= shortest && count >= 0)) {
                throw new IllegalArgumentException("a bin needs 0 <= shortest <= longest, and a count of 0 or more");
            }
        }
    }

    /**
     * The spurious elections of the user's own cluster.
     *
     * @param timeouts "default", a range, or a product's settings
     * @param minimum the minimum election timeout of a range, and otherwise 0
     * @param system empty if the user named none
     */
    public record Observed(long elections, long period, String timeouts, long minimum, String system, String source) {
        public Observed {
            if (elections < 0 || period <= 0) {
                throw new IllegalArgumentException("'observed' needs 0 or more elections, and a period of more than 0");
            }
        }
    }

    /** How often a kill, a partition or a region loss hits the leader. */
    public record FailureRate(TrialKind kind, double perYear, boolean measured, String source) {}
}
