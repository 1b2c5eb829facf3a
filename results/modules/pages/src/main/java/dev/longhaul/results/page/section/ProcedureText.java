package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.ProcedureRun;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Document;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables and sentences about operator steps, for the console and the pages. A run without any has none. */
public record ProcedureText(Facts facts) {

    private static final int MAX_STEPS = 200;
    private static final String NOTHING = "-";

    /** The trials of one procedure in one configuration. */
    private record Group(Cell cell, String title, List<ProcedureRun> trials) {

        List<ProcedureRun> valid() {
            return trials.stream().filter(one -> one.trial().valid()).toList();
        }

        ProcedureRun worst() {
            return Collections.max(trials, Comparator.comparing((ProcedureRun one) -> one.trial().valid())
                    .thenComparing(one -> one.trial().outcome() != TrialRecord.Outcome.OK)
                    .thenComparingLong(ProcedureText::longest));
        }
    }

    private static long longest(ProcedureRun trial) {
        return Math.max(trial.downtime(true).longest(), trial.downtime(false).longest());
    }

    private List<Group> groups() {
        return facts.analysis.cells().stream().map(CellResult::cell)
                .flatMap(cell -> facts.figures(cell).procedures().stream()
                        .collect(Collectors.groupingBy(ProcedureRun::title, LinkedHashMap::new, Collectors.toList()))
                        .entrySet().stream()
                        .map(same -> new Group(cell, same.getKey(), same.getValue())))
                .toList();
    }

    /** Returns whether the run has only trials with operator steps. */
    public boolean isWholeRun() {
        List<TrialRecord> trials = facts.analysis.run().trials();
        return !trials.isEmpty() && trials.stream().allMatch(TrialRecord::ranProcedure);
    }

    private String name(Cell cell) {
        return facts.name(cell);
    }

    /** Returns the result of such a run in one line, if it has a valid trial. */
    public Optional<String> title() {
        List<Group> all = groups().stream().filter(group -> isWholeRun() && !group.valid().isEmpty()).toList();
        return all.stream()
                .max(Comparator.comparing((Group group) -> group.worst().trial().outcome() != TrialRecord.Outcome.OK)
                        .thenComparing(group -> Remedy.of(facts, group.cell).isPresent())
                        .thenComparingLong(group -> longest(group.worst())))
                .map(group -> group.title + (all.size() > 1 ? " (" + name(group.cell) + ")" : "") + ": "
                        + result(group));
    }

    private String result(Group group) {
        if (group.worst().trial().outcome() != TrialRecord.Outcome.OK) {
            return "the cluster did not recover";
        }
        List<String> parts = new ArrayList<>();
        for (boolean planned : List.of(true, false)) {
            Sample times = ProcedureRun.downtime(group.trials, planned);
            if (!times.isEmpty()) {
                parts.add((times.longest() == 0 ? "no" : Words.longest(times) + " of")
                        + (planned ? " planned" : " unplanned") + " write downtime");
            }
        }
        Remedy.of(facts, group.cell).map(Remedy::outcome).ifPresent(parts::add);
        return parts.isEmpty() ? "downtime not measured" : String.join("; ", parts);
    }

    /** Returns a row for each procedure, and for the failovers of the same configurations, below a header. */
    public List<List<String>> summary() {
        List<List<String>> rows = new ArrayList<>();
        for (Group group : groups().stream().filter(one -> !one.valid().isEmpty()).toList()) {
            List<TrialRecord> trials = group.valid().stream().map(ProcedureRun::trial).toList();
            rows.add(List.of(name(group.cell) + ": " + group.title, Integer.toString(trials.size()),
                    Words.middle(Sample.of(group.valid().stream().mapToLong(ProcedureRun::duration))),
                    time(ProcedureRun.downtime(group.trials, true)), time(ProcedureRun.downtime(group.trials, false)),
                    lost(group.cell, trials::contains)));
        }
        groups().stream().map(Group::cell).distinct().forEach(cell -> Failovers.FAULTS.forEach(kind -> {
            Sample times = facts.figures(cell).writeDowntime(kind);
            if (!times.isEmpty()) {
                rows.add(List.of(name(cell) + ": " + Words.sentence(Words.kind(kind, facts.header(), cell)),
                        Integer.toString(times.n()),
                        NOTHING, NOTHING, time(times), lost(cell, trial -> trial.kind() == kind)));
            }
        }));
        return withHeader(rows, "Procedure", "Trials", "Median duration", "Planned downtime", "Unplanned downtime",
                "Lost writes");
    }

