package dev.longhaul.chaos.tool.diagnosis;

import java.util.Optional;

/**
 * The end of a tenure.
 *
 * @param oldTerm 0 if the logs do not show it
 * @param win the successor's win, or else another node's note of it; empty if the logs show no successor
 */
record Handover(Place end, long oldTerm, Optional<Place> win) {
    /** The successor's term; 0 without one. */
    long term() {
        return win.map(place -> place.event().term()).orElse(0L);
    }
}
