package dev.longhaul.results.record;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One image of a system under test.
 *
 * @param id shortened as in {@code docker images}; empty if it was not recorded
 * @param substitute whether it, or its base, was built locally in place of a vendor's official image
 */
public record ImageRecord(String name, String id, boolean substitute) {
    /** Follows a substitute's ID in {@link SystemRecord#image()}. */
    public static final String MARK = ", a substitute for the official image";

    private static final Pattern ENTRY = Pattern.compile("([^\\s,]+)(?: \\(([^,)]*)([^)]*)\\))?");
    /** Older runs did not mark the substitutes with these names. What a run builds has a hash as its tag. */
    private static final Pattern UNMARKED = Pattern.compile("longhaul/(openbao|vault|consul|etcd|valkey|postgres"
            + "|patroni|haproxy|galera|zookeeper|nats|cassandra|mongodb|kubernetes):(?!\\p{XDigit}{12}$).+");

    /** Returns the images of a system's nodes and supporting processes; none for an existing cluster. */
    public static List<ImageRecord> of(SystemRecord system) {
        return ENTRY.matcher(system.image()).results().map(ImageRecord::parse).toList();
    }

    private static ImageRecord parse(MatchResult entry) {
        String name = entry.group(1);
        String id = entry.group(2) == null ? "" : entry.group(2);
        return new ImageRecord(name, id, MARK.equals(entry.group(3)) || UNMARKED.matcher(name).matches());
    }

    /** Returns the name, with the ID and the mark in parentheses. */
    public String text() {
        String details = (id + (substitute ? MARK : "")).replaceFirst("^, ", "");
        return details.isEmpty() ? name : name + " (" + details + ")";
    }
}
