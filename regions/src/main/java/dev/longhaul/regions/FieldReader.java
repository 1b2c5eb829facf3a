package dev.longhaul.regions;

import java.util.Optional;

/** Takes the fields of one line of separated text off it, from the left (RFC 4180, but a field ends with its line). */
public final class FieldReader {
    private static final char QUOTE = '"';

    private final String text;
    private final char separator;
    private int at;
    private boolean more = true;

    public FieldReader(String text, char separator) {
        this.text = text;
        this.separator = separator;
    }

    /** Whether there is another field; behind a last separator there is an empty one. */
    public boolean more() {
        return more;
    }

    /**
     * The next field without the blanks round it.
     *
     * @throws IllegalArgumentException if its quotes do not end, or end before the field does
     */
    public String next() {
        int start = at;
        skipBlanks();
        if (at < text.length() && text.charAt(at) == QUOTE) {
            String field = quoted();
            skipBlanks();
            if (at < text.length() && text.charAt(at) != separator) {
                throw new IllegalArgumentException("unexpected text '" + text.substring(at)
                        + "' after the closing quote. To put a quote inside a quoted field, write it twice.");
            }
            skipSeparator();
            return field;
        }
        int end = text.indexOf(separator, start);
        at = end < 0 ? text.length() : end;
        String field = text.substring(start, at).strip();
        skipSeparator();
        return field;
    }

    /** All that is left, separators and quotes and all, or what one pair of quotes round all of it holds. */
    public String rest() {
        String left = text.substring(at).strip();
        more = false;
        return whole(left).orElse(left);
    }

    private Optional<String> whole(String left) {
        try {
            FieldReader reader = new FieldReader(left, separator);
            String field = reader.next();
            return reader.more() ? Optional.empty() : Optional.of(field);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private String quoted() {
        StringBuilder field = new StringBuilder();
        for (at++; at < text.length(); at++) {
            if (text.charAt(at) != QUOTE) {
                field.append(text.charAt(at));
            } else if (at + 1 < text.length() && text.charAt(at + 1) == QUOTE) {
                field.append(QUOTE);
                at++;
            } else {
                at++;
                return field.toString().strip();
            }
        }
        throw new IllegalArgumentException("a quoted field is not closed. Add the closing quote on the same line.");
    }

    private void skipBlanks() {
        while (at < text.length() && text.charAt(at) != separator && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private void skipSeparator() {
        more = at < text.length();
        at++;
    }
}
