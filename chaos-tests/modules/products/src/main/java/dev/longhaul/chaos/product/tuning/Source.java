package dev.longhaul.chaos.product.tuning;

import dev.longhaul.text.BadFile;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A text that may configure a product: a file, a command line or a part of one. It may contain secrets. */
public final class Source {
    /** An expression of Go, Jinja or ERB templates. */
    static final String EXPRESSION = "\\{\\{[^{}\\n]{0,500}+}}|<%[^%\\n]{0,500}+%>";
    /** Where a key should start, a template can add or remove any setting. */
    static final Pattern DIRECTIVE = Pattern.compile("(?m)^[ \\t]*+(?:\\{\\{|\\{%|<%|%\\{)");
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*+[;!].*|(?<!\\S)(?:#|//).*");
    private static final Pattern VALUE = Pattern
            .compile("(\"[\\w-]*+\")|\"[^\"\\n]*+\"|'[^'\\n]*+'|(?<==)(?! *+(?:true|\\{)).++");

    private final String name;
    private final String text;
    private final int firstLine;
    private final boolean keepsLines;
    private int[] lineBreaks;
    private YamlTree yaml;

    /** @param name what messages call it */
    public Source(String name, String text) {
        this(name, text.replace("\r\n", "\n"), 1, true);
    }

    private Source(String name, String text, int firstLine, boolean keepsLines) {
        this.name = name;
        this.text = text;
        this.firstLine = firstLine;
        this.keepsLines = keepsLines;
    }

    /** Returns an environment variable. One that holds a whole document is that document. */
    public static Source variable(String name, String value) {
        return new Source(name, value.matches("(?s).*[{\n].*") && !value.startsWith("${")
                ? value
                : name + "='" + value.replace("'", "'\\''") + "'");
    }

    /** Returns the same text at a place that has no line numbers. */
    public Source at(String place) {
        return new Source(place, text, 0, false);
    }

    /**
     * Returns a text inside this one.
     *
     * @param line of the file
     * @param literal whether its line breaks are those of the file, and not escapes
     */
    Source part(String part, int line, boolean literal) {
        return new Source(name, part.replace("\r\n", "\n"), line, keepsLines && literal);
    }

    Source with(String other) {
        return part(other, firstLine, true);
    }

    public String name() {
        return name;
    }

    String text() {
        return text;
    }

    /** The text without what looks like a comment, on the same lines. For use where the language is not known. */
    String code() {
        return COMMENT.matcher(text).replaceAll("");
    }

    /** Keeps the keys of a text that cannot be parsed, so that no value decides whose file it is. */
    Source withoutValues() {
        return with(VALUE.matcher(text).replaceAll("$1"));
    }

    /** @throws BadFile if the text is not YAML */
    YamlTree yaml() {
        if (yaml == null) {
            yaml = YamlTree.of(this);
        }
        return yaml;
    }

    /** Returns the line of the file for a line of this text. Both count from 1. */
    int line(int own) {
        return keepsLines ? firstLine + own - 1 : firstLine;
    }

    int lineAt(int offset) {
        if (lineBreaks == null) {
            lineBreaks = IntStream.range(0, text.length()).filter(at -> text.charAt(at) == '\n').toArray();
        }
        int index = Arrays.binarySearch(lineBreaks, offset);
        return line(index < 0 ? -index : index + 1);
    }

    /** Returns the error for the first line that starts with a template directive. */
    Optional<BadFile> directive() {
        return DIRECTIVE.matcher(text).results().findFirst().map(match -> template(lineAt(match.start())));
    }

    BadFile template(int line) {
        return error(line, "this line has an unresolved template variable, which could change a setting. Render the"
                + " template, and pass the result. For a Helm chart, pass the output of 'helm template'.");
    }

    BadFile error(int line, String message) {
        return new BadFile(place(line) + ": " + message);
    }

    String place(int line) {
        return line == 0 ? name : name + ":" + line;
    }
}
