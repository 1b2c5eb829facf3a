package dev.longhaul.chaos.input;

import dev.longhaul.text.Aliases;
import dev.longhaul.text.Nearest;
import dev.longhaul.text.WordList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The right words for a property, and the nearest of them to a wrong one. */
public final class Choices {
    private Choices() {
    }

    /** The member of {@code right} that equals {@code word} but for case, '-' and '_'. */
    static String oneOf(String property, String word, List<String> right) {
        String meant = right.contains("off") && !right.contains(word)
                ? WordList.onOrOff(word)
                : Aliases.WORDS.resolve(word, right);
        return right.stream().filter(choice -> plain(choice).equals(plain(meant))).findFirst()
                .orElseThrow(() -> new BadChoice(property, word, unknown(word, right)));
    }

    /** Like {@link #oneOf}, but empty if there is none. */
    static Optional<String> find(String word, List<String> right) {
        if (right.contains(word)) {
            return Optional.of(word);
        }
        String meant = plain(Aliases.WORDS.resolve(word, right));
        return right.stream().filter(choice -> plain(choice).equals(meant)).findFirst();
    }

    /** The error for a value that is not valid, with a suggestion if one is close. */
    public static String unknown(String word, List<String> right) {
        String hint = Nearest.hint(word, right);
        return "unknown value" + (hint.isEmpty() ? "." : hint) + " " + listed(right);
    }

    static String listed(List<String> values) {
        return "Valid values: " + String.join(", ", preferred(values)) + ".";
    }

    static List<String> preferred(List<String> values) {
        return values.stream().map(value -> Aliases.WORDS.preferred(value, values)).toList();
    }

    /** Whether a switch is on. */
    static boolean isOn(String property, String word) {
        return oneOf(property, word, List.of("on", "off")).equals("on");
    }

    /** The member of {@code words} with the fewest edits from {@code word}. */
    public static Optional<String> nearest(String word, Collection<String> words) {
        return words.stream()
                .min(Comparator.comparingInt(candidate -> Nearest.distance(plain(word), plain(candidate))));
    }

    static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
