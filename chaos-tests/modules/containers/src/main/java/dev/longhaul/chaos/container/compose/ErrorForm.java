package dev.longhaul.chaos.container.compose;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A known error of another program, and Longhaul's words for it. Such errors quote values, and a file that does not
 * parse cannot tell which of them are secret. So only the pattern's groups pass, which must be paths, keys or lines.
 *
 * @param pattern matches the start of the error, so that no quoted value can pose as one
 * @param words may refer to the groups, as in {@code $1}
 */
public record ErrorForm(Pattern pattern, String words) {
    public ErrorForm(String pattern, String words) {
        this(Pattern.compile(pattern), words);
    }

    /** Returns the words of the first form that fits an error. */
    public static Optional<String> reword(List<ErrorForm> forms, String error) {
        for (ErrorForm form : forms) {
            Matcher found = form.pattern.matcher(error);
            if (found.lookingAt()) {
                StringBuilder text = new StringBuilder();
                found.appendReplacement(text, form.words);
                return Optional.of(text.toString());
            }
        }
        return Optional.empty();
    }
}
