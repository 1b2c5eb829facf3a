package dev.longhaul.chaos.client.application;

import dev.longhaul.results.figure.Capacity;
import dev.longhaul.results.record.Measurement.LoadStep;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Chooses the rates of a capacity search: it doubles the rate until a step fails, bisects, and confirms the result.
 * A short step can pass on a rate limiter's saved tokens, which the failed steps have used up by then.
 */
public final class CapacitySearch {

    private static final long FIRST_RATE = 50;
    private static final double PRECISION = 1.05;
    private static final int MAX_STEPS = 30;
    private static final int MAX_CONFIRMATIONS = 8;
    /** A confirmation that fails without rejections is repeated this much slower. */
    private static final double BACK_OFF = 1.1;

    private final List<LoadStep> steps = new ArrayList<>();

    private CapacitySearch() {
    }

    /**
     * Returns the highest rate up to {@code cap} that passes, or 0.
     *
     * @param confirmation runs a longer step
     */
    public static long run(long cap, LongFunction<LoadStep> step, LongFunction<LoadStep> confirmation) {
        CapacitySearch search = new CapacitySearch();
        search.confirm(search.bisect(cap, step), confirmation);
        return Capacity.rate(search.steps);
    }

    private long bisect(long cap, LongFunction<LoadStep> step) {
        NavigableMap<Long, Integer> failures = new TreeMap<>();
        long best = 0;
        while (steps.size() < MAX_STEPS && best < cap) {
            long rate = next(best, failures.higherKey(best), cap);
            // One stall can fail a step, so the rate that ends the search must fail twice.
            if (failures.getOrDefault(rate, 0) == 2) {
                break;
            }
            if (record(step.apply(rate)).passed()) {
                best = rate;
            } else {
                failures.merge(rate, 1, Integer::sum);
            }
        }
        return best;
    }

    private void confirm(long best, LongFunction<LoadStep> confirmation) {
        long rate = best;
        for (int tries = 0; rate > 0 && tries < MAX_CONFIRMATIONS; tries++) {
            LoadStep step = record(confirmation.apply(rate));
            if (step.passed()) {
                return;
            }
            double served = (double) step.requests().succeeded() / Math.max(1, step.requests().total());
            rate = (long) (Capacity.isRejected(step) ? rate * Math.min(served, 1 / PRECISION) : rate / BACK_OFF);
        }
    }

    private LoadStep record(LoadStep step) {
        steps.add(step);
        return step;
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
