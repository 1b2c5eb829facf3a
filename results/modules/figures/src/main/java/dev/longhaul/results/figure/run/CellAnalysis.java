package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.election.Fold;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ClusterRun;
import dev.longhaul.results.figure.trial.TrialMeasures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures one cell while its trials run: each trial when it has ended, after which its lines may be forgotten. The definitions are those of
 * {@link RunFigures}, and so are the figures, but that a window with two leaders ends with its trial, and that a term is not known to have
 * failed when the trial ends before the next one. Kills are not held against the closed formula. One thread.
 */
public final class CellAnalysis {
    private final CellMeasures measures;
    private final List<Violation> violations = new ArrayList<>();
    private String cluster = "";
    private Fold fold;

    /**
     * @param header has the cell's world and its planned trials
     * @throws IllegalArgumentException if the header lacks the cell's world
     */
    public CellAnalysis(RunHeader header, Cell cell) {
        measures = new CellMeasures(header, header.worlds().stream().filter(w -> w.name().equals(cell.world()))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("unknown topology '" + cell.world() + "'")),
                cell,
                false);
    }

    /**
     * Measures a trial.
     *
     * @param part one trial, its fault, and all lines of its cluster since the trial before it, or since the cluster's start; the parts of a
     *            cluster in order of time, one cluster after the other
     * @throws IllegalArgumentException if the part is not such a one
     */
    public TrialResult accept(Run part) {
        if (part.trials().size() != 1) {
            throw new IllegalArgumentException(part.trials().size() + " trials in a part of one");
        }
        TrialRecord trial = part.trials().get(0);
        if (!trial.cluster().equals(cluster)) {
            cluster = trial.cluster();
            fold = new Fold(part.header(), cluster, ClusterRun.world(part, trial), trial.cell());
        }
        ClusterRun run = ClusterRun.part(part, fold);
        List<Violation> found = check(part);
        TrialResult result = TrialMeasures.of(run, trial, found);
        measures.accept(run, result, found);
        return result;
    }

    /** Keeps the violations in a part; returns them, and its stale reads of local state. */
    private List<Violation> check(Run part) {
        if (part.operations().isEmpty()) {
            List<Violation> found = Safety.violationsInEvents(part);
            violations.addAll(found);
            return found;
        }
        Safety safety = Safety.quick(part);
        List<Violation> found = new ArrayList<>(safety.violations());
        violations.addAll(found);
        found.addAll(safety.staleLocalReads());
        return found;
    }

    /** Times-to-leader of the valid trials of a kind so far. */
    public Sample timeToLeader(TrialKind kind) {
        return measures.timeToLeader(kind);
    }

    /** Violations of safety so far. */
    public List<Violation> violations() {
        return List.copyOf(violations);
    }

    /** The cell as measured so far. */
    public CellResult result() {
        return measures.result(violations, WorldWrites.of(measures.writes(), 0), false);
    }
}
