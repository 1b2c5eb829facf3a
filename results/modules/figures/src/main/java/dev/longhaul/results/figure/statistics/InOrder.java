package dev.longhaul.results.figure.statistics;

import java.util.List;
import java.util.function.ToLongFunction;

/** Parts of lists that are in order of time. */
public final class InOrder {
    private InOrder() {
    }

    /** Those from {@code from}, inclusive, to {@code to}, exclusive. */
    public static <T> List<T> between(List<T> all, ToLongFunction<T> time, long from, long to) {
        if (all.isEmpty()) {
            return List.of();
        }
        int first = before(all, time, from);
        return all.subList(first, Math.max(first, before(all, time, to)));
    }

    /** How many are before {@code t}. */
    public static <T> int before(List<T> all, ToLongFunction<T> time, long t) {
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (time.applyAsLong(all.get(middle)) < t) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
