package dev.longhaul.chaos.tuning;

import dev.longhaul.chaos.tuning.Syntax.Format;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Names the settings that Longhaul does not use. Keys deep in a file can be host or user names, so only those at the
 * top level and beside the timing settings are named, and only if they look like a product's keys.
 */
final class OtherSettings {
    private static final Pattern NAME = Pattern
            .compile("(?:--)?[a-z][a-z_-]{0,59}\\d?|[a-z]{2,20}(?:[A-Z]{1,3}[a-z]{1,20}){1,6}|[A-Z]+(?:_[A-Z]+){1,9}");
    private static final Pattern FLAG_OR_VARIABLE = Pattern
            .compile("(?<![^\\s\"'=])(--[a-z][a-z-]++)|(?<![^\\s\"'=])([A-Z]++_[A-Z_]++)[=:]");
    private static final Pattern PROPERTY = Pattern.compile("(?m)^[ \\t]*+(\\w++)[^\\s=]*+[ \\t]*+=(?!=|$)");
    private static final Pattern DIRECTIVE = Pattern
            .compile("(?mi)^[ \\t]*+(?:sentinel[ \\t]++)?([\\w-]++)[ \\t]++\\S");

    private OtherSettings() {
    }

    /** Returns the keys of a text that has no blocks. */
    static List<Entry> inText(Source source, Syntax syntax) {
        Pattern keys = syntax.format().hasBlocks() || !syntax.file().matcher(source.code()).find()
                ? FLAG_OR_VARIABLE
                : syntax.format() == Format.SENTINEL ? DIRECTIVE : PROPERTY;
        return keys.matcher(source.code()).results()
                .map(key -> new Entry(List.of(key.group(1) == null ? key.group(2) : key.group(1)), "", 0)).toList();
    }

    /** @param selectors match the settings that chose the descriptor */
    static List<String> names(List<Entry> entries, Tuning tuning, List<String> blocks, List<Pattern> selectors) {
        List<String> present = entries.stream().map(Entry::key).filter(blocks::contains).distinct().toList();
        return entries.stream().filter(entry -> entry.path().size() == 1 || blocks.contains(entry.block()))
                .filter(entry -> NAME.matcher(entry.name()).matches() && !isTiming(entry.name(), tuning))
                .filter(entry -> selectors.stream()
                        .noneMatch(pattern -> pattern.matcher(entry.name() + ": " + entry.value()).matches()))
                .filter(entry -> present.stream().noneMatch(block -> (block + ".").startsWith(entry.key() + ".")))
                .map(Entry::key).distinct().toList();
    }

    private static boolean isTiming(String name, Tuning tuning) {
        return tuning.name(name.replaceFirst("^--", "")).isPresent()
                || tuning.knobs.values().stream().flatMap(knob -> knob.variables().stream()).anyMatch(name::matches);
    }
}
