package dev.longhaul.chaos.advice;

import dev.longhaul.chaos.advice.SurvivalText.Cell;
import dev.longhaul.results.report.page.TerminalText;
import java.util.ArrayList;
import java.util.List;

/** Lays out the advice on survival and placement for the console. */
final class SurvivalConsole {
    private static final String INDENT = "  ";

    private final List<String> lines = new ArrayList<>();

    private SurvivalConsole() {
    }

    /** Returns the answer, the tables of lost sites and links, and the changes to the layout. */
    static List<String> lines(Survival survival) {
        SurvivalText text = new SurvivalText(survival);
        LayoutText layout = new LayoutText(survival.layout());
        NetworkText network = new NetworkText(survival.world());
        SurvivalConsole out = new SurvivalConsole();
        out.line(text.headline() + ".");
        out.line(survival.world().name() + ": " + layout.summary() + ".");
        out.line(network.summary());
        text.warnings().forEach(warning -> out.line("Warning: " + warning));
        network.warning().ifPresent(warning -> out.line("Warning: " + warning));
        out.table(text.sites());
        out.indented(text.siteLegend());
        if (!layout.reason().isEmpty()) {
            out.heading(layout.reason());
            layout.changes().forEach(out::indented);
            out.indented(layout.conditions());
            if (!layout.manual().isEmpty()) {
                out.indented(layout.manual());
                out.indented(INDENT + LayoutText.MANUAL);
            }
        }
        if (!survival.linkOutcomes().isEmpty()) {
            out.heading(text.linkSummary());
            out.table(text.links());
            out.indented(text.linkLegend());
            out.indented(text.linkNote());
        }
        out.heading("How to read the figures");
        text.method().forEach(out::indented);
        out.heading("Placement");
        out.indented(PlacementText.BASIS);
        new PlacementText(survival.world()).sentences().forEach(out::indented);
        return out.lines;
    }

    private void heading(String text) {
        lines.add("");
        line(text);
    }

    private void indented(String text) {
        if (!text.isEmpty()) {
            line(INDENT + text);
        }
    }

    private void line(String text) {
        lines.addAll(TerminalText.wrap(text, TerminalText.WIDTH));
    }

    private void table(List<List<Cell>> rows) {
        List<List<String>> cells = rows.stream()
                .map(row -> row.stream().map(cell -> (cell.text() + "\n" + cell.note()).strip()).toList()).toList();
        lines.add("");
        TerminalText.table(cells, TerminalText.WIDTH - INDENT.length()).lines().forEach(this::indented);
    }
}
