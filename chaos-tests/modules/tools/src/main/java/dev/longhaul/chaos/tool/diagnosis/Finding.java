package dev.longhaul.chaos.tool.diagnosis;

import java.util.List;

/**
 * A cause and its evidence.
 *
 * @param gap the time for which the old leader was out of reach
 * @param down the nodes whose absence cost the quorum
 */
public record Finding(Cause cause, Bounds gap, List<String> down) {
    static final Finding UNKNOWN = of(Cause.UNKNOWN);

    Finding(Cause cause, long shortest, long longest) {
        this(cause, new Bounds(shortest, longest), List.of());
    }

    static Finding of(Cause cause) {
        return new Finding(cause, 0, 0);
    }
}
