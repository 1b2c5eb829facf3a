package dev.longhaul.chaos.input;

import dev.longhaul.chaos.product.cluster.DescribedSystem;
import dev.longhaul.chaos.product.descriptor.Filling;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FillRecord;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code -Dfill} and {@code -Dbandwidth}. Each fill turns a system into one with a name of its own. */
public final class FillChoices {
    /** Faster clients would overrun a log that was shortened for the trials that move data. */
    public static final double CLIENT_RATE = 5;

    static final String DEFAULT_BANDWIDTH = "100Mbit";

    private static final int MAX_FILLS = 10;
    private static final int MAX_LABEL = 80;
    private static final int DEFAULT_VALUE = 10_000;
    /** With its encoding, a value has to fit into a response of 1 MiB. */
    private static final int MAX_VALUE = 500_000;
    private static final long MAX_KEYS = 100_000_000;
    private static final long MAX_BYTES = 100_000_000_000L;
    private static final long MAX_EXTRAS = 10_000_000;
    private static final String NUMBER = "(\\d{1,12}(?:\\.\\d{1,3})?) ?([kmg]?)";
    private static final Pattern DATA = Pattern.compile("(?:(\\d{1,12})x)?" + NUMBER + "b", Pattern.CASE_INSENSITIVE);
    private static final Pattern RATE = Pattern.compile(NUMBER + "bit(?:/s)?", Pattern.CASE_INSENSITIVE);
    private static final Pattern EXTRA = Pattern.compile("([a-z][a-zA-Z]*)=(\\d{1,12})");

    private FillChoices() {
    }

    /** Parses fills such as {@code 100MB,10000x1KB+mounts=100}. They belong to no system yet. */
    static List<FillRecord> parse(String name, String text) {
        List<FillRecord> fills = Parsers.words(name, text).stream().map(word -> fill(name, word)).toList();
        if (fills.size() > MAX_FILLS) {
            throw new BadChoice(name, text, "one run can compare at most " + MAX_FILLS + " fills.");
        }
        Parsers.refuseDuplicates(name, fills.stream().map(FillRecord::label).toList());
        return fills;
    }

    private static FillRecord fill(String name, String word) {
        String[] parts = word.split("\\+", -1);
        Matcher data = DATA.matcher(parts[0]);
        if (!data.matches() || word.length() > MAX_LABEL) {
            throw new BadChoice(name, word, "invalid fill. Use a size such as 100MB, or KEYSxSIZE such as 10000x1KB."
                    + " The units are B, KB, MB and GB. Add other objects with '+', such as 100MB+mounts=100.");
        }
        long size = scaled(data.group(2), data.group(3));
        long value = data.group(1) == null ? Math.min(size, DEFAULT_VALUE) : size;
        if (value < 1 || value > MAX_VALUE) {
            throw new BadChoice(name, word, "the size of a value must be from 1B to " + MAX_VALUE / 1000 + "KB.");
        }
        long keys = data.group(1) == null ? size / value : Long.parseLong(data.group(1));
        if (keys < 1 || keys > MAX_KEYS || keys * value > MAX_BYTES) {
            throw new BadChoice(name, word, "a fill must have 1 to " + MAX_KEYS + " keys, and at most "
                    + MAX_BYTES / 1_000_000_000 + "GB.");
        }
        String label = parts[0].replace(" ", "").toUpperCase(Locale.ROOT).replace('X', 'x')
                + word.substring(parts[0].length());
        return new FillRecord("", label, keys, (int) value, extras(name, word, parts), "");
    }

    private static Map<String, Long> extras(String name, String word, String[] parts) {
        Map<String, Long> extras = new TreeMap<>();
        for (String part : List.of(parts).subList(1, parts.length)) {
            Matcher extra = EXTRA.matcher(part);
            long count = extra.matches() ? Long.parseLong(extra.group(2)) : 0;
            if (count < 1 || count > MAX_EXTRAS || extras.put(extra.group(1), count) != null) {
                throw new BadChoice(name, word, "'" + part + "' is invalid. Give each kind of object once, with a count"
                        + " from 1 to " + MAX_EXTRAS + ", such as mounts=100.");
            }
        }
        return extras;
    }

    /** Parses a bandwidth such as {@code 100Mbit} into bit/s. */
    static long bandwidth(String name, String text) {
        Matcher rate = RATE.matcher(text);
        long bits = rate.matches() ? scaled(rate.group(1), rate.group(2)) : 0;
        if (bits < 1_000_000 || bits > 10_000_000_000L) {
            throw new BadChoice(name, text, "invalid bandwidth. Use a value from 1Mbit to 10Gbit, such as 100Mbit.");
        }
        return bits;
    }

    private static long scaled(String number, String prefix) {
        int digits = prefix.isEmpty() ? 0 : 3 * (1 + "kmg".indexOf(prefix.toLowerCase(Locale.ROOT)));
        return new BigDecimal(number).movePointRight(digits).min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    /**
     * Applies what a fill implies for other settings. Call it after the mode's default suites are known.
     *
     * @throws BadChoice if the DataSize suite has no fill, or a bandwidth has no trials
     */
    static void imply(SettingValues values) {
        if (values.has(Settings.FILL) && !values.has(Settings.SUITES)) {
            values.set(Settings.SUITES, values.text(Settings.SUITES) + "," + Suite.DATA_SIZE.text());
        }
        if (!values.get(Settings.SUITES).contains(Suite.DATA_SIZE)) {
            values.refuse(Settings.BANDWIDTH, "only the DataSize suite uses this property. Add -Dfill, and list"
                    + " DataSize if you set -Dsuites. ");
        } else if (values.has(Settings.FILL)) {
            values.defaultTo(Settings.BANDWIDTH, DEFAULT_BANDWIDTH);
        } else {
            throw values.error(Settings.SUITES, "the DataSize suite needs data. Add a fill, such as -Dfill=100MB.");
        }
    }

    /**
     * Replaces each system with one system for each fill.
     *
     * @throws BadChoice if a system cannot have one of the fills
     */
    static List<SystemChoice> apply(SettingValues values, List<SystemChoice> systems) {
        if (!values.has(Settings.FILL)) {
            return systems;
        }
        List<SystemChoice> all = new ArrayList<>();
        systems.forEach(system -> values.get(Settings.FILL).forEach(fill -> all.add(variant(system, fill))));
        return all;
    }

    private static SystemChoice variant(SystemChoice system, FillRecord data) {
        Map<String, ?> known = system.described().map(product -> product.descriptor().procedures().filling())
                .map(Filling::extras).orElse(Map.of());
        for (String extra : data.extras().keySet()) {
            if (!known.containsKey(extra)) {
                throw new BadChoice(Settings.FILL.name(), data.label(),
                        (system.name().equals(Cell.OWN) ? "the built-in node" : system.name()) + " has no '" + extra
                                + "' that Longhaul can create. It has "
                                + (known.isEmpty() ? "only keys" : String.join(", ", known.keySet()))
                                + ". Remove '" + extra + "', or test this system in a separate run.");
            }
        }
        FillRecord fill = data.in(system.name(), "");
        Optional<DescribedSystem> renamed = system.described()
                .map(product -> product.called(fill.variant(), product.descriptor().title()));
        return new SystemChoice(renamed, system.timeouts(), system.option(), system.timer(), system.timersOnly(),
                Optional.of(fill));
    }
}
