package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.results.record.Reason;

/**
 * A system serves, and its descriptor makes something else of what it says: nothing that was read by it is to be believed. The message begins with file,
 * line and key.
 */
public final class DescriptorFailure extends SystemFailure {
    private static final long serialVersionUID = 1L;

    /** @param message with the place that is wrong, and what would be right */
    public DescriptorFailure(String message) {
        super(message);
    }

    public DescriptorFailure(Reason reason) {
        super(reason);
    }

    /** Pages show only the place, because the rest may quote the system. */
    public DescriptorFailure(String place, String what) {
        super(Reason.own(place + ": ").quoting(what));
    }
}
