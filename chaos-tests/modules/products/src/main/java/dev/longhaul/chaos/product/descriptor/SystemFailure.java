package dev.longhaul.chaos.product.descriptor;

/** A system cannot be started, set up or read; the message says which, where, and what would help, without secrets. Lines after the first quote logs. */
public sealed class SystemFailure extends RuntimeException permits DescriptorFailure {
    private static final long serialVersionUID = 1L;

    public SystemFailure(String message) {
        super(message);
    }

    public SystemFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
