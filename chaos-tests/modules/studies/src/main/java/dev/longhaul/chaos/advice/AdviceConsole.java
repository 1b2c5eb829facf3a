package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.ProductFamily.Snippet;
import dev.longhaul.chaos.advice.SurvivalText.Cell;
import dev.longhaul.results.report.page.TerminalText;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Prints the answers and their main reasons. The page has the rest. */
record AdviceConsole(Consumer<String> out) {
    private static final String INDENT = "  ";

    void print(Survival survival, TimeoutAdvice timeouts) {
        SurvivalText text = new SurvivalText(survival);
        LayoutText layout = new LayoutText(survival.layout());
        NetworkText network = new NetworkText(survival.world());
        line(0, text.headline() + ".");
        layout.changes().stream().limit(1).forEach(change -> line(0, change));
        timeouts.answers().forEach(answer -> line(0, answer));
        Stream.concat(text.warnings().stream(), Stream.concat(network.warning().stream(), timeouts.warning().stream()))
                .forEach(warning -> line(0, "Warning: " + warning));
        heading(survival.world().name() + ": " + layout.summary() + ".");
        table(text.sites());
        Stream.of(text.siteCaption(), network.summary(), layout.reason(), text.linkSummary())
                .forEach(sentence -> line(1, sentence));
        for (FamilyAdvice advice : timeouts.families()) {
            FamilyText family = new FamilyText(advice);
            heading(family.heading());
            family.reasons().forEach(reason -> line(1, reason));
            family.warnings().forEach(warning -> line(1, "Warning: " + warning));
            timeouts.snippets(family).forEach(this::snippet);
        }
    }

    void heading(String text) {
        out.accept("");
        line(0, text);
    }

    void line(int depth, String text) {
        if (!text.isEmpty()) {
            TerminalText.wrap(INDENT.repeat(depth) + text, TerminalText.WIDTH).forEach(out);
        }
    }

    /** Text to copy is never wrapped. */
    void snippet(Snippet snippet) {
        line(1, snippet.instruction());
        snippet.text().lines().forEach(line -> out.accept(INDENT.repeat(2) + line));
    }

    private void table(List<List<Cell>> rows) {
        List<List<String>> cells = Stream.concat(
                Stream.of(rows.get(0).stream().map(cell -> (cell.text() + "\n" + cell.note()).strip()).toList()),
                rows.stream().skip(1).map(row -> row.stream().map(Cell::text).toList())).toList();
        TerminalText.table(cells, TerminalText.WIDTH - INDENT.length()).lines().forEach(line -> line(1, line));
    }
}
