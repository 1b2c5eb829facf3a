package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.FailedWrites;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Schedules;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.page.document.PageFiles;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.run.Headline;
import dev.longhaul.results.page.section.ApplicationTables;
import dev.longhaul.results.page.section.ApplicationText;
import dev.longhaul.results.page.section.DiskSection;
import dev.longhaul.results.page.section.DistanceSection;
import dev.longhaul.results.page.section.ProcedureText;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.EndingText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.ResumeCommand;
import dev.longhaul.results.page.text.SystemNotes;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.page.text.UnfinishedRun;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.HarnessFailure;
import dev.longhaul.results.record.MergedParts;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of a run for the console, at most 120 columns wide. The report has the rest. */
public final class Summary {
    private static final String NEWLINE = System.lineSeparator();

    private Summary() {
    }

    /** The tables of a run: key figures, and where they apply, write downtime by fault and fault schedules. */
    public static String of(Analysis analysis) {
        return of(new Facts(analysis), true);
    }

    private static String of(Facts facts, boolean verbose) {
        Analysis analysis = facts.analysis;
        ApplicationText application = new ApplicationText(facts);
        if (application.isWholeRun()) {
            return Stream.of(application(application), limits(facts, false), objectives(facts, false))
                    .filter(part -> !part.isEmpty()).collect(Collectors.joining(NEWLINE)).stripTrailing() + NEWLINE;
        }
        ProcedureText procedures = new ProcedureText(facts);
        FigureTables figures = new FigureTables(facts, verbose);
        if (procedures.isWholeRun()) {
            return Stream.of(figures.main(), procedures(procedures), disks(facts),
                    application(application), limits(facts, false), objectives(facts, false))
                    .filter(part -> !part.isEmpty()).collect(Collectors.joining(NEWLINE));
        }
        String main = figures.main()
                + (ScenarioFigures.onlySchedules(analysis.figures()) ? "" : leaderRegions(facts) + failedWrites(facts));
        List<ScenarioFigures> scenarios = ScenarioFigures.of(analysis.figures());
        return Stream.of(main, ScenarioFigures.onlySchedules(analysis.figures()) ? "" : figures.elections(),
                figures.downtime(), figures.tolerance(), figures.recovery(), figures.dataSize(),
                ScenarioFigures.onlySchedules(analysis.figures()) ? "" : figures.projects(),
                schedules(analysis.run().header(), Schedules.of(analysis.figures()), scenarios),
                table(ScenarioTables.faults(analysis.run(), scenarios)), ServedTable.restarts(analysis.run()),
                table(ServedTable.of(analysis.run())),
                table(ScenarioTables.clientRegions(analysis.run(), scenarios)), procedures(procedures),
                disks(facts),
                application(application), figures.brief() ? "" : limits(facts, false),
                figures.brief() ? "" : objectives(facts, false))
                .filter(table -> !table.isEmpty())
                .collect(Collectors.joining(NEWLINE))
                + (figures.brief() ? limits(facts, true) + objectives(facts, true) : "");
    }

    /** The end of a command's output: tables, problems, the recommendation, and last the line that scripts read. */
    public static String ending(Analysis analysis, Path report) {
        return ending(analysis, report, false);
    }

    /** @param verbose whether to add the definitions and the secondary tables */
    public static String ending(Analysis analysis, Path report, boolean verbose) {
        Facts facts = new Facts(analysis);
        List<String> lines = new ArrayList<>(List.of(of(facts, verbose)));
        String headline = ascii(Headline.of(facts));
        HarnessFailure.summary(analysis.run().header()).or(() -> Unmeasured.told(analysis))
                .filter(problem -> !headline.contains(problem)).map(TerminalText::paragraph).ifPresent(lines::add);
        if (!facts.distances().isEmpty()) {
            lines.add(TerminalText.paragraph("Longest RTT: " + ascii(DistanceSection.summary(facts))));
        }
        lines.addAll(gaps(analysis.run()));
        SystemNotes.of(facts, RunEvent.Note.Kind.WARNING)
                .forEach(note -> lines.add(TerminalText.paragraph("Warning: " + note)));
        CureLines.retest(facts, report.resolveSibling("")).ifPresent(lines::add);
        lines.addAll(CureLines.cures(facts));
        exitReason(facts).ifPresent(lines::add);
        Path decision = report.resolveSibling(PageFiles.DECISION);
        if (Files.exists(decision)) {
            lines.add("decision page: " + decision.toAbsolutePath().normalize());
        }
        Path testRecord = report.resolveSibling(PageFiles.RECORD);
        if (Files.exists(testRecord)) {
            lines.add("test record: " + testRecord.toAbsolutePath().normalize());
        }
        // A wrapped command could not be pasted.
        ResumeCommand.ofStopped(analysis.run())
                .ifPresent(command -> lines.add("To run the missing trials:" + NEWLINE + "  " + command));
        lines.add(TerminalText.paragraph("Result: " + headline));
        lines.add("report: " + report.toAbsolutePath().normalize());
        return String.join(NEWLINE, lines);
    }

    /** Returns a paragraph for exit code 2, 3 or 4. */
    public static Optional<String> exitReason(Facts facts) {
        return EndingText.of(facts).map(text -> TerminalText.paragraph(ascii(text)));
    }

    /** Returns a paragraph for each reason why a run is incomplete. */
    public static List<String> gaps(Run run) {
        return Stream.of(UnfinishedRun.status(run.header()).stream(), UnfinishedRun.trials(run).stream(),
                MergedParts.missing(run.header()).stream()).flatMap(notes -> notes)
                .map(note -> TerminalText.paragraph(ascii(note))).toList();
    }

