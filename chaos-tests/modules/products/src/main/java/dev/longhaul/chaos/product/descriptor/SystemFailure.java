package dev.longhaul.chaos.product.descriptor;

import dev.longhaul.results.record.Reason;

/** A system cannot be started, set up or read; the message says which, where, and what would help, without secrets. Lines after the first quote logs. */
public sealed class SystemFailure extends RuntimeException implements Reason.Source permits DescriptorFailure {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Pages show nothing of this message. See {@link Reason}. */
    public SystemFailure(String message) {
        this(Reason.quoted(message), null);
    }

    public SystemFailure(String message, Throwable cause) {
        this(Reason.quoted(message), cause);
    }

    public SystemFailure(Reason reason) {
        this(reason, null);
    }

    public SystemFailure(Reason reason, Throwable cause) {
        super(reason.text(), cause);
        this.reason = reason;
    }

    @Override
    public Reason reason() {
        return reason;
    }
}
