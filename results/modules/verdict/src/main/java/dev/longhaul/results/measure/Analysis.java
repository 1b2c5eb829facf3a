package dev.longhaul.results.measure;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.verdict.Assessment;
import dev.longhaul.results.verdict.RunEvaluation;
import dev.longhaul.results.verdict.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A run with its figures, its verdicts and its recommendation. The pages and the exports print the same answers. */
public final class Analysis {
    private final RunFigures figures;
    private RunEvaluation evaluation;

    public Analysis(RunFigures figures) {
        this.figures = figures;
    }

    /**
     * Checks and measures a run. An interrupted one counts as far as it went.
     *
     * @throws IllegalArgumentException if the run contradicts itself, as with a trial in a topology that it lacks
     */
    public static Analysis of(Run run) {
        return of(run, Safety.of(run));
    }

    /** Measures a run whose safety checks have already run. */
    public static Analysis of(Run run, Safety safety) {
        return new Analysis(RunFigures.of(run, safety));
    }

    /** Returns the same figures under the header that the run ends with. */
    public Analysis with(RunHeader header) {
        return new Analysis(figures.with(header));
    }

    public RunFigures figures() {
        return figures;
    }

    public Run run() {
        return figures.run();
    }

    /** Returns the figures of each configuration, in the order of the plan. */
    public List<CellResult> cells() {
        return figures.cells();
    }

    public Optional<CellResult> cell(Cell configuration) {
        return figures.cell(configuration);
    }

    /** Returns every trial in order of time, including the discarded ones. */
    public List<TrialResult> trials() {
        return figures.trials();
    }

    public Safety safety() {
        return figures.safety();
    }

    /** Judges every configuration, on the first call. */
    public synchronized RunEvaluation evaluation() {
        if (evaluation == null) {
            evaluation = new RunEvaluation(figures);
        }
        return evaluation;
    }

    /** Returns the verdict of a configuration of this run. */
    public Status status(Cell configuration) {
        return evaluation().of(configuration).status();
    }

    /** Returns whether a configuration has a miss that further trials cannot undo; false if the run lacks it. */
    public boolean isRuledOut(Cell configuration) {
        return cell(configuration).isPresent() && !evaluation().ruledOut(configuration).misses().isEmpty();
    }

    /**
     * Returns what the pages recommend for each topology. A topology has several entries if products tie or do
     * different jobs, and one empty entry if Longhaul recommends nothing.
     */
    public List<Recommendation> recommendations() {
        List<Recommendation> all = new ArrayList<>();
        for (String topology : run().header().topologies()) {
            List<Cell> winners = winners(evaluation(), topology);
            if (winners.isEmpty()) {
                all.add(new Recommendation(topology, Optional.empty()));
            }
            winners.forEach(winner -> all.add(new Recommendation(topology, Optional.of(winner))));
        }
        return all;
    }

    /** Returns the best timeouts of one system in a topology, as if it had no rivals. */
    public Optional<Cell> best(String topology, String system) {
        if (evaluation().comparesTimeouts()) {
            return winners(evaluation(), topology).stream().filter(cell -> cell.system().equals(system)).findFirst();
        }
        return evaluation().bestTimeouts(topology, system);
    }

    private static List<Cell> winners(RunEvaluation evaluation, String topology) {
        return evaluation.contests().stream().filter(contest -> contest.topology().equals(topology))
                .flatMap(contest -> contest.winners().stream()).map(Assessment::cell).toList();
    }

    /** Returns the exit code that the figures give: 0, 1 if unsafe, 2 if undecided, or 3 for a missed objective. */
    public int exitCode() {
        return evaluation().ending(false).code();
    }
}
