package dev.longhaul.text;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lists of words, and the words for on and off. */
public final class WordList {
    private WordList() {
    }

    /** The words of a list between commas, in brackets or not: {@code prevote,checkquorum}, {@code [prevote, checkquorum]}. */
    public static List<String> list(String text) {
        String list = text.strip();
        if (list.startsWith("[") && list.endsWith("]") && list.length() > 1) {
            list = list.substring(1, list.length() - 1);
        }
        return Stream.of(list.split(",", -1)).map(String::strip).toList();
    }

    /** {@code on} or {@code off} for all that people write for them; any other word as it is. */
    public static String onOrOff(String word) {
        return switch (word.strip().toLowerCase(Locale.ROOT)) {
            case "on", "yes", "true" -> "on";
            case "off", "no", "false" -> "off";
            default -> word;
        };
    }
}
