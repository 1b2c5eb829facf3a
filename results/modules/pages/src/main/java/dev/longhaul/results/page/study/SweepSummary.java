package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.Figure;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.FigureText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The first screen of a sweep: the best election timeout for each topology, and its figures. */
final class SweepSummary {
    /** More rows do not fit the first screen. */
    private static final int ROWS = 8;
    private static final int DETAILED_ROWS = 5;
    private static final int VIOLATIONS = 3;
    private static final Pattern SYNTHETIC = Pattern.compile("(\\d+)@([\\d.]+)ms");

    private final Sweep sweep;
    private final List<String> shown;

    SweepSummary(Sweep sweep) {
        this.sweep = sweep;
        List<String> all = sweep.topologies().stream().filter(name -> !sweep.tested(name).isEmpty()).toList();
        shown = all.size() <= ROWS
                ? all
                : IntStream.range(0, ROWS).mapToObj(i -> all.get(i * (all.size() - 1) / (ROWS - 1))).toList();
    }

    String title() {
        if (!sweep.unsafe().isEmpty()) {
            return "Safety violation in " + Words.count(sweep.unsafe().size(), "configuration", "configurations");
        }
        boolean comparable = sweep.timeouts().size() > 1 && !sweep.protections().get(0).equals("none")
                && sweep.finished().stream().anyMatch(SweepFigures::steadyStateObserved);
        if (!complete() || !comparable) {
            return sweep.header().title();
        }
        List<Optional<Timeouts>> best = sweep.topologies().stream()
                .map(topology -> sweep.recommended(topology).map(figures -> figures.result().cell().timeouts()))
                .distinct().toList();
        List<Timeouts> everywhere = sweep.timeouts().stream().filter(this::passesEverywhere).toList();
        if (best.size() > 1) {
            return everywhere.isEmpty()
                    ? "No election timeout passes in every topology"
                    : everywhere.get(0).text() + " election timeouts pass in every topology";
        }
        return best.get(0).map(timeouts -> everywhere.contains(timeouts)
                ? "Use " + timeouts.text() + " election timeouts"
                : timeouts.text() + " is the best election timeout tested, but it does not pass in every topology")
                .orElseGet(this::noRecommendation);
    }

    private String noRecommendation() {
        return sweep.topologies().stream().flatMap(topology -> sweep.tested(topology).stream())
                .allMatch(figures -> Evaluation.ofTotals(figures.result()).status().rejects())
                        ? "Every election timeout tested fails"
                        : "Not enough data to recommend an election timeout";
    }

    private boolean passesEverywhere(Timeouts timeouts) {
        return sweep.topologies().stream().allMatch(topology -> sweep.at(topology, timeouts, sweep.protections().get(0))
                .map(figures -> Evaluation.ofTotals(figures.result()).status())
                .filter(status -> status == Status.PASS || status == Status.PROVISIONAL).isPresent());
    }

    private boolean complete() {
        return sweep.finished().size() == sweep.header().cells().size();
    }

    void addTo(Section top) {
        sweep.unsafe().stream().limit(VIOLATIONS).forEach(cell -> top.error(Prose.of(Status.UNSAFE.text() + ": "
                + Words.cell(cell.cell()) + ": " + cell.violations().get(0))));
        if (!complete()) {
            top.warning(Prose.of("This sweep is incomplete: " + sweep.finished().size() + " of "
                    + sweep.header().cells().size() + " configurations have finished. Run the same command again to "
                    + "resume it."));
        }
        if (shown.isEmpty()) {
            return;
        }
        String protection = sweep.protections().get(0);
        String basis = "All results are simulated with the built-in Raft node"
                + (protection.equals("all") ? "" : " (protection " + protection + ")") + ". " + syntheticName();
        // Without verdicts, the table would show an arbitrary setting, so the page opens with its first heat map.
        if (sweep.judged() || sweep.timeouts().size() == 1) {
            boolean chosen = sweep.timeouts().size() > 1
                    && shown.stream().map(sweep::recommended).allMatch(Optional::isPresent);
            top.heading(chosen ? "Best setting for each topology" : "Results by topology").grid(grid());
            basis += "Times are medians of n measurements; CI is the 95% confidence interval."
                    + (shown.size() < sweep.topologies().size()
                            ? " The table shows " + shown.size() + " of " + sweep.topologies().size() + " topologies."
                            : "");
        } else {
            basis += "The columns of each heat map are election timeouts in ms.";
        }
        top.note(basis.strip());
        addGaps(top);
    }

