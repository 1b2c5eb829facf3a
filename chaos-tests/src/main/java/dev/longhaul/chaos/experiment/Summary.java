package dev.longhaul.chaos.experiment;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Schedules;
import dev.longhaul.results.measure.WorldWrites;
import dev.longhaul.results.measure.summary.ScenarioFigures;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.report.Report;
import dev.longhaul.results.report.page.Status;
import dev.longhaul.results.report.page.TerminalText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The results of a run for the console, at most 120 columns wide. The report has the rest. */
public final class Summary {
    private static final String NEWLINE = System.lineSeparator();

    private Summary() {
    }

    /** The tables of a run: key figures, and where they apply, write downtime by fault and fault schedules. */
    public static String of(Analysis analysis) {
        FigureTables figures = new FigureTables(analysis);
        // Schedules measure no setting, so its verdict would always be "Not enough data".
        String main = ScenarioFigures.onlySchedules(analysis) ? "" : figures.main() + missingLeaders(analysis);
        List<ScenarioFigures> scenarios = ScenarioFigures.of(analysis);
        return Stream.of(main, figures.downtime(), figures.recovery(), figures.dataSize(),
                ScenarioFigures.onlySchedules(analysis) ? "" : figures.projects(),
                schedules(analysis.run().header(), Schedules.of(analysis)),
                table(ScenarioTables.faults(analysis.run(), scenarios)), table(ServedTable.of(analysis.run())),
                table(ScenarioTables.clientRegions(analysis.run(), scenarios)))
                .filter(table -> !table.isEmpty())
                .collect(Collectors.joining(NEWLINE));
    }

    /** The time to leader and the verdict of these configurations. */
    public static String of(List<CellResult> cells) {
        List<List<String>> rows = new ArrayList<>(
                List.of(List.of("Configuration", "Median time to leader", "Verdict")));
        cells.forEach(cell -> rows
                .add(List.of(cell.cell().label(), FigureTables.median(cell.timeToLeader()),
                        FigureTables.verdict(Status.of(cell)))));
        return table(rows);
    }

    /** The end of a command's output: tables, problems, the recommendation, and last the line that scripts read. */
    @API(status = API.Status.INTERNAL)
    public static String ending(Analysis analysis, Path report) {
        List<String> lines = new ArrayList<>(List.of(of(analysis)));
        String headline = Report.headline(analysis);
        HarnessFailure.summary(analysis.run().header()).or(() -> Unmeasured.told(analysis))
                .filter(problem -> !headline.contains(problem)).map(TerminalText::paragraph).ifPresent(lines::add);
        Path decision = report.resolveSibling(Report.DECISION);
        if (Files.exists(decision)) {
            lines.add("decision page: " + decision.toAbsolutePath().normalize());
        }
        Path testRecord = report.resolveSibling(Report.RECORD);
        if (Files.exists(testRecord)) {
            lines.add("test record: " + testRecord.toAbsolutePath().normalize());
        }
        lines.add(TerminalText.paragraph("Result: " + headline));
        lines.add("report: " + report.toAbsolutePath().normalize());
        return String.join(NEWLINE, lines);
    }

    private static String missingLeaders(Analysis analysis) {
        StringBuilder text = new StringBuilder();
        for (RunHeader.WorldRecord world : analysis.run().header().worlds()) {
            List<String> regions = WorldWrites.leadersMissing(world,
                    analysis.cells().stream().filter(cell -> cell.cell().world().equals(world.name()))
                            .flatMap(cell -> cell.writes().stream()).toList());
            if (!regions.isEmpty()) {
                text.append(TerminalText.paragraph("In " + world.name() + ", write latency was not measured with the"
                        + " leader in " + String.join(" or ", regions) + ".")).append(NEWLINE);
            }
        }
        return text.toString();
    }

    private static String schedules(RunHeader header, List<Schedules> schedules) {
        if (schedules.isEmpty()) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Fault schedules", "Run", "Unsafe", "Invalid", "Never ready", "No recovery",
                "Time without a leader"));
        for (Schedules played : schedules) {
            rows.add(List.of(header.label(played.cell()), Long.toString(played.unsafe().n()), hits(played.unsafe()),
                    hits(played.invalid()), hits(played.unready()), hits(played.unrecovered()),
                    header.compose(played.cell()) ? "-" : Numbers.percent(played.leaderless())));
        }
        return table(rows);
    }

    private static String hits(Proportion share) {
        return share.n() == 0 ? "-" : share.hits() + "/" + share.n();
    }

    private static String table(List<List<String>> rows) {
        return rows.isEmpty() ? "" : TerminalText.table(rows, TerminalText.WIDTH);
    }
}
