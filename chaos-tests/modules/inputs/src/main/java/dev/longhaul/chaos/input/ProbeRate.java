package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.text.NumberText;
import java.util.List;
import java.util.stream.Stream;

/** Parses {@code -Dprobe.rate}, and chooses a default that is a light load for the systems under test. */
public final class ProbeRate {
    private static final int BUILT_IN = 10;
    public static final int PRODUCT = 5;
    /** For requests that start a process: commands, and SQL on a new connection. */
    private static final int COSTLY = 2;
    private static final double MIN = 0.25;
    private static final double MAX = 50;

    private ProbeRate() {
    }

    static Setting<Double> setting(String group) {
        return Setting.of(group, "probe.rate", "N", ProbeRate::parse).shownDefault(Integer.toString(BUILT_IN))
                .help("[Probe](../explanation/probes.md) writes per second from each region, and as many reads: 0.25 to"
                        + " 50, or `none`. The default is " + PRODUCT + " with products, and " + COSTLY
                        + " if their clients use SQL or commands. A decision run lowers it like `-Dclient.rate`.");
    }

    private static double parse(String name, String text) {
        if (List.of("none", "off", "0").contains(text)) {
            return 0;
        }
        double rate = NumberText.decimal(text).orElse(0);
        if (rate < MIN || rate > MAX) {
            throw new BadChoice(name, text, "invalid rate. Use 0.25 to 50 writes per second, or 'none'.");
        }
        return rate;
    }

    /** Returns the default rate, which all systems of a run share unless a {@code LoadSearch} lowers it. */
    static int of(Stream<DescribedSystem> products) {
        return products.mapToInt(product -> product.descriptor().connectsSlowly() ? COSTLY : PRODUCT).min()
                .orElse(BUILT_IN);
    }
}
