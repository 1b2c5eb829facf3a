package dev.longhaul.chaos.container;

import java.util.Locale;

/**
 * What the engine's containers can use.
 *
 * @param memory in bytes
 */
public record EngineSize(int cores, long memory) {
    /** Returns the memory as {@code run.json} records it. */
    public String memoryText() {
        return (memory >> 20) + " MiB";
    }

    /** Returns "2 cores and 1.9 GiB". */
    public String text() {
        return String.format(Locale.ROOT, "%d %s and %.1f GiB", cores, cores == 1 ? "core" : "cores",
                (double) memory / (1 << 30));
    }
}