    /** Explains a generated name such as "3@20ms", if the sweep has one. */
    private String syntheticName() {
        return shown.stream().map(SYNTHETIC::matcher).filter(Matcher::matches).findFirst()
                .map(name -> "The topology " + name.group() + " has " + name.group(1) + " nodes with an RTT of "
                        + name.group(2) + " ms. ")
                .orElse("");
    }

    /** Names what the sweep did not measure, and the line of the sweep file that would measure it. */
    private void addGaps(Section top) {
        if (sweep.finished().stream().noneMatch(SweepFigures::steadyStateObserved)) {
            top.note(Prose.of("The sweep did not check whether the cluster keeps its leader without faults. To check "
                    + "that, add ").code("steady-state: {most: 4 d}").text(" (up to 4 days) to the sweep file."));
        }
        if (sweep.finished().stream().noneMatch(figures -> figures.writesStopped().measured())) {
            top.note(Prose.of("The sweep did not check whether writes resume after a failover. To check that, add ")
                    .code("clients: working").text(" to the sweep file."));
        }
    }

    private Grid grid() {
        List<SweepFigures> rows = shown.stream().map(this::described).toList();
        List<Figure> figures = figures(rows.stream().map(SweepFigures::figures).toList());
        Grid grid = new Grid(Stream.concat(Stream.of(Value.of("Topology"), Value.of("Election timeout")),
                figures.stream().map(figure -> Value.of(figure.label()).note(figure.scope().text()))).toList()).bars();
        for (SweepFigures row : rows) {
            Cell cell = row.result().cell();
            Status status = Evaluation.ofTotals(row.result()).status();
            grid.row(Stream.concat(
                    Stream.of(Value.of(cell.world()),
                            Value.of(cell.timeouts().text()).status(status).note(status.label())),
                    figures.stream()
                            .map(figure -> FigureText.cell(figure, row.figures(), rows.size() <= DETAILED_ROWS)))
                    .toList());
        }
        return rows.size() <= DETAILED_ROWS ? grid : grid.compact();
    }

    /** Returns the recommended configuration, or else the one with the longest timeouts that did not fail. */
    private SweepFigures described(String topology) {
        return sweep.recommended(topology).orElseGet(() -> sweep.tested(topology).stream()
                .max(Comparator
                        .comparing((SweepFigures figures) -> !Evaluation.ofTotals(figures.result()).status().rejects())
                        .thenComparingLong(figures -> figures.result().cell().timeouts().min()))
                .orElseThrow());
    }

    /** A sweep may test any fault, so the first two columns are those of the first fault that it has. */
    private static List<Figure> figures(List<FigureSet> rows) {
        TrialKind fault = Stream.of(TrialKind.values()).filter(TrialKind::takesTheLeader)
                .filter(kind -> rows.stream().anyMatch(row -> !row.timeToLeader(kind).isEmpty())).findFirst()
                .orElse(TrialKind.KILL);
        Figure downtime = Figures.writeDowntime(fault);
        return Stream.concat(Stream.of(Figures.timeToLeader(fault), downtime),
                Figures.columns(rows, Figures.TIME_TO_LEADER, downtime, Figures.SPLIT_BRAIN).stream())
                .filter(figure -> rows.stream().anyMatch(row -> row.get(figure).measured())).toList();
    }
}
