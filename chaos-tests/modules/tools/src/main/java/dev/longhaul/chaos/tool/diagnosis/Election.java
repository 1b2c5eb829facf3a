package dev.longhaul.chaos.tool.diagnosis;

/**
 * One election. Times are in nanoseconds.
 *
 * @param time since 1970
 * @param term 0 for Patroni
 * @param oldLeader empty if the logs do not name it
 * @param logMissing whether the old leader's log is known to be missing
 */
public record Election(long time, long term, String oldLeader, boolean logMissing, Finding finding) {
    /**
     * A cause, and the bounds of the gap: the time for which the leader was out of reach.
     *
     * @param shortest 0 if the logs give no lower bound
     * @param longest 0 if they give no upper bound
     */
    public record Finding(Cause cause, long shortest, long longest) {
        static final Finding UNKNOWN = of(Cause.UNKNOWN);

        static Finding of(Cause cause) {
            return new Finding(cause, 0, 0);
        }

        public boolean isBounded() {
            return longest > 0;
        }
    }

    public Cause cause() {
        return finding.cause;
    }
}
