package dev.longhaul.results.record;

/**
 * A directed link between two nodes got another delay.
 *
 * @param from node id
 * @param to node id
 * @param delay one-way, nanoseconds, without jitter, with what faults add; of a link that is held what it has when it is released
 * @param cause base, drift, episode_begin, episode_end; of a fault that changes with time: fault, held, released, refused; measured: of a twin, the
 *            base of a link as the run's calibrations found it
 */
public record DelayChange(long t, String cluster, String trial, int from, int to, long delay,
        String cause) implements RunLine {
    /** See {@link #cause}; a twin's cluster without such lines had the links as they were asked for. */
    public static final String MEASURED = "measured";
}
