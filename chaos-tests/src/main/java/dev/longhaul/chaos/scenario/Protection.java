package dev.longhaul.chaos.scenario;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What protects a leadership, as cells spell it: {@code all}, {@code none}, or a list such as {@code prevote,checkquorum}. */
public final class Protection {
    /** Each of them. */
    public static final List<String> NAMES = List.of("prevote", "checkquorum", "stickiness");
    /** All of them, and none. */
    public static final List<String> WHOLE = List.of("all", "none");

    private Protection() {
    }

    /** Parses {@code -Dprotection}, and returns the one spelling of its value. */
    static String parse(String name, String text) {
        if (text.matches("\\[\\s*]")) {
            return "none";
        }
        List<String> valid = Stream.concat(NAMES.stream(), WHOLE.stream()).toList();
        List<String> chosen = Parsers.words(name, text).stream().map(word -> Choices.oneOf(name, word, valid)).toList();
        if (chosen.stream().noneMatch(WHOLE::contains)) {
            return of(chosen);
        }
        if (chosen.size() > 1) {
            throw new BadChoice(name, text, "'all' and 'none' cannot be combined with other values.");
        }
        return chosen.get(0);
    }

    /** The one spelling of these of {@link #NAMES}. */
    public static String of(Collection<String> chosen) {
        List<String> ordered = NAMES.stream().filter(chosen::contains).toList();
        return ordered.equals(NAMES) ? "all" : ordered.isEmpty() ? "none" : String.join(",", ordered);
    }
}
