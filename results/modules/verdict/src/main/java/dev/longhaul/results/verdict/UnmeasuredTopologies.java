package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.EarlierVariant;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the topologies whose required real trials were skipped or discarded. They give a run exit code 2. */
public final class UnmeasuredTopologies {
    /** A cluster without a leader is a result, and allows no failover. */
    private static final Set<Outcome> LEADERLESS = EnumSet.of(Outcome.CENSORED, Outcome.FAILED_TO_START);

    private UnmeasuredTopologies() {
    }

    /**
     * Returns their names, in the order of the run.
     *
     * @param ruledOut whether a configuration has a verdict that its missing trials could not make a pass
     */
    static List<String> of(RunFigures analysis, Predicate<Cell> ruledOut) {
        // A user's fault command is too slow to time an election, but the clients still measure the downtime.
        List<TrialRecord> counted = analysis.trials().stream().filter(one -> one.exact()
                || one.trial().valid() && analysis.run().header().existingCluster(one.trial().cell()))
                .map(TrialResult::trial).toList();
        Map<String, List<PlannedCell>> worlds = analysis.run().header().cells().stream()
                .filter(planned -> !EarlierVariant.isFormerCandidate(planned.cell().system()))
                .filter(planned -> !planned.trials().isEmpty()).collect(Collectors
                        .groupingBy(planned -> planned.cell().world(), LinkedHashMap::new, Collectors.toList()));
        worlds.values().removeIf(cells -> isMeasured(cells, counted));
        Applicability plan = new Applicability(analysis.run().header());
        worlds.values().removeIf(cells -> isDecided(cells.stream().map(PlannedCell::cell)
                .filter(cell -> !plan.isReference(cell) && !plan.isAddedControl(cell)).toList(), ruledOut));
        return List.copyOf(worlds.keySet());
    }

    /** Even an unfinished trial can prove a miss. */
    private static boolean isDecided(List<Cell> candidates, Predicate<Cell> ruledOut) {
        return !candidates.isEmpty() && candidates.stream().allMatch(ruledOut);
    }

    /** One configuration needs every planned kind of failover. Those that plan fewer kinds are only extras. */
    private static boolean isMeasured(List<PlannedCell> planned, List<TrialRecord> counted) {
        int most = planned.stream().mapToInt(cell -> failovers(cell).size()).max().orElse(0);
        return planned.stream().filter(cell -> failovers(cell).size() == most).anyMatch(cell -> {
            List<TrialRecord> own = counted.stream().filter(trial -> trial.cell().equals(cell.cell())).toList();
            Set<TrialKind> kinds = own.stream().map(TrialRecord::kind).collect(Collectors.toSet());
            return !own.isEmpty() && kinds.containsAll(failovers(cell))
                    || own.stream().anyMatch(trial -> LEADERLESS.contains(trial.outcome()));
        });
    }

    private static Set<TrialKind> failovers(PlannedCell cell) {
        return cell.trials().keySet().stream().filter(UnmeasuredTopologies::isRequired)
                .collect(Collectors.toSet());
    }

    /** Returns whether a topology needs a valid trial of this kind, if the run planned one. */
    public static boolean isRequired(TrialKind kind) {
        return kind.takesTheLeader() && kind != TrialKind.DEAF && kind != TrialKind.MUTE;
    }
}
