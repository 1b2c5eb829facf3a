package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.runner.console.Console;
import java.util.List;

/**
 * How much longer than its delays a round trip over a link took of late, ns.
 *
 * @param usual the median
 * @param often one in ten took this long or longer
 */
record Lag(long usual, long often) {
    /** Where time is virtual, or nothing was measured. */
    static final Lag NONE = new Lag(0, 0);

    static Lag of(List<Long> late) {
        List<Long> sorted = late.stream().sorted().toList();
        return sorted.isEmpty()
                ? NONE
                : new Lag(sorted.get(sorted.size() / 2), sorted.get(sorted.size() * 9 / 10));
    }

    /** For people. */
    String told() {
        return Console.time(often);
    }

}
