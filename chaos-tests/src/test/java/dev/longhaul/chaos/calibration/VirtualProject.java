package dev.longhaul.chaos.calibration;

import java.util.Collections;
import java.util.List;

/**
 * The services of a Compose project on a {@link VirtualCluster}.
 *
 * @param databases the nodes that can lead
 * @param vital the nodes without which the store stops
 */
record VirtualProject(List<Integer> databases, List<Integer> vital) {
    int successor(List<Integer> survivors) {
        return survivors.stream().filter(databases::contains).findFirst().orElseThrow();
    }

    /** Stops the store until the heal if a fault has hit a vital node, and returns whether it did. */
    boolean stops(CalibrationStore store, List<Integer> hit) {
        boolean stops = !Collections.disjoint(vital, hit);
        if (stops) {
            store.stop(0);
        }
        return stops;
    }
}
