package dev.longhaul.results.page.document;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes CSV rows (RFC 4180). An apostrophe keeps a spreadsheet from running text such as {@code =1+1}. */
public final class Csv {
    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9.]+([eE][-+]?[0-9]+)?");
    /** The first characters of a formula; some spreadsheets also accept their full-width forms. */
    private static final Pattern FORMULA = Pattern.compile("(?s)[=+@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20-].*");
    private static final Pattern QUOTED = Pattern.compile("(?s).*[\",\r\n].*");

    private Csv() {
    }

    /** Returns one row, with its line ending. */
    public static String row(List<String> fields) {
        return fields.stream().map(Csv::field).collect(Collectors.joining(",", "", "\r\n"));
    }

    private static String field(String text) {
        String shown = FORMULA.matcher(text).matches() && !NUMBER.matcher(text).matches() ? "'" + text : text;
        return QUOTED.matcher(shown).matches() ? '"' + shown.replace("\"", "\"\"") + '"' : shown;
    }
}
