package dev.longhaul.chaos.input;

import dev.longhaul.results.record.Timeouts;
import dev.longhaul.text.Durations;
import java.util.List;

/** A timeout setting as a person writes it: MIN-MAX or MIN-MAX/HEARTBEAT in milliseconds, the heartbeat being half of MIN unless given; or "adaptive". */
public final class TimeoutText {
    private static final String MILLISECONDS = "ms";

    private TimeoutText() {
    }

    /** @throws IllegalArgumentException if the text is none, or the setting cannot be: the message says what would be right */
    public static Timeouts parse(String text) {
        if (text.strip().equalsIgnoreCase(Timeouts.ADAPTIVE_TEXT)) {
            return Timeouts.ADAPTIVE;
        }
        String[] parts = text.split("/", -1);
        List<Long> ends;
        long heartbeat;
        try {
            if (parts.length > 2 || Durations.ends(parts[0]).size() != 2) {
                throw new IllegalArgumentException("no range");
            }
            ends = Durations.span(parts[0], MILLISECONDS);
            heartbeat = parts.length == 1 ? ends.get(0) / 2 : Durations.nanos(parts[1], MILLISECONDS);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "invalid election timeout. Use MIN-MAX or MIN-MAX/HEARTBEAT in"
                            + " milliseconds, for example 150-300/50, or 'adaptive'.",
                    wrong);
        }
        try {
            return new Timeouts(ends.get(0), ends.get(1), heartbeat);
        } catch (IllegalArgumentException impossible) {
            throw new IllegalArgumentException("the values must satisfy 0 < HEARTBEAT < MIN <= MAX.", impossible);
        }
    }
}
