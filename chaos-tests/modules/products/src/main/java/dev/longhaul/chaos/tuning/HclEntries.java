package dev.longhaul.chaos.tuning;

import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses HCL 1 and its JSON form, which OpenBao, Vault and Consul read. hcl4j does not fit: it targets Terraform's
 * HCL 2, rejects valid HCL 1, accepts an unclosed block, and keeps no line numbers.
 */
final class HclEntries {
    private static final Pattern TOKEN = Pattern.compile("(?<skip>\\s++|(?:#|//).*+|/\\*(?s:.*?)\\*/)"
            + "|<<-?(?<end>\\w++)[ \\t]*+\\n(?s:.*?)(?m:^[ \\t]*+\\k<end>[ \\t]*+$)"
            + "|\"(?<text>(?:[^\"\\\\\\n]++|\\\\.)*+)\"|(?<word>[\\w.+-]++)|(?<sign>[{}\\[\\]=:,])");

    private final Source source;
    private final List<Token> tokens = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private int next;

    /** @param sign punctuation; empty for a word or a string */
    private record Token(String sign, String text, int line) {}

    private HclEntries(Source source) {
        this.source = source;
    }

    /** @throws BadFile if the text is not valid */
    static List<Entry> of(Source source) {
        HclEntries parser = new HclEntries(source);
        parser.scan();
        boolean json = parser.accept("{");
        parser.body(List.of(), json ? "}" : "end", 0);
        if (json && !parser.accept("end")) {
            throw parser.unexpected("the end of the file");
        }
        return parser.entries;
    }

    private void scan() {
        String text = source.text();
        Matcher token = TOKEN.matcher(text);
        int line = 1;
        for (int at = 0; at < text.length(); at = token.end()) {
            if (!token.region(at, text.length()).lookingAt()) {
                throw invalid(line, "unexpected character, or an unclosed string or comment");
            }
            if (token.group("skip") == null) {
                tokens.add(new Token(group(token, "sign"), group(token, "text") + group(token, "word"), line));
            }
            line += (int) token.group().chars().filter(letter -> letter == '\n').count();
        }
        tokens.add(new Token("end", "", tokens.isEmpty() ? 1 : tokens.get(tokens.size() - 1).line()));
    }

    private static String group(Matcher token, String name) {
        return token.group(name) == null ? "" : token.group(name);
    }

    private void body(List<String> block, String closing, int depth) {
        while (!accept(closing)) {
            int line = tokens.get(next).line();
            List<String> path = Entry.below(block, word(closing.equals("}") ? "a key or '}'" : "a key"));
            if (!accept("=") && !accept(":")) {
                while (!tokens.get(next).sign().equals("{")) {
                    entries.add(new Entry(path, "", line));
                    path = Entry.below(path, word("'=' or '{'"));
                    limit(path.size(), line);
                }
            }
            value(path, line, depth + 1);
            accept(",");
        }
    }

    private void value(List<String> path, int line, int depth) {
        limit(depth, line);
        if (accept("{")) {
            entries.add(new Entry(path, "", line));
            body(path, "}", depth);
        } else if (accept("[")) {
            entries.add(new Entry(path, "", line));
            while (!accept("]")) {
                value(path, line, depth + 1);
                accept(",");
            }
        } else {
            entries.add(new Entry(path, word("a value"), line));
        }
    }

    private void limit(int depth, int line) {
        if (depth > Entry.MAX_DEPTH) {
            throw invalid(line, "more than " + Entry.MAX_DEPTH + " levels of nesting");
        }
    }

    private String word(String expected) {
        if (!tokens.get(next).sign().isEmpty()) {
            throw unexpected(expected);
        }
        return tokens.get(next++).text();
    }

    private boolean accept(String sign) {
        boolean found = tokens.get(next).sign().equals(sign);
        next += found ? 1 : 0;
        return found;
    }

    private BadFile unexpected(String expected) {
        return invalid(tokens.get(next).line(), "expected " + expected);
    }

    private BadFile invalid(int line, String why) {
        return source.error(line, "invalid HCL or JSON: " + why + ". Pass the file as the product reads it.");
    }
}
