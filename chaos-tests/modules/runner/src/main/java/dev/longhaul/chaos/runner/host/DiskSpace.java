package dev.longhaul.chaos.runner.host;

import dev.longhaul.chaos.input.BadChoice;
import dev.longhaul.chaos.input.Settings;
import dev.longhaul.results.record.FillRecord;
import java.io.File;
import java.util.Locale;

/** Refuses a fill that would fill the disk, because a product that runs out of space would take the blame. */
public final class DiskSpace {

    /** Each node keeps the data, its log, and a snapshot or the backup. */
    private static final int COPIES = 4;
    private static final int BYTES_PER_KEY = 200;

    private DiskSpace() {
    }

    /** Returns the free bytes of the temporary directory, and of Docker's usual directory if that is on this host. */
    public static long free() {
        File docker = new File("/var/lib/docker");
        return Math.min(new File(System.getProperty("java.io.tmpdir")).getUsableSpace(),
                docker.getUsableSpace() > 0 ? docker.getUsableSpace() : Long.MAX_VALUE);
    }

    /** @throws BadChoice if a cluster with this fill may need more than the free bytes */
    public static void require(FillRecord fill, int nodes, long free) {
        long needed = (fill.bytes() + fill.keys() * BYTES_PER_KEY) * (COPIES * nodes + 1);
        if (needed > free) {
            throw new BadChoice(Settings.FILL.name(), fill.label(), String.format(Locale.ROOT,
                    "%d nodes with this fill may need %.1f GB of disk space, but only %.1f GB are free. Use a smaller"
                            + " fill, or free some space.",
                    nodes, needed / 1e9, free / 1e9));
        }
    }
}
