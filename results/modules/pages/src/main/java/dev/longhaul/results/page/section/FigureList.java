package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.RunHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Every registered figure that the run measured, with its definition. */
record FigureList(Configurations run) {
    void write(Section section) {
        RunHeader header = run.facts().header();
        Table table = new Table("Figure", "Configuration", "Value", "Basis");
        List<Prose> definitions = new ArrayList<>();
        for (Figure figure : Figures.all()) {
            List<CellResult> measured = run.all().stream().filter(one -> run.figures(one).get(figure).measured())
                    .toList();
            boolean recovery = figure == Figures.SERVICE_RECOVERY || figure == Figures.REDUNDANCY_RECOVERY;
            for (CellResult one : measured) {
                FigureValue value = run.figures(one).get(figure);
                table.row(FigureText.name(figure, header), run.name(one.cell()),
                        Table.Cell.of(FigureText.value(figure, value), figure.estimate(value).value()),
                        Stream.of(FigureText.basis(figure, value), value.note(),
                                FigureText.stall(figure, run.figures(one)).orElse(""),
                                run.figures(one).coverage(figure).gap(), recovery ? RecoveryText.mark(header) : "")
                                .filter(part -> !part.isEmpty()).collect(Collectors.joining(", ")));
            }
            if (!measured.isEmpty()) {
                definitions.add(Prose.of(FigureText.definition(figure, header)));
            }
        }
        section.list(definitions).table("All figures", table);
    }
}
