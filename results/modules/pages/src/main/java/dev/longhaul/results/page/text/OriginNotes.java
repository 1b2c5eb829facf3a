package dev.longhaul.results.page.text;

import dev.longhaul.results.figure.run.Failovers;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.Builds;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EngineFacts;
import dev.longhaul.results.record.LinkKind;
import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Assessment;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which run measured each system of a comparison, and where the runs were unlike. */
public final class OriginNotes {
    /** The id of the table of runs. */
    public static final String ID = "runs";
    private static final List<String> HARDWARE = List.of("architecture", "cores", "memory", "os");
    private static final int MOST_DAYS_APART = 90;

    private OriginNotes() {
    }

    /** Returns what may explain a difference between systems or trials, other than the systems themselves. */
    public static Optional<String> warning(RunHeader run) {
        Optional<String> builds = Optional.of("The trials come from different builds of Longhaul (" + Builds.text(run)
                + "), which may measure differently.").filter(any -> Builds.of(run).size() > 1);
        return Stream.of(unlikeRuns(run), builds).flatMap(Optional::stream).reduce((one, next) -> one + " " + next);
    }

    private static Optional<String> unlikeRuns(RunHeader run) {
        List<Cell> cells = run.cells().stream().map(PlannedCell::cell).filter(cell -> !run.origins().isEmpty()
                && cell.earlierSettings().isEmpty() && !run.onAnotherNetwork(cell)).toList();
        Map<String, Function<Cell, Object>> aspects = new LinkedHashMap<>();
        aspects.put("faults", cell -> faults(run, cell.system()));
        aspects.put("load settings", cell -> settings(run, cell));
        aspects.put("hosts", cell -> List.of(HARDWARE.stream().map(run.of(cell).machine()::get).toList(),
                run.of(cell).backendFacts().getOrDefault(EngineFacts.CORES, ""),
                run.of(cell).backendDescription().label()));
        aspects.put("links", cell -> LinkKind.of(run.of(cell)));
        aspects.put("Longhaul versions", cell -> run.of(cell).versions().get("longhaul"));
        aspects.values().removeIf(aspect -> cells.stream().map(aspect).distinct().count() < 2);
        List<String> unlike = new ArrayList<>(aspects.keySet());
        List<String> dates = dates(run);
        try {
            long days = ChronoUnit.DAYS.between(LocalDate.parse(dates.get(0)),
                    LocalDate.parse(dates.get(dates.size() - 1)));
            if (days > MOST_DAYS_APART) {
                unlike.add("dates (" + days + " days apart)");
            }
        } catch (DateTimeParseException notADate) {
            // The table shows the dates as they were recorded.
        }
        return Optional.of(unlike).filter(any -> !unlike.isEmpty())
                .map(all -> "The systems come from runs with different " + Words.list(all)
                        + ", which may explain a difference between them.");
    }

    /** Returns the sorted days on which the runs began. */
    public static List<String> dates(RunHeader run) {
        return Origin.all(run).stream().map(origin -> RunNotes.date(origin.view(run))).distinct().sorted().toList();
    }

    private static List<TrialKind> faults(RunHeader run, String system) {
        return Failovers.FAULTS.stream().filter(kind -> run.cells().stream()
                .anyMatch(one -> one.cell().system().equals(system) && one.trials().containsKey(kind))).toList();
    }

    private static List<String> settings(RunHeader run, Cell cell) {
        return run.system(cell).stream().flatMap(system -> system.trialSettings().entrySet().stream())
                .filter(one -> !one.getKey().endsWith(".given")).map(one -> one.getKey() + "=" + one.getValue())
                .toList();
    }

    /** Adds the table of runs, if the systems have different ones. */
    public static void addTable(Section section, Facts facts) {
        RunHeader run = facts.header();
        if (run.origins().isEmpty()) {
            return;
        }
        List<Cell> cells = facts.evaluation().assessments().stream().map(Assessment::cell).toList();
        Grid grid = Grid.plain("System", "Run and date", "Host and network", "Faults", "Load");
        for (Cell cell : cells) {
            List<RunHeader> own = Origin.measuring(run, List.of(cell.system())).stream().map(one -> one.view(run))
                    .toList();
            OptionalDouble rate = new LoadText(facts, cell).requestRate();
            List<String> unlike = settings(run, cell).stream()
                    .filter(one -> !cells.stream().allMatch(other -> settings(run, other).contains(one))).toList();
            grid.row(List.of(Value.of(facts.name(cell)),
                    Value.of(each(own, RunHeader::id)).note(each(own, RunNotes::date))
                            .note(each(own, one -> "Longhaul " + Builds.version(one))),
                    Value.of(each(own, one -> Words.sentence(one.backendDescription().label())
                            + LinkKind.of(one).map(links -> " with " + links.label()).orElse("")))
                            .note(each(own, one -> RunNotes.host(one.machine(), one.backendFacts())
                                    + (one.machine().containsKey(RunHeader.BUSY_AT_START)
                                            ? "; busy at the start"
                                            : ""))),
                    Value.of(faults(run, cell.system()).stream().map(kind -> Words.kind(kind, run, cell))
                            .collect(Collectors.joining(", "))),
                    Value.of(rate.isEmpty() ? "–" : Numbers.rough(rate.getAsDouble()) + " requests a second")
                            .note(String.join(", ", unlike))));
        }
        section.heading(ID, "The run of each system").grid(grid)
                .note("The load is the mean during the faults. Below it are the settings in which the runs differ.");
    }

    private static String each(List<RunHeader> runs, Function<RunHeader, String> fact) {
        return runs.stream().map(fact).distinct().collect(Collectors.joining("; "));
    }
}
