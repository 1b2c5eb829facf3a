package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;

/** One figure of one product. The first screen shows it with a short note, and its section with the details. */
final class Answer {
    static final String NOT_MEASURED = Value.NOT_MEASURED;

    final String text;
    private final boolean known;
    private final List<String> details = new ArrayList<>();
    private String brief = "";
    private String figure = "";
    private String terse = "";
    private Status status;
    private Status markStatus;
    private String mark = "";

    private Answer(String text, boolean known) {
        this.text = text;
        this.known = known;
    }

    static Answer of(String text) {
        return new Answer(Words.sentence(text), true);
    }

    /** Returns an answer that starts with a user's name, whose case must not change. */
    static Answer names(String text) {
        return new Answer(text, true);
    }

    static Answer missing(String text) {
        return new Answer(text, false);
    }

    /** Returns the median, or the range where the median would be a value that no trial came near. */
    static String typical(Sample sample) {
        return Assessment.bimodal(sample)
                ? Numbers.duration(sample.min().orElseThrow()) + " to " + Words.longest(sample)
                : Words.middle(sample);
    }

    Answer brief(String note) {
        brief = note;
        return this;
    }

    Answer detail(String note) {
        details.add(note);
        return this;
    }

    /** Sets what the console prints after the figure. */
    Answer terse(String suffix) {
        terse = suffix;
        return this;
    }

    Answer figure(String name) {
        figure = name;
        return this;
    }

    /** Marks the figure with a status, if the condition holds. */
    Answer flag(boolean condition, Status flag) {
        status = condition ? flag : status;
        return this;
    }

    /** Says on the first screen which limit was missed. */
    Answer mark(Status shown, String missed) {
        markStatus = shown;
        mark = missed;
        return this;
    }

    boolean isInformative() {
        return !text.equals(NOT_MEASURED) || markStatus != null;
    }

    private Value bare(Cell cell) {
        Value value = (known ? Value.of(text) : Value.missing(text)).status(status);
        return figure.isEmpty() ? value : value.figure(figure, cell);
    }

    Value brief(Cell cell) {
        Value value = bare(cell).note(brief).terse(terse);
        return markStatus == null ? value : value.mark(markStatus, mark);
    }

    Value detailed(Cell cell) {
        Value value = bare(cell);
        details.forEach(value::note);
        return value;
    }
}
