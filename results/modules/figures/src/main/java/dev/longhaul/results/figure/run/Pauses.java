package dev.longhaul.results.figure.run;

import dev.longhaul.results.record.Timeouts;

/** For how long processes and disks stand still without anybody being at fault. */
public final class Pauses {
    /**
     * Nanoseconds that a leader should outlive. Linux holds up a container that has used its processor time for up to 100 ms (the default period of
     * its CFS bandwidth control); Java's default collector aims at pauses of up to 200 ms ({@code -XX:MaxGCPauseMillis}).
     */
    public static final long USUAL = 200_000_000;

    private Pauses() {
    }

    /** Whether a leader outlives them with these timeouts. */
    public static boolean outlived(Timeouts timeouts) {
        return timeouts.toleratedPause() >= USUAL;
    }
}