    private static String application(ApplicationText text) {
        Stream<String> tables = new ApplicationTables(text).all().stream().map(rows -> table(rows.stream()
                .map(row -> row.stream().map(cell -> cell.replaceFirst("\n(.*)", " ($1)")).toList()).toList()));
        String notes = Stream.of(List.of(text.legend()), text.advice(), text.warnings()).flatMap(List::stream)
                .filter(note -> !note.isEmpty()).map(note -> TerminalText.paragraph(note) + NEWLINE)
                .collect(Collectors.joining());
        return tables.collect(Collectors.joining(NEWLINE)) + notes;
    }

    private static String procedures(ProcedureText text) {
        return Stream.concat(text.timelines().stream(), Stream.of(text.summary())).map(Summary::table)
                .collect(Collectors.joining(NEWLINE))
                + Stream.concat(Stream.of(text.legend()), text.notes().stream()).filter(note -> !note.isEmpty())
                        .map(note -> TerminalText.paragraph(note) + NEWLINE).collect(Collectors.joining());
    }

    private static String disks(Facts facts) {
        return new DiskSection(facts).answers().stream().map(line -> TerminalText.paragraph(ascii(line)) + NEWLINE)
                .collect(Collectors.joining());
    }

    private static String limits(Facts facts, boolean brief) {
        return Stream.of(TimelineText.warnings(facts).stream(),
                facts.featured().stream().flatMap(one -> new TimelineText(facts, one.cell()).notes()),
                Stream.of(brief ? ProbeText.warnings(facts) : ProbeText.limits(facts))).flatMap(lines -> lines)
                .filter(text -> !text.isEmpty()).map(text -> TerminalText.paragraph(text) + NEWLINE)
                .collect(Collectors.joining());
    }

    private static String objectives(Facts facts, boolean brief) {
        List<Cell> shown = facts.featured().stream().map(CellResult::cell).toList();
        List<String> lines = new ArrayList<>(ObjectiveText.lines(facts, shown));
        if (!lines.isEmpty()) {
            lines.add(0, ObjectiveText.heading(facts) + (facts.comparesTimeouts() && facts.settings().size() > 1
                    ? " with " + Words.list(shown.stream().map(facts::text).distinct().toList()) + " timeouts"
                    : ""));
        }
        if (brief && !lines.isEmpty()) {
            List<String> results = lines.stream().filter(line -> line.startsWith(" ")).toList();
            lines.removeAll(results);
            lines.set(0, lines.get(0) + results.stream().map(line -> ". " + line.strip())
                    .collect(Collectors.joining("", "", ".")).replaceFirst("^\\. ", ": "));
        }
        return lines.stream().map(line -> TerminalText.paragraph(ascii(line)) + NEWLINE).collect(Collectors.joining());
    }

    /** Many CI logs cannot encode these signs. */
    static String ascii(String text) {
        return text.replace("≤", "<=").replace("≥", ">=").replace('×', 'x');
    }

    private static String leaderRegions(Facts facts) {
        List<FigureSet> rows = facts.worlds().stream().flatMap(topology -> facts.usual(topology).stream())
                .map(one -> facts.figures(one.cell())).toList();
        Stream<String> stalls = rows.stream().flatMap(row -> Figures.all().stream()
                .flatMap(figure -> FigureText.stall(figure, row).stream())
                .max(Comparator.comparingInt(String::length)).stream()
                .map(stall -> "In " + new ChoiceNames(facts.header()).label(row.result().cell()) + ", " + stall + "."));
        return Stream.concat(stalls, FigureText.gaps(facts.header(), rows).stream())
                .map(line -> TerminalText.paragraph(line) + NEWLINE).collect(Collectors.joining());
    }

    private static String failedWrites(Facts facts) {
        ChoiceNames names = new ChoiceNames(facts.header());
        return facts.analysis.cells().stream().flatMap(one -> FailedWrites.of(one).stream()
                .map(failed -> TerminalText.paragraph("In " + names.label(one.cell()) + ", "
                        + failed.note() + " while latency was measured.") + NEWLINE))
                .collect(Collectors.joining());
    }

    private static String schedules(RunHeader header, List<Schedules> schedules, List<ScenarioFigures> trials) {
        if (schedules.isEmpty()) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Fault schedules", "Run", "Unsafe", "Invalid", "Never ready", "No recovery",
                "Time without\na leader", "Elections", "Total write\ndowntime"));
        for (Schedules played : schedules) {
            List<ScenarioFigures> valid = trials.stream().filter(
                    one -> one.trial().trial().valid() && one.trial().trial().cell().equals(played.cell())).toList();
            boolean hidden = header.has(played.cell(), SystemTrait.HIDDEN_ELECTIONS);
            long total = valid.stream().mapToLong(ScenarioFigures::totalDowntime).sum();
            rows.add(List.of(new ChoiceNames(header).label(played.cell()), Long.toString(played.unsafe().n()),
                    hits(played.unsafe()),
                    hits(played.invalid()), hits(played.unready()), hits(played.unrecovered()),
                    hidden ? "-" : Numbers.percent(played.leaderless()),
                    header.leaderless(played.cell()) || valid.isEmpty()
                            ? "-"
                            : Numbers.count(valid.stream().mapToLong(ScenarioFigures::elections).sum()),
                    total == 0 ? "-" : Numbers.duration(total)));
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
