package dev.longhaul.results.page.document;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Lays out paragraphs and tables within a fixed number of columns, without dropping any text. */
public final class TerminalText {
    /** The width of a run's output. */
    public static final int WIDTH = 120;
    private static final int GAP = 2;

    private TerminalText() {
    }

    /** Breaks text at spaces and keeps its indent. An overlong word breaks after a comma or hyphen, if it has one. */
    public static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : text.split("\\R", -1)) {
            String rest = paragraph;
            String indent = " ".repeat(Math.min(width / 2, rest.length() - rest.stripLeading().length()));
            while (rest.length() > width) {
                int end = rest.lastIndexOf(' ', width);
                if (end <= 0 || rest.substring(0, end).isBlank()) {
                    int mark = Math.max(rest.lastIndexOf(',', width - 1), rest.lastIndexOf('-', width - 1));
                    end = mark > indent.length() ? mark + 1 : width;
                }
                lines.add(rest.substring(0, end).stripTrailing());
                rest = indent + rest.substring(end).stripLeading();
            }
            lines.add(rest);
        }
        return lines;
    }

    /** A paragraph as wide as a run's output. */
    public static String paragraph(String text) {
        return String.join(System.lineSeparator(), wrap(text, WIDTH));
    }

    /** Aligns rows in columns. If they are too wide, the widest columns shrink and their text wraps. */
    public static String table(List<List<String>> rows, int width) {
        return table(rows, width, width);
    }

    /** @param narrowestLabel the width to which the first column shrinks before any other does */
    static String table(List<List<String>> rows, int width, int narrowestLabel) {
        int[] widths = IntStream.range(0, rows.get(0).size()).map(column -> rows.stream()
                .flatMap(row -> row.get(column).lines()).mapToInt(String::length).max().orElse(1)).toArray();
        while (Arrays.stream(widths).sum() + GAP * (widths.length - 1) > width) {
            int widest = 0;
            for (int column = 1; column < widths.length; column++) {
                widest = widths[column] > widths[widest] ? column : widest;
            }
            widths[widths[0] > narrowestLabel ? 0 : widest]--;
        }
        StringBuilder text = new StringBuilder();
        rows.forEach(row -> append(text, row, widths));
        return text.toString();
    }

    private static void append(StringBuilder text, List<String> row, int[] widths) {
        List<List<String>> cells = IntStream.range(0, widths.length)
                .mapToObj(column -> wrap(row.get(column), widths[column])).toList();
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        for (int line = 0; line < height; line++) {
            StringBuilder one = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String part = line < cells.get(column).size() ? cells.get(column).get(line) : "";
                one.append(part).append(" ".repeat(widths[column] - part.length() + GAP));
            }
            text.append(one.toString().stripTrailing()).append(System.lineSeparator());
        }
    }
}
