package dev.longhaul.chaos.tool.advice;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * One paragraph of the advice. The console, the page and advice.json show the same ones.
 *
 * @param scope the product or topology that it is about, if there are several; otherwise empty
 * @param lines text to copy, such as the lines to change or a command
 */
record Statement(Part part, Weight weight, String scope, String text, List<String> lines) {
    /** The lines for single topologies stay below their answer. */
    static final Comparator<Statement> ORDER = Comparator
            .comparing(one -> one.part == Part.TOPOLOGY ? Part.ANSWER : one.part);

    /** In the order of the console. */
    enum Part {
        READ,
        ASSUMED,
        UNUSED,
        /** A doubt about the input. */
        WARNING,
        ANSWER,
        /** The answer for one of several topologies. */
        TOPOLOGY,
        REASON,
        PRICE,
        /** A problem that the answer does not solve. */
        CAVEAT,
        NEXT;

        /** The console separates the input, the answers, their reasons and the next steps. */
        int block() {
            return (int) Stream.of(ANSWER, REASON, NEXT).filter(first -> compareTo(first) >= 0).count();
        }
    }

    /** If the console is full, it leaves the lowest weights to the page. */
    enum Weight {
        ESSENTIAL,
        HIGH,
        LOW
    }

    Statement {
        lines = List.copyOf(lines);
    }

    static Statement of(Part part, String text) {
        return of(part, text, List.of());
    }

    static Statement of(Part part, String text, List<String> lines) {
        return new Statement(part, Weight.ESSENTIAL, "", text, lines);
    }

    Statement weighing(Weight other) {
        return new Statement(part, other, scope, text, lines);
    }

    Statement about(String subject) {
        return new Statement(part, weight, subject, text, lines);
    }

    String scopedText() {
        return scope.isEmpty() ? text : scope + ": " + text;
    }
}
