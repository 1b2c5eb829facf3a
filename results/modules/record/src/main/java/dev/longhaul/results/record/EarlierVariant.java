package dev.longhaul.results.record;

import java.util.List;

/**
 * Names the system of earlier trials whose settings differ from those of the run that merged them, such as
 * {@code etcd+earlier+client.rate=20}. The suffix follows any sysctls and fill.
 */
public final class EarlierVariant {
    private static final String SEPARATOR = "+earlier+";

    private EarlierVariant() {
    }

    /** Returns the name with these settings, each as NAME=VALUE, in place of those that it has. */
    public static String name(String system, List<String> settings) {
        return base(system) + (settings.isEmpty() ? "" : SEPARATOR + String.join("+", settings));
    }

    /** Returns the name without the suffix. */
    public static String base(String system) {
        int suffix = system.indexOf(SEPARATOR);
        return suffix < 0 ? system : system.substring(0, suffix);
    }

    /** Returns "client.rate=20, load=on"; empty if the name has no suffix. */
    public static String settings(String system) {
        return system.substring(base(system).length()).replace(SEPARATOR, "").replace("+", ", ");
    }

    /** Returns " (client.rate=20)", to follow a label; empty if the name has no suffix. */
    public static String note(String system) {
        return settings(system).isEmpty() ? "" : " (" + settings(system) + ")";
    }
}
