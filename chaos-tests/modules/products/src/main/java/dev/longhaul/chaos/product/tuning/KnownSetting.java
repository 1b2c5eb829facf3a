package dev.longhaul.chaos.product.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What Longhaul knows about one setting of a product.
 *
 * @param blocks the dotted paths of the blocks that can hold it. Longhaul writes it into the first. In a user's file,
 *            a later one takes precedence.
 * @param usual the vendor's default; empty if unknown
 * @param affects what it can change in a result. Only such a setting is taken from a user's file.
 * @param modes the words that it takes besides those of a switch; empty if it takes any
 * @param only the start of the names of the systems that have it
 * @param localReads the value with which standbys serve local reads; usually empty
 */
public record KnownSetting(String name, List<String> blocks, String usual, String affects, List<String> modes,
        String only, String localReads) {
    private static final List<String> ON = List.of("true", "on", "yes", "1");
    private static final List<String> OFF = List.of("false", "off", "no", "0");
    private static final Pattern QUANTITY = Pattern
            .compile("-?\\d{1,12}(?:\\.\\d{1,6})?|(?:\\d{1,12}(?:\\.\\d{1,6})? ?(?:[mu]?s|min|[mhd]|[kMGT]?B)){1,3}");

    static KnownSetting unlisted(String name, String block) {
        return new KnownSetting(name, List.of(block), "", "", List.of(), "", "");
    }

    /** Returns the one spelling of a switch or a mode, which is that of the default. Other values stay as they are. */
    String canonical(String value) {
        String lower = value.toLowerCase(Locale.ROOT);
        int style = usual.matches("on|off") ? 1 : 0;
        if (isSwitch() && ON.contains(lower)) {
            return ON.get(style);
        }
        if (isSwitch() && OFF.contains(lower)) {
            return OFF.get(style);
        }
        return modes.contains(lower) ? lower : value;
    }

    private boolean isSwitch() {
        return usual.matches("true|false|on|off");
    }

    /** The canonical values of a switch or a mode; empty for any other setting. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        if (isSwitch()) {
            words.addAll(List.of(canonical("true"), canonical("false")));
        }
        words.addAll(modes);
        return words;
    }

    /** Whether a canonical value is a number, a duration, a size, a switch or a mode. Any other could be a secret. */
    boolean isPlain(String value) {
        return words().isEmpty() ? QUANTITY.matcher(value).matches() : words().contains(value);
    }

    /** Returns its dotted path in one of its blocks. */
    String keyIn(String block) {
        return block.isEmpty() ? name : block + "." + name;
    }
}
