package dev.longhaul.text;

/** A file that a person named or wrote cannot be used. The message names it and what would be right, and is fit to be shown as it is. */
public class BadFile extends RuntimeException {
    private static final long serialVersionUID = 1;

    public BadFile(String message) {
        super(message);
    }
}
