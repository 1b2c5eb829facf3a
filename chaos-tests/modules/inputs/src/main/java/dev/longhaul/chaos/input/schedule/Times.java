package dev.longhaul.chaos.input.schedule;

import dev.longhaul.text.NumberText;
import java.math.BigDecimal;

/** Times as schedules write them. */
final class Times {
    private Times() {
    }

    /** For example {@code 2500 ms}. */
    static String text(long nanos) {
        String millis = BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString();
        // The reader would refuse 12.345 as ambiguous.
        return millis + (NumberText.thousands(millis).isPresent() ? "0" : "") + " ms";
    }
}
