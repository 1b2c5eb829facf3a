package dev.longhaul.results.page.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells Longhaul's own words from text that a product may have written. Runs store both in one string, so only a list
 * of known clauses is safe: whatever {@code own-words.txt} lacks counts as a product's.
 */
final class OwnWords {
    private static final String NAME = "[\\w+=/@.-]{0,200}\\w";
    private static final List<Pattern> CLAUSES = clauses();
    private static final Pattern BETWEEN = Pattern.compile("[;,.]? (and )?");
    private static final Pattern PROBE_REASON = Pattern.compile("((\\d{1,3}|SQLSTATE \\w{0,5}|timeout|no endpoint"
            + "|not leader|rejected|refused|reset|not found|wrong value|diverged|error|error message as value)"
            + "( from (read|write|delete|setup)\\[\\d+])?( after )?){0,3}");

    private OwnWords() {
    }

    private static List<Pattern> clauses() {
        try (InputStream list = OwnWords.class.getResourceAsStream("own-words.txt")) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.replace("NAMES", "NAME((, | and )NAME){0,50}").replace("NAME", NAME)
                            .replace("WORDS", "[a-z-]+( [a-z-]+){0,2}")
                            .replace("TIME", "[\\d.,]+ ?(ms|s|min|h)( \\d+ (s|min))?")
                            .replace("PLACE", "\\S+\\.ya?ml(:\\d+){0,2}: [\\w.\\[\\]-]+"))
                    .map(clause -> Pattern.compile("(?:" + clause + ")(?!\\w)")).toList();
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }

    /** Returns the known clauses with which a text begins, or the text itself if it has nothing else. */
    static String start(String text) {
        int known = clauseEnd(text, 0);
        Matcher between = BETWEEN.matcher(text);
        while (known > 0 && between.region(known, text.length()).lookingAt()) {
            int next = clauseEnd(text, between.end());
            if (next == 0) {
                break;
            }
            known = next;
        }
        return text.substring(known).matches("\\.?") ? text : text.substring(0, known).replaceFirst(":$", "");
    }

    /** Returns 0 if no clause begins here. */
    private static int clauseEnd(String text, int from) {
        return CLAUSES.stream().map(clause -> clause.matcher(text).region(from, text.length()))
                .filter(Matcher::lookingAt).mapToInt(Matcher::end).max().orElse(0);
    }

    /** Returns whether the reason of a failed probe is a status, or Longhaul's name for an error. */
    static boolean isProbeReason(String reason) {
        return PROBE_REASON.matcher(reason).matches();
    }
}
