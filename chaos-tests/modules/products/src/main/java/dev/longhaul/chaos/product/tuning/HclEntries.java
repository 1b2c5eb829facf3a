package dev.longhaul.chaos.product.tuning;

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
    /** It may contain quotes, line breaks and pairs of braces. */
    private static final String INTERPOLATION = "\\$\\{(?:[^{}]++|\\{(?:[^{}]++|\\{[^{}]*+})*+})*+}";
    private static final Pattern JSON_STRING = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"(?=\\s*+[,:}\\]])");
    private static final Pattern TOKEN = Pattern.compile("(?<skip>\\s++|(?:#|//).*+|/\\*(?s:.*?)\\*/)"
            + "|<<-?(?<end>\\w++)[ \\t]*+\\n(?s:.*?)(?m:^[ \\t]*+\\k<end>[ \\t]*+$)"
            + "|\"(?<text>(?:" + INTERPOLATION + "|\\{\\{[^{}\\n]{0,500}+}}|[^\"\\\\\\n]|\\\\.)*+)\""
            + "|(?<word>(?:" + INTERPOLATION + "|" + Source.EXPRESSION + "|[\\w.+$-])++|(?:\\{%|%\\{).*+)"
            + "|(?<sign>[{}\\[\\]=:,])");
    private static final Pattern TEMPLATE = Pattern.compile("^\\$|[$%{]\\{|[{<]%");

    private final Source source;
    private final List<Token> tokens = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private final List<Span> spans = new ArrayList<>();
    private int next;
    private boolean json;

    /** @param sign punctuation; empty for a word or a string */
    private record Token(String sign, String text, int line, int start, int end) {}

    /** A value, or the brace that opens a block. */
    private record Span(List<String> path, Token token) {}

    private HclEntries(Source source) {
        this.source = source;
    }

    /** @throws BadFile if the text is not valid */
    static List<Entry> of(Source source) {
        return parse(source).entries;
    }

    /** Returns the text with a literal at a path. Blocks that it lacks are added. */
    static String with(Source source, List<String> path, String literal) {
        List<Span> spans = parse(source).spans;
        StringBuilder text = new StringBuilder(source.text());
        List<Span> earlier = spans.stream().filter(span -> span.path.equals(path)).toList();
        if (!earlier.isEmpty()) {
            earlier.reversed().forEach(span -> text.replace(span.token.start, span.token.end, literal));
            return text.toString();
        }
        String item = path.getLast() + " = " + literal;
        for (int depth = path.size() - 1; depth > 0; depth--) {
            for (Span span : spans) {
                if (span.path.equals(path.subList(0, depth)) && span.token.sign.equals("{")) {
                    return text.insert(span.token.end, "\n  " + item + "\n").toString();
                }
            }
            item = path.get(depth - 1) + " {\n  " + item + "\n}";
        }
        return text + "\n" + item + "\n";
    }

    private static HclEntries parse(Source source) {
        HclEntries parser = new HclEntries(source);
        parser.scan();
        // A product merges the files of a directory, so the text may be several files of either form.
        while (!parser.accept("end")) {
            parser.json = parser.accept("{");
            if (parser.json) {
                parser.body(List.of(), 0);
            } else {
                parser.item(List.of(), "a key", 0);
            }
        }
        return parser;
    }

    private void scan() {
        String text = source.text();
        Matcher token = TOKEN.matcher(text);
        Matcher string = JSON_STRING.matcher(text);
        int at = 0;
        while (at < text.length()) {
            int line = source.lineAt(at);
            // JSON has no interpolation, so "${" in a password opens nothing.
            if (!tokens.isEmpty() && tokens.get(0).sign().equals("{") && string.region(at, text.length()).lookingAt()) {
                tokens.add(new Token("", string.group(1), line, at, string.end()));
                at = string.end();
                continue;
            }
            if (!token.region(at, text.length()).lookingAt()) {
                throw invalid(line, "unexpected character, or an unclosed string or comment");
            }
            if (token.group("skip") == null) {
                tokens.add(new Token(group(token, "sign"), group(token, "text") + group(token, "word"), line, at,
                        token.end()));
            }
            at = token.end();
        }
        tokens.add(new Token("end", "", tokens.isEmpty() ? 1 : tokens.get(tokens.size() - 1).line(), at, at));
    }

    private static String group(Matcher token, String name) {
        return token.group(name) == null ? "" : token.group(name);
    }

    private void body(List<String> block, int depth) {
        while (!accept("}")) {
            item(block, "a key or '}'", depth);
        }
    }

    private void item(List<String> block, String expected, int depth) {
        int line = tokens.get(next).line();
        if (TEMPLATE.matcher(tokens.get(next).text()).lookingAt() && !json) {
            throw source.template(line);
        }
        List<String> path = Entry.below(block, word(expected));
        if (!accept("=") && !accept(":")) {
            while (!tokens.get(next).sign().equals("{")) {
                String label = word("'=' or '{'");
                add(path, label, line);
                path = Entry.below(path, label);
                limit(path.size(), line);
            }
        }
        value(path, line, depth + 1);
        accept(",");
    }

    private void add(List<String> path, String value, int line) {
        String name = path.get(path.size() - 1);
        entries.add(new Entry(path, value, source, line, json ? "\"" + name + "\": " : name + " = ", new Object()));
    }

    private void value(List<String> path, int line, int depth) {
        limit(depth, line);
        spans.add(new Span(path, tokens.get(next)));
        if (accept("{")) {
            add(path, "", line);
            body(path, depth);
        } else if (accept("[")) {
            add(path, "", line);
            while (!accept("]")) {
                value(path, line, depth + 1);
                accept(",");
            }
        } else {
            add(path, word("a value"), line);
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
