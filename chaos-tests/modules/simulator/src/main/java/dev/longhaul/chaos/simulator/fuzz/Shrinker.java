package dev.longhaul.chaos.simulator.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Leaves out what is not needed: by halves, quarters and so on, then one by one until nothing more can go. */
final class Shrinker {
    private int tries;

    /** @param tries how often it may be asked whether what is left still does it */
    Shrinker(int tries) {
        this.tries = tries;
    }

    /** A part of {@code all}, in its order, that still does it; {@code all} itself if nothing can go. */
    <T> List<T> least(List<T> all, Predicate<List<T>> does) {
        List<T> kept = all;
        int chunk = Math.max(1, kept.size() / 2);
        while (tries > 0 && !kept.isEmpty()) {
            List<T> fewer = without(kept, chunk, does);
            boolean less = fewer.size() < kept.size();
            kept = fewer;
            if (chunk == 1 && !less) {
                break;
            }
            chunk = Math.max(1, chunk / 2);
        }
        return kept;
    }

    private <T> List<T> without(List<T> all, int chunk, Predicate<List<T>> does) {
        List<T> kept = all;
        for (int from = 0; from < kept.size() && tries > 0;) {
            List<T> fewer = new ArrayList<>(kept.subList(0, from));
            fewer.addAll(kept.subList(Math.min(kept.size(), from + chunk), kept.size()));
            tries--;
            if (does.test(fewer)) {
                kept = fewer;
            } else {
                from += chunk;
            }
        }
        return kept;
    }
}
