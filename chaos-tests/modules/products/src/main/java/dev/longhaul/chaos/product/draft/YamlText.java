package dev.longhaul.chaos.product.draft;

import dev.longhaul.results.page.document.TerminalText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes users' text into YAML so that it stays text. */
final class YamlText {
    private static final Pattern PLAIN = Pattern
            .compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)(\\.{1,2}/|[A-Za-z_/])[\\w./-]*(:\\d+)?");
    private static final int COMMENT_WIDTH = 116;

    private YamlText() {
    }

    static String word(String text) {
        return PLAIN.matcher(text).matches()
                ? text
                : text.codePoints().mapToObj(YamlText::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int letter) {
        if (letter < ' ' || letter > '~') {
            return String.format(letter > Character.MAX_VALUE ? "\\U%08x" : "\\u%04x", letter);
        }
        return (letter == '"' || letter == '\\' ? "\\" : "") + (char) letter;
    }

    static String list(List<String> texts) {
        return texts.stream().map(YamlText::word).collect(Collectors.joining(", ", "[", "]"));
    }

    static String oneOrList(List<String> texts) {
        return texts.size() == 1 ? word(texts.get(0)) : list(texts);
    }

    /** Returns comment lines, without a final line break. */
    static String comment(String indent, String text) {
        return TerminalText.wrap(text.replaceAll("[^ -~]", "?"), COMMENT_WIDTH).stream()
                .map(line -> indent + "# " + line).collect(Collectors.joining("\n"));
    }
}
