package dev.longhaul.links;

/**
 * A link could not be made, changed or removed. The message says what was tried, what the link server answered, and
 * what can be done; it is fit to be shown as it is.
 */
public final class LinkException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** A failure without an underlying exception. */
    public LinkException(String message) {
        super(message);
    }

    /** A failure that another exception caused. */
    public LinkException(String message, Throwable cause) {
        super(message, cause);
    }
}
