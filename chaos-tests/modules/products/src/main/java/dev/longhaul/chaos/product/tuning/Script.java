package dev.longhaul.chaos.product.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a shell script, an environment file, a systemd unit or a Dockerfile into commands. It accepts any text, and
 * leaves variables in their words.
 *
 * @param documents the here-documents
 */
record Script(List<List<Source>> commands, List<Source> documents) {
    private static final int MAX_TOKENS = 30_000;
    /** In an environment file, a quote inside a word may be just a character. */
    private static final String QUOTED = "(?<!\\w)(?:\"(?:[^\"\\\\]++|\\\\(?s:.))*+\"|'[^']*+')"
            + "|\"[^\"\\n]*+\"|'[^'\\n]*+'";
    private static final Pattern QUOTING = Pattern.compile(QUOTED + "|\\\\.");
    private static final Pattern TOKEN = Pattern
            .compile("(?m)^[ \\t]*+(?:;|//|Description=).*+|(?:#|// ).*+|[ \\t,\\[\\]]++"
                    + "|\\\\[ \\t]*+\\n|(?<end>[\\n;&|()])|<<-?[ \\t]*+[\"'\\\\]?(?<document>\\w++)[\"']?"
                    + "|(?<word>(?:" + QUOTED + "|" + Source.EXPRESSION
                    + "|\\$\\{[^{}\\n]{0,200}+}|\\$\\([^()\\n]{0,500}+\\)"
                    + "|\\\\.|(?!(?<=[\"'])[,\\]])[^\\s;&|()\\\\])++)");

    /** Empty if the text is too long for a script. */
    static Optional<Script> of(Source source) {
        Script script = new Script(new ArrayList<>(), new ArrayList<>());
        String text = source.text() + "\n";
        Matcher token = TOKEN.matcher(text);
        List<Source> words = new ArrayList<>();
        String delimiter = null;
        int at = 0;
        for (int count = 0; token.find(at); count++) {
            if (count == MAX_TOKENS) {
                return Optional.empty();
            }
            at = token.end();
            if (token.group("word") != null) {
                words.add(source.part(unquoted(token.group()), source.lineAt(token.start()), true));
            } else if (token.group("document") != null) {
                delimiter = token.group("document");
            } else if (token.group("end") != null && !words.isEmpty()) {
                script.commands.add(words);
                words = new ArrayList<>();
            }
            if (delimiter != null && token.group().equals("\n")) {
                Matcher end = Pattern.compile("(?m)^[ \\t]*+" + delimiter + "$|\\z").matcher(text);
                end.find(at);
                script.documents.add(source.part(text.substring(at, end.start()), source.lineAt(at), true));
                at = end.end();
                delimiter = null;
            }
        }
        if (!words.isEmpty()) {
            script.commands.add(words);
        }
        return Optional.of(script);
    }

    private static String unquoted(String word) {
        return QUOTING.matcher(word).replaceAll(match -> {
            String text = match.group();
            String inner = text.substring(1, text.length() - (text.startsWith("\\") ? 0 : 1));
            return Matcher.quoteReplacement(text.startsWith("\"") ? inner.replaceAll("\\\\([\"$\\\\])", "$1") : inner);
        });
    }
}
