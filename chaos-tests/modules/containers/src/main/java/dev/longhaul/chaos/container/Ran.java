package dev.longhaul.chaos.container;

import java.util.OptionalLong;

/**
 * What came of a command that ran beside a process, in its container.
 *
 * @param status with which it ended; empty: it had not ended in time
 * @param printed its beginning
 */
public record Ran(OptionalLong status, String printed) {
    /** Whether it ended as it should. */
    public boolean good() {
        return status.isPresent() && status.getAsLong() == 0;
    }
}
