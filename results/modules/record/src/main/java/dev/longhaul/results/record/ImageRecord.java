package dev.longhaul.results.record;

/**
 * One image of a system under test.
 *
 * @param id shortened as in {@code docker images}; empty if it was not recorded
 * @param substitute whether it, or its base, was built locally in place of a vendor's official image
 */
public record ImageRecord(String name, String id, boolean substitute) {
    /** Returns the name, with the ID and the mark in parentheses. */
    public String text() {
        String mark = substitute ? "a substitute for the official image" : "";
        String details = id.isEmpty() || mark.isEmpty() ? id + mark : id + ", " + mark;
        return details.isEmpty() ? name : name + " (" + details + ")";
    }
}
