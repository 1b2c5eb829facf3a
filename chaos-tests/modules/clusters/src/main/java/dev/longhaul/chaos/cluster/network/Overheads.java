package dev.longhaul.chaos.cluster.network;

import dev.longhaul.regions.Overhead;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The latency that the networks of one run were measured to add by themselves, by {@link Network#overheadKey()}. */
public final class Overheads {
    /** The key of {@link #text()} among the facts in run.json. */
    public static final String FACT = "overhead_of_links";

    private final Map<Object, Overhead> measured = new LinkedHashMap<>();

    /** Empty until this network, or one like it, has been measured. */
    public synchronized Optional<Overhead> get(Network network) {
        return Optional.ofNullable(measured.get(network.overheadKey()));
    }

    /** The run's first measurement, which had the fewest clusters running beside it. */
    public synchronized Optional<Overhead> first() {
        return measured.values().stream().findFirst();
    }

    /** Keeps a measurement for this network and all like it. */
    public synchronized void put(Network network, Overhead overhead) {
        measured.put(network.overheadKey(), overhead);
    }

    /** Lists the measurements in the order in which they were made. */
    public synchronized Optional<String> text() {
        return measured.values().stream().map(Overheads::text).distinct().reduce((one, next) -> one + "; " + next);
    }

    /** Describes one measurement. */
    public static String text(Overhead overhead) {
        return String.format(Locale.ROOT, "%.2f ms per round trip without added delay, or %.2f ms with it",
                overhead.bare() / 1e6, overhead.delayed() / 1e6);
    }
}
