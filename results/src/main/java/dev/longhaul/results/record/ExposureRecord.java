package dev.longhaul.results.record;

import java.util.List;
import org.apiguardian.api.API;

/** The parts of a topology's exposure, as {@code run.json} stores them. Times are in nanoseconds. */
@API(status = API.Status.INTERNAL)
public final class ExposureRecord {
    private ExposureRecord() {
    }

    /** What a disturbance does to its sites. */
    public enum Kind {
        SILENCE,
        LINK_SILENCE,
        PAUSE,
        DISK_STALL
    }

    /**
     * The disturbances of one kind at one place.
     *
     * @param sites those that each disturbance hits at once; for a link, its ends
     * @param period the time in which the counts of the bins occurred
     * @param measured whether the counts were observed, and so have a sampling error
     */
    public record Series(Kind kind, List<String> sites, List<Bin> bins, long period, boolean measured, String source) {
        public Series {
            if (period <= 0) {
                throw new IllegalArgumentException("'period' is " + period + "; it must be more than 0");
            }
        }
    }

    /** Disturbances whose lengths lie in a range. {@code longest} is {@link Long#MAX_VALUE} if it is unknown. */
    public record Bin(long shortest, long longest, double count) {
        public Bin {
            if (!(shortest >= 0 && longest >= shortest && count >= 0)) {
                throw new IllegalArgumentException("a bin needs 0 <= shortest <= longest, and a count of 0 or more");
            }
        }
    }

    /** How often a kill, a partition or a region loss hits the leader. */
    public record FailureRate(TrialKind kind, double perYear, boolean measured, String source) {}
}
