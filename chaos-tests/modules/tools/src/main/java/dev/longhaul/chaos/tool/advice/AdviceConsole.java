package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.tool.advice.Statement.Part;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Fits the advice on one screen. What does not fit is left to the page. */
final class AdviceConsole {
    /** With the line that names the page. */
    static final int MOST_LINES = 25;
    /** Earlier output may take the rest of the screen. */
    private static final int LEAST_LINES = 18;
    private static final String INDENT = "  ";

    private AdviceConsole() {
    }

    /** @param printed how many lines the screen already has */
    static List<String> lines(List<Statement> all, int printed) {
        int room = Math.max(LEAST_LINES, MOST_LINES - printed) - 1;
        List<Statement> shown = new ArrayList<>(all);
        List<String> lines = render(shown, 0);
        while (lines.stream().mapToInt(line -> 1 + Math.max(0, line.length() - 1) / TerminalText.WIDTH).sum() > room) {
            shown.remove(leastImportant(shown));
            lines = render(shown, all.size() - shown.size());
        }
        return lines;
    }

    /** Of equal weights, the part with the most statements gives up its last one. Answers stay longest. */
    private static int leastImportant(List<Statement> shown) {
        return IntStream.range(0, shown.size()).boxed()
                .max(Comparator.comparing((Integer at) -> shown.get(at).weight())
                        .thenComparing(at -> shown.stream().filter(one -> one.part() == shown.get(at).part()).count())
                        .thenComparing(at -> shown.get(at).part() != Part.ANSWER).thenComparing(at -> at))
                .orElseThrow();
    }

    private static List<String> render(List<Statement> shown, int omitted) {
        List<String> lines = new ArrayList<>();
        Statement previous = null;
        for (Statement statement : joined(shown)) {
            if (previous != null && previous.part().block() != statement.part().block()) {
                lines.add("");
            }
            boolean first = previous == null || previous.part() != statement.part();
            lines.addAll(TerminalText.wrap(labeled(statement, first), TerminalText.WIDTH));
            // Text to copy is never wrapped.
            statement.lines().forEach(line -> lines.add(INDENT + line));
            previous = statement;
        }
        if (omitted > 0) {
            lines.add("The page has " + Words.count(omitted, "more remark", "more remarks") + ".");
        }
        return lines;
    }

    /** The reasons on one subject form one paragraph, and so do its prices. */
    private static List<Statement> joined(List<Statement> statements) {
        List<Statement> joined = new ArrayList<>();
        for (Statement next : statements) {
            Statement last = joined.isEmpty() ? next : joined.get(joined.size() - 1);
            if (!joined.isEmpty() && last.part() == next.part() && last.scope().equals(next.scope())
                    && (next.part() == Part.REASON || next.part() == Part.PRICE)) {
                joined.set(joined.size() - 1,
                        Statement.of(next.part(), last.text() + " " + next.text()).about(next.scope()));
            } else {
                joined.add(next);
            }
        }
        return joined;
    }

    private static String labeled(Statement statement, boolean first) {
        String end = (statement.scope().isEmpty() ? "" : " (" + statement.scope() + ")") + ": " + statement.text();
        return switch (statement.part()) {
            case WARNING, CAVEAT -> "Warning" + end;
            case REASON -> "Why" + end;
            case PRICE -> "Price" + end;
            case NEXT -> first ? "Next" + end : statement.scopedText();
            case TOPOLOGY -> INDENT + statement.text();
            default -> statement.scopedText();
        };
    }
}
