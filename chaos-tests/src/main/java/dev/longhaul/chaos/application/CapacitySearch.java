package dev.longhaul.chaos.application;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apiguardian.api.API;

/** Chooses the rates of a capacity search: it doubles the rate until a step fails, and then bisects. */
@API(status = API.Status.INTERNAL)
public final class CapacitySearch {

    private static final long FIRST_RATE = 50;
    private static final double PRECISION = 1.05;
    private static final int MAX_STEPS = 30;

    private CapacitySearch() {
    }

    /** Returns the highest rate up to {@code cap} that passes, or 0. */
    public static long run(long cap, LongPredicate passes) {
        NavigableMap<Long, Integer> failures = new TreeMap<>();
        long best = 0;
        for (int step = 0; step < MAX_STEPS && best < cap; step++) {
            long rate = next(best, failures.higherKey(best), cap);
            // One stall can fail a step, so the rate that ends the search must fail twice.
            if (failures.getOrDefault(rate, 0) == 2) {
                break;
            }
            if (passes.test(rate)) {
                best = rate;
            } else {
                failures.merge(rate, 1, Integer::sum);
            }
        }
        return best;
    }

    private static long next(long passed, Long failed, long cap) {
        if (failed == null) {
            return Math.min(cap, passed == 0 ? FIRST_RATE : 2 * passed);
        }
        if (failed <= Math.max(passed + 1, passed * PRECISION)) {
            return failed;
        }
        return passed == 0 ? Math.max(1, failed / 4) : Math.round(Math.sqrt((double) passed * failed));
    }
}
