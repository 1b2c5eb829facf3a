package dev.longhaul.regions;

import dev.longhaul.text.yaml.ProfileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table as spreadsheets, programs and web pages write it: its fields stand between commas, semicolons, tabs or upright strokes.
 *
 * @param file how errors call it
 * @param comments what lines that begin with {@code #} say, without it
 * @param separator between the fields
 * @param rows the other lines, but for empty ones
 */
public record Sheet(String file, List<String> comments, char separator, List<Row> rows) {
    private static final String SEPARATORS = ",;\t|";
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");
    /** What tells a spreadsheet the separator, in the first line. */
    private static final Pattern TOLD = Pattern.compile("(?i)\\s*\"?sep=(.)\"?\\s*");
    /** What begins a comment, and none of the errors that a spreadsheet shows in a field, nor the name of a column with row numbers. */
    private static final String HASH = "#(?!N/A|REF!|VALUE!|NAME\\?|DIV/0!|NUM!|NULL!|\"?[,;\t]\"?[^,;\t\"])";
    /** Spreadsheets put one with a comma in it in quotes, and separators behind it. */
    private static final Pattern COMMENT = Pattern
            .compile("\\s*(?:\"" + HASH + "(.*)\"|" + HASH + "(.*?))(?:([,;\t])\\3+)?");
    private static final Pattern NUMBER = Pattern.compile("\\d[\\d.,]*\\d");
    /** Bold text and code in Markdown. */
    private static final Pattern EMPHASIS = Pattern.compile("^(\\*\\*|__|`)(.*)\\1$");
    /** A field whose quotes begin and do not end, and one that ends with such. */
    private static final Pattern OPEN = Pattern.compile("^[^\"]*(?:\"[^\"]*\"[^\"]*)*(?:^|[,;\t|])\\s*\"[^\"]*$");
    private static final Pattern CLOSED = Pattern.compile("^[^\"]*\"\\s*(?:[,;\t|]|$)");
    private static final int MOST_BREAKS = 10;
    private static final Pattern NOTHING = Pattern.compile("[\\s,;|\"]*");
    /** Below the head of a table in Markdown. */
    private static final Pattern RULE = Pattern.compile("[\\s|:-]*--[\\s|:-]*");

    /** A line of the file that has fields; lines are counted from 1. */
    public record Row(int line, String text) {}

    public Sheet {
        comments = List.copyOf(comments);
        rows = List.copyOf(rows);
    }

    public static Sheet of(String file, String text) {
        List<String> comments = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        Optional<Character> told = Optional.empty();
        int line = 0;
        int next = 1;
        for (String one : whole(text.lines().toList())) {
            line = next;
            next += 1 + (int) one.chars().filter(c -> c == '\n').count();
            one = one.replace('\n', ' ');
            Matcher comment = COMMENT.matcher(one);
            Matcher separator = TOLD.matcher(one);
            if (line == 1 && separator.matches()) {
                told = Optional.of(separator.group(1).charAt(0));
            } else if (comment.matches()) {
                comments.add((comment.group(1) == null ? comment.group(2) : comment.group(1)).strip());
            } else if (!NOTHING.matcher(one).matches()) {
                rows.add(new Row(line, one));
            }
        }
        char separator = told.orElseGet(() -> separator(rows));
        return new Sheet(file, comments, separator, separator == '|' ? withoutFrame(rows) : rows);
    }

    /** Spreadsheets put a cell with a line break in quotes: its lines are put together again. */
    private static List<String> whole(List<String> lines) {
        List<String> whole = new ArrayList<>();
        for (int line = 0; line < lines.size(); line++) {
            String one = lines.get(line);
            if (one.contains("\"") && OPEN.matcher(one).find()) {
                int end = line + 1;
                while (end < lines.size() && end < line + MOST_BREAKS && !lines.get(end).contains("\"")) {
                    end++;
                }
                if (end < lines.size() && CLOSED.matcher(lines.get(end)).find()) {
                    one = String.join("\n", lines.subList(line, end + 1));
                    line = end;
                }
            }
            whole.add(one);
        }
        return whole;
    }

    /** The one that most lines have equally often. */
    private static char separator(List<Row> rows) {
        char best = SEPARATORS.charAt(0);
        int most = 0;
        int width = 0;
        for (char candidate : SEPARATORS.toCharArray()) {
            Map<Integer, Integer> lines = new HashMap<>();
            for (Row row : rows) {
                if (row.text().indexOf(candidate) < 0) {
                    continue;
                }
                int count = (int) QUOTED.matcher(row.text()).replaceAll("").chars().filter(c -> c == candidate).count();
                if (count > 0) {
                    lines.merge(count, 1, Integer::sum);
                }
            }
            int equal = lines.isEmpty() ? 0 : Collections.max(lines.values());
            int widest = lines.isEmpty() ? 0 : Collections.max(lines.keySet());
            if (equal > most || equal == most && widest > width) {
                best = candidate;
                most = equal;
                width = widest;
            }
        }
        return best;
    }

    private static List<Row> withoutFrame(List<Row> rows) {
        return rows.stream().filter(row -> !RULE.matcher(row.text()).matches())
                .map(row -> new Row(row.line(), row.text().strip().replaceFirst("^\\|", "").replaceFirst("\\|$", "")))
                .toList();
    }

    /**
     * Turns the numbers in fields with a decimal comma into such with a point, if this table has one; all else stays.
     *
     * @param lines of the fields that may have numbers
     * @throws ProfileException if its numbers do not tell which it has
     */
    public UnaryOperator<String> plainNumbers(List<Integer> lines, List<List<String>> fields) {
        return DecimalMark.of(this, lines, fields) == TableNumber.Mark.POINT
                ? UnaryOperator.identity()
                : field -> NUMBER.matcher(field)
                        .replaceAll(number -> number.group().replace(".", "").replace(',', '.'));
    }

    /** The fields of a row, without blanks round them and without the empty ones at its end. */
    public List<String> cells(Row row) {
        List<String> cells = new ArrayList<>();
        FieldReader reader = new FieldReader(row.text(), separator);
        while (reader.more()) {
            try {
                cells.add(separator == '|' ? EMPHASIS.matcher(reader.next()).replaceAll("$2") : reader.next());
            } catch (IllegalArgumentException wrong) {
                throw new ProfileException(file, row.line(), wrong.getMessage());
            }
        }
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return cells;
    }
}
