package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.RunHeader;
import java.util.Map;
import java.util.Optional;

/** The minimum election timeout of a product's default. Releases stored the built-in node's for imitated timers. */
public final class DefaultTimeout {
    /** No setting reaches this, so none counts as safe. */
    static final long UNKNOWN = Long.MAX_VALUE;
    private static final long MS = 1_000_000;
    private static final String BUILT_IN = "800-1200";
    private static final Map<String, Long> RELEASED = Map.of("etcd", 900 * MS, "openbao", 5000 * MS, "vault",
            5000 * MS, "consul", 5000 * MS);

    private DefaultTimeout() {
    }

    public static Optional<Long> of(RunHeader run, Cell cell) {
        return run.system(cell).map(system -> cell.timersOnly() && system.shipped().label().equals(BUILT_IN)
                ? RELEASED.getOrDefault(cell.timersOf(), UNKNOWN)
                : Long.valueOf(system.shipped().least()));
    }
}
