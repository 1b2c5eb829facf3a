package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.FillRecord;

/** The heap of a built-in node that gets a fill. */
public final class FilledHeap {
    /** The heap that a key takes beside its value: the key's text, and the objects of its entry. */
    private static final int BYTES_PER_KEY = 200;
    private static final int BASE_MIB = 128;

    private FilledHeap() {
    }

    /**
     * Returns JVM flags for a heap that holds the data and all the log entries that loaded it. Its fixed size and small
     * young generation avoid collections that outlast an election timeout.
     */
    public static String flags(FillRecord fill) {
        long mib = BASE_MIB + (3 * (fill.bytes() + fill.keys() * BYTES_PER_KEY) >> 20);
        return "-Xms" + mib + "m -Xmx" + mib + "m -Xmn32m";
    }
}
