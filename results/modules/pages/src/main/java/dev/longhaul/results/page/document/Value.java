package dev.longhaul.results.page.document;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A cell of a {@link Grid}: a figure or label in bold, with optional notes, status, bar and link. */
public final class Value {
    public static final String NOT_MEASURED = "Not measured";
    private final String text;
    private final List<String> notes = new ArrayList<>();
    private Status status;
    private Status markStatus;
    private String mark = "";
    private double magnitude = Double.NaN;
    private String link = "";
    private String terse = "";
    private String figure = "";
    private boolean highlighted;
    private boolean missing;
    private boolean indented;

    private Value(String text) {
        this.text = text;
    }

    public static Value of(String text) {
        return new Value(text);
    }

    /** Returns a grayed-out cell, such as "Not measured". */
    public static Value missing(String text) {
        Value value = new Value(text);
        value.missing = true;
        return value;
    }

    /** Returns the median of a sample of times, with a bar. The note gives n and the 95% CI, if n allows one. */
    public static Value median(Sample sample) {
        if (sample.isEmpty()) {
            return missing(NOT_MEASURED);
        }
        Quantile median = sample.median().orElseThrow();
        String interval = Words.interval(median);
        return of(Words.middle(sample)).bar(median.value())
                .note("n = " + Numbers.count(sample.n()) + (interval.isEmpty() ? "" : ", CI " + interval));
    }

    /** Adds a line of small text; an empty note is ignored. */
    public Value note(String note) {
        if (!note.isEmpty()) {
            notes.add(note);
        }
        return this;
    }

    /** Sets what the console, which has no room for notes, prints after the text: "n=9". */
    public Value terse(String suffix) {
        terse = suffix;
        return this;
    }

    /** Puts the status symbol before the text, and colors the cell. */
    public Value status(Status shown) {
        status = shown;
        return this;
    }

    /** Adds a last line that says which limit was missed, and leaves the figure itself unmarked. */
    public Value mark(Status shown, String missed) {
        markStatus = shown;
        mark = shown.symbol() + " " + missed;
        return this;
    }

    private List<String> lines() {
        return Stream.concat(notes.stream(), Stream.of(mark).filter(line -> !line.isEmpty())).toList();
    }

    /** Sets the length of the bar, in any unit. A grid that {@link Grid#bars() has bars} scales them. */
    public Value bar(double length) {
        magnitude = length;
        return this;
    }

    /** Links the text to the element with this id. The document drops the link if no element has the id. */
    public Value link(String id) {
        link = id;
        return this;
    }

    /** Outlines the cell as the recommendation. */
    public Value highlight(boolean on) {
        highlighted = on;
        return this;
    }

    /** Indents a row's label, to show that it belongs to the row above. */
    public Value indent(boolean on) {
        indented = on;
        return this;
    }

    /** Names the figure in a {@code data-figure} attribute, so that a test can check it against the raw files. */
    public Value figure(String name, Cell cell) {
        figure = name + " " + cell.label();
        return this;
    }

    /** Returns the bold text, with its symbol. */
    public String text() {
        return status == null ? text : status.symbol() + " " + text;
    }

    /** Returns the text with its notes. A phone shows it in each cell, in place of the column's heading. */
    String label() {
        return text() + (lines().isEmpty() ? "" : " (" + String.join("; ", lines()) + ")");
    }

    String terminal() {
        if (missing && text.equals(NOT_MEASURED)) {
            return "-";
        }
        boolean isMark = terse.isEmpty() || !Character.isLetter(terse.charAt(0));
        return text() + (isMark ? "" : " ") + terse;
    }

    double magnitude() {
        return magnitude;
    }

    String cssClass() {
        return ((status == null ? "" : status.key().replace('_', '-')) + (highlighted ? " pick" : "")
                + (missing ? " missing" : "")
                + (indented ? " sub" : ""))
                .strip();
    }

    /** Writes the content of the cell. A bar of length {@code full} fills the cell; NaN draws no bar. */
    void html(Html html, double full) {
        html.link(link, () -> html.open("b", "data-figure", figure).textWithOptions(text()).close("b"));
        notes.stream().limit(1).forEach(note -> html.raw(" ").add("small", note));
        // After the first note, so that the bars of a row line up and a compact cell keeps its note beside the figure.
        if (full > 0 && magnitude >= 0) {
            html.add("span", "", "class", "bar", "style", "width:" + Math.round(100 * magnitude / full) + "%");
        }
        notes.stream().skip(1).forEach(note -> html.raw(" ").add("small", note));
        if (markStatus != null) {
            html.raw(" ").add("small", mark, "class", "mark " + markStatus.key().replace('_', '-'));
        }
    }

    String markdown() {
        String main = Markdown.escape(text());
        return (highlighted ? "**" + main + "**" : main)
                + (lines().isEmpty() ? "" : " (" + Markdown.escape(String.join("; ", lines())) + ")");
    }
}
