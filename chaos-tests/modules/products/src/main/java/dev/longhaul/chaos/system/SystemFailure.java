package dev.longhaul.chaos.system;

/** A system cannot be started, set up or read; the message says which, where, and what would help, without secrets. Lines after the first quote logs. */
public sealed class SystemFailure extends RuntimeException permits DescriptorFailure {
    private static final long serialVersionUID = 1L;

    SystemFailure(String message) {
        super(message);
    }

    SystemFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
