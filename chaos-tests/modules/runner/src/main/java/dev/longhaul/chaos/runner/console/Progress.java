package dev.longhaul.chaos.runner.console;

import java.util.Locale;

/**
 * How far one phase of a run has come.
 *
 * @param unit what is counted, in the plural
 * @param total 0 if only time ends the phase
 * @param elapsed nanoseconds since the phase began
 * @param left estimated nanoseconds until the phase ends, or {@link #UNKNOWN}
 */
public record Progress(String unit, int done, int total, long elapsed, long left) {
    public static final long UNKNOWN = -1;
    private static final int BAR = 20;

    /** Estimates the time left from the pace so far. */
    public static Progress byPace(String unit, int done, int total, long elapsed) {
        return new Progress(unit, done, total, elapsed,
                done == 0 || total == 0 || done * 10 < total ? UNKNOWN : elapsed / done * (total - done));
    }

    /** For example "41/117 trials, 1:50 left". */
    public String text() {
        return done + (total == 0 ? "" : "/" + total) + " " + unit
                + (left == UNKNOWN ? "" : ", " + clock(left) + " left");
    }

    /** The bar measures time, because trials differ in length. */
    String bar() {
        int filled = left == UNKNOWN
                ? total == 0 ? 0 : BAR * done / total
                : (int) (BAR * (double) elapsed / Math.max(1, elapsed + left));
        return "[" + "#".repeat(filled) + "-".repeat(BAR - filled) + "] " + text();
    }

    /** For example "40 s" or "17 min". */
    public static String roughly(long nanos) {
        return nanos < 115e9 ? 10 * Math.max(1, Math.round(nanos / 1e10)) + " s" : Math.round(nanos / 6e10) + " min";
    }

    /** Minutes and seconds, such as "1:50". */
    public static String clock(long nanos) {
        long seconds = nanos / 1_000_000_000L;
        return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
    }
}
