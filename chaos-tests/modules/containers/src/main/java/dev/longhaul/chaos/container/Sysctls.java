package dev.longhaul.chaos.container;

import dev.longhaul.text.Nearest;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The sysctls that users may set, by their short names, such as {@code tcp_retries2}. Each one belongs to a network
 * namespace and only tunes TCP, so it can neither change the host nor open a way around a link.
 */
public final class Sysctls {
    /** Separates the numbers of one value where spaces would need quotes. */
    public static final String NUMBER_SEPARATOR = ":";
    private static final int DAY = 86_400;
    private static final Limits SWITCH = new Limits(0, 1);
    private static final Limits BUFFER_SIZES = new Limits(4096, 1 << 28, 3);
    private static final SortedMap<String, Limits> ALLOWED = new TreeMap<>(Map.ofEntries(
            Map.entry("somaxconn", new Limits(1, 65_535)),
            Map.entry("tcp_base_mss", new Limits(48, 65_535)),
            Map.entry("tcp_fin_timeout", new Limits(1, DAY)),
            Map.entry("tcp_keepalive_intvl", new Limits(1, DAY)),
            Map.entry("tcp_keepalive_probes", new Limits(1, 127)),
            Map.entry("tcp_keepalive_time", new Limits(1, DAY)),
            Map.entry("tcp_max_syn_backlog", new Limits(1, 65_535)),
            Map.entry("tcp_mtu_probing", new Limits(0, 2)),
            Map.entry("tcp_no_metrics_save", SWITCH),
            Map.entry("tcp_orphan_retries", new Limits(0, 255)),
            Map.entry("tcp_reordering", new Limits(1, 300)),
            Map.entry("tcp_retries1", new Limits(1, 255)),
            Map.entry("tcp_retries2", new Limits(1, 255)),
            Map.entry("tcp_rmem", BUFFER_SIZES),
            Map.entry("tcp_rto_max_ms", new Limits(1000, 120_000)),
            Map.entry("tcp_rto_min_us", new Limits(1, 120_000_000)),
            Map.entry("tcp_sack", SWITCH),
            Map.entry("tcp_slow_start_after_idle", SWITCH),
            Map.entry("tcp_syn_linear_timeouts", new Limits(0, 127)),
            Map.entry("tcp_syn_retries", new Limits(1, 127)),
            Map.entry("tcp_synack_retries", new Limits(0, 255)),
            Map.entry("tcp_thin_linear_timeouts", SWITCH),
            Map.entry("tcp_wmem", BUFFER_SIZES)));

    /** The range of each of a value's numbers. */
    private record Limits(int min, int max, int numbers) {
        Limits(int min, int max) {
            this(min, max, 1);
        }

        boolean accept(List<String> words) {
            return words.size() == numbers && words.stream().allMatch(word -> word.matches("0|[1-9][0-9]{0,8}")
                    && Integer.parseInt(word) >= min && Integer.parseInt(word) <= max);
        }

        String text() {
            return (numbers == 1 ? "a whole number" : "MIN:DEFAULT:MAX, each a whole number") + " from " + min + " to "
                    + max;
        }
    }

    private Sysctls() {
    }

    /** Lists each name with its valid values, one on a line. */
    public static String help() {
        return ALLOWED.entrySet().stream().map(one -> "  " + one.getKey() + ": " + one.getValue().text())
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /**
     * Validates a sysctl as a user wrote it, and adds it under its short name, with its value as Linux prints it.
     *
     * @throws IllegalArgumentException if the sysctl is not allowed, has an invalid value or is in the map already
     */
    public static void add(Map<String, String> sysctls, String writtenName, String writtenValue) {
        String name = ALLOWED.keySet().stream()
                .filter(known -> writtenName.equals(known) || writtenName.equals(fullName(known))).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(refusal(writtenName)));
        List<String> numbers = List.of(writtenValue.strip().split("\\s+|" + NUMBER_SEPARATOR, -1));
        if (!ALLOWED.get(name).accept(numbers)) {
            throw new IllegalArgumentException("'" + writtenValue + "' is not a valid value of " + name + ". Use "
                    + ALLOWED.get(name).text() + ".");
        }
        if (sysctls.put(name, String.join(" ", numbers)) != null) {
            throw new IllegalArgumentException(name + " is set twice. Remove one of the values.");
        }
    }

    private static String refusal(String written) {
        if (written.endsWith("tcp_congestion_control")) {
            return "tcp_congestion_control cannot be set, because packet links use cubic on every host. Remove it.";
        }
        String hint = Nearest.hint(written,
                ALLOWED.keySet().stream().map(name -> written.contains(".") ? fullName(name) : name).toList());
        return "'" + written + "' is not a sysctl that Longhaul can set" + (hint.isEmpty() ? "." : hint)
                + " Only TCP settings are allowed, because others could change the host or bypass a link."
                + " -Dsysctls=help lists them.";
    }

    /** Returns the name that the kernel uses, such as {@code net.ipv4.tcp_retries2}. */
    static String fullName(String name) {
        return (name.startsWith("tcp_") ? "net.ipv4." : "net.core.") + name;
    }
}