    private String lost(Cell cell, Predicate<TrialRecord> trials) {
        FigureSet.LostWrites lost = facts.figures(cell).lostWrites(trials);
        String caveat = facts.figures(cell).lossCaveat();
        return lost.checked() == 0
                ? "not checked"
                : Numbers.count(lost.lost()) + " of " + Numbers.count(lost.checked())
                        + (caveat.isEmpty() ? "" : " (" + caveat + ")");
    }

    private static String time(Sample times) {
        return times.isEmpty() ? NOTHING : ProbeText.downtime(times);
    }

    private static List<List<String>> withHeader(List<List<String>> rows, String... header) {
        return rows.isEmpty() ? rows : Stream.concat(Stream.of(List.of(header)), rows.stream()).toList();
    }

    /** Returns the timeline of each procedure's worst trial. */
    public List<List<List<String>>> timelines() {
        return groups().stream().map(group -> {
            ProcedureRun shown = group.worst();
            return withHeader(shown.steps().stream().limit(MAX_STEPS).map(step -> row(step, shown.trial())).toList(),
                    name(group.cell) + ": steps of trial " + shown.trial().trial(), "At", "Took", "Write downtime",
                    "Read downtime");
        }).toList();
    }

    private static List<String> row(ProcedureRun.Step step, TrialRecord trial) {
        ManualStep line = step.line();
        String result = line.done() ? line.result() : "failed";
        boolean shown = trial.valid() && line.purpose() != ManualStep.Purpose.WAITING;
        return List.of(Words.sentence(line.step()) + (result.isEmpty() ? "" : " (" + result + ")"),
                String.format(Locale.ROOT, "%.1f s", (line.t() - trial.phases().from()) / 1e9),
                String.format(Locale.ROOT, "%.1f s", (line.end() - line.t()) / 1e9),
                shown && step.writes().longest() > 0 ? time(step.writes()) : NOTHING,
                shown && step.reads().longest() > 0 ? time(step.reads()) : NOTHING);
    }

    /** Returns why trials ended early, and what each remedy did. */
    public List<String> notes() {
        return Stream.concat(
                facts.analysis.run().trials().stream()
                        .filter(trial -> trial.ranProcedure() && !trial.reason().isEmpty())
                        .map(trial -> name(trial.cell()) + ", trial " + trial.trial()
                                + (trial.valid() ? ": " : " does not count: ") + trial.reason() + "."),
                groups().stream().map(Group::cell).distinct().flatMap(cell -> Remedy.of(facts, cell).stream()
                        .map(remedy -> "Remedy for " + name(cell) + ": " + remedy.report())))
                .toList();
    }

    public String legend() {
        return groups().isEmpty()
                ? ""
                : "Downtime is the longest time for which a connected region could not write. An outage is"
                        + " listed in full at the step that began it. Steps after a fault count as unplanned"
                        + " until all nodes are healthy.";
    }

    /** Adds a section, unless the results are all that the run has, and so belong on the first screen. */
    public void addTo(Document page) {
        if (!isWholeRun()) {
            write(page.section("procedures", "Procedures"), true);
        }
    }

    /** Adds the results to a first screen, if they are all that the run has. */
    public void summarize(Section top, boolean withSteps) {
        if (isWholeRun()) {
            write(top, withSteps);
        }
    }

    private void write(Section section, boolean withSteps) {
        Optional.of(summary()).filter(rows -> !rows.isEmpty()).map(ProcedureText::grid).ifPresent(section::grid);
        section.note(legend());
        notes().forEach(section::text);
        timelines().stream().filter(any -> withSteps).forEach(rows -> {
            Table table = new Table(rows.get(0), new ArrayList<>());
            rows.stream().skip(1).forEach(row -> table.row(row.toArray()));
            section.table(rows.get(0).get(0), table);
        });
    }

    private static Grid grid(List<List<String>> rows) {
        Grid grid = new Grid(rows.get(0).stream().map(Value::of).toList()).compact();
        rows.stream().skip(1).forEach(row -> grid.row(row.stream().map(Value::of).toList()));
        return grid;
    }
}
