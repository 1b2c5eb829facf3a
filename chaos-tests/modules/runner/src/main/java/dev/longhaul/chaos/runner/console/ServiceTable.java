package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.FaultRow.Target;
import dev.longhaul.results.figure.run.Targets;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.ServiceText;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the figures of a Compose project for the console, with one row per region and service. */
final class ServiceTable {
    private ServiceTable() {
    }

    static String of(Facts facts, CellResult result) {
        Targets project = result.targets();
        FigureSet figures = facts.figures(result.cell());
        List<List<String>> rows = new ArrayList<>(List.of(List.of("Write downtime in " + facts.label(result.cell()),
                "Kill or region loss", "Partition", "Longest recovery")));
        for (Target target : project.targets()) {
            Sample recovery = Targets.pooled(project.of(target), FaultRow::recoveryTime);
            rows.add(Stream.of((target.wholeRegion() ? "" : "  ") + target.name(),
                    downtime(project, target, ServiceText.takeDown(target)),
                    downtime(project, target, TrialKind.CUT_OFF),
                    recovery.isEmpty() ? "-" : Words.longest(recovery)).map(text -> text.replace('–', '-')).toList());
        }
        String latency = figures.writeLatencies().stream()
                .map(route -> route.client() + " " + Words.middle(route.latency())).collect(Collectors.joining(", "));
        return TerminalText.table(rows, TerminalText.WIDTH) + Stream
                .of(latency.isEmpty() ? "" : "Median write latency: " + latency + ".",
                        ServiceText.otherFigures(figures).stream()
                                .map(figure -> figure.label() + ": " + FigureText.terminal(figure, figures) + ".")
                                .collect(Collectors.joining(" ")),
                        ProbeText.connections(facts, figures),
                        "Lost writes: " + ServiceText.lostWrites(figures) + ". Stale reads: "
                                + ServiceText.staleReads(figures) + ".",
                        (Words.sentence(ServiceText.singlePoints(project)) + ". " + ServiceText.lowerBound(project))
                                .strip())
                .filter(line -> !line.isEmpty()).map(line -> TerminalText.paragraph(line) + System.lineSeparator())
                .collect(Collectors.joining());
    }

    private static String downtime(Targets project, Target target, TrialKind kind) {
        String reads = ServiceText.readDowntime(project, target, kind);
        return ServiceText.downtime(project, target, kind) + (reads.isEmpty() ? "" : " (" + reads + ")");
    }
}
