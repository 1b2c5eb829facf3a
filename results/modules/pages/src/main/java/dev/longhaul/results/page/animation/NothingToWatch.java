package dev.longhaul.results.page.animation;

/** A run without the trial that somebody wants to see; the message names those that it has, or how to make one. */
public final class NothingToWatch extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    NothingToWatch(String message) {
        super(message);
    }
}
