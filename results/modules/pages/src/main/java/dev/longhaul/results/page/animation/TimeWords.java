package dev.longhaul.results.page.animation;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.record.FaultRecord;
import java.util.List;

/** How sentences say times and small numbers. */
final class TimeWords {
    private static final long ROUND = 10_000_000;
    private static final List<String> SMALL = List.of("none", "one", "two", "three", "four", "five", "six");

    private TimeWords() {
    }

    static String text(long nanos) {
        return Numbers.duration(nanos);
    }

    /** A time that was certainly reached: rounded down. */
    static String atLeast(long nanos) {
        return Numbers.duration(nanos - nanos % ROUND);
    }

    static String number(int n) {
        return n >= 0 && n < SMALL.size() ? SMALL.get(n) : Integer.toString(n);
    }

    static String count(int n, String thing) {
        return n + " " + thing + (n == 1 ? "" : "s");
    }

    /** What to call the fault that times are counted from. */
    static String event(FaultRecord fault) {
        return switch (fault.nature()) {
            case KILL, KILL_ALL -> "the kill";
            case REGION_LOSS -> "the region loss";
            case PAUSE -> "the pause";
            case POWER_CUT -> "the power loss";
            default -> fault.nature().cuts() ? "the partition" : "the fault";
        };
    }
}
