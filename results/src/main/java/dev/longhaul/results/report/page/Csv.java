package dev.longhaul.results.report.page;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** Rows of a spreadsheet (RFC 4180), in which a text stays one: {@code =1+1} is shown as it is, behind an apostrophe. */
@API(status = API.Status.INTERNAL)
public final class Csv {
    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9.]+([eE][-+]?[0-9]+)?");
    /** How spreadsheets tell a formula; some take the wide forms of its signs, too. */
    private static final Pattern FORMULA = Pattern.compile("(?s)[=+@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20-].*");
    private static final Pattern QUOTED = Pattern.compile("(?s).*[\",\r\n].*");

    private Csv() {
    }

    /** With the end of its line. */
    public static String row(List<String> fields) {
        return fields.stream().map(Csv::field).collect(Collectors.joining(",", "", "\r\n"));
    }

    private static String field(String text) {
        String shown = FORMULA.matcher(text).matches() && !NUMBER.matcher(text).matches() ? "'" + text : text;
        return QUOTED.matcher(shown).matches() ? '"' + shown.replace("\"", "\"\"") + '"' : shown;
    }
}
