package dev.longhaul.chaos.experiment;

import dev.longhaul.chaos.scenario.TrialType.Stage;
import dev.longhaul.chaos.scenario.TrialTypes;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.RunHeader.PlannedCell;
import dev.longhaul.results.record.SkipCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The worlds of a run that were to be tried in real time and of which no trial counts: whatever is said of them was simulated. */
public final class Unmeasured {
    /** That nobody leads is a result, and there is nobody to lose then. */
    private static final Set<Outcome> LEADERLESS = EnumSet.of(Outcome.CENSORED, Outcome.FAILED_TO_START);

    private Unmeasured() {
    }

    /** Their names, in the order of the run. */
    public static List<String> worlds(Analysis analysis) {
        List<TrialRecord> counted = analysis.trials().stream().filter(TrialResult::exact).map(TrialResult::trial)
                .toList();
        Map<String, List<PlannedCell>> worlds = analysis.run().header().cells().stream()
                .filter(planned -> !planned.trials().isEmpty()).collect(Collectors
                        .groupingBy(planned -> planned.cell().world(), LinkedHashMap::new, Collectors.toList()));
        worlds.values().removeIf(cells -> isMeasured(cells, counted));
        return List.copyOf(worlds.keySet());
    }

    /** In one cell at least the leader has to have been lost in each way that was planned there; what is planned in fewer ways than others is an extra. */
    private static boolean isMeasured(List<PlannedCell> planned, List<TrialRecord> counted) {
        int most = planned.stream().mapToInt(cell -> ways(cell).size()).max().orElse(0);
        return planned.stream().filter(cell -> ways(cell).size() == most).anyMatch(cell -> {
            List<TrialRecord> own = counted.stream().filter(trial -> trial.cell().equals(cell.cell())).toList();
            Set<TrialKind> kinds = own.stream().map(TrialRecord::kind).collect(Collectors.toSet());
            return !own.isEmpty() && kinds.containsAll(ways(cell))
                    || own.stream().anyMatch(trial -> LEADERLESS.contains(trial.outcome()));
        });
    }

    private static Set<TrialKind> ways(PlannedCell cell) {
        return cell.trials().keySet().stream().filter(kind -> TrialTypes.of(kind).stage() == Stage.FAILOVER)
                .collect(Collectors.toSet());
    }

    /** Which they are and what helps; empty if there are none. */
    public static Optional<String> told(Analysis analysis) {
        List<String> worlds = worlds(analysis);
        if (worlds.isEmpty()) {
            return Optional.empty();
        }
        String which = "Not measured: " + String.join(", ", worlds) + ". ";
        return Optional.of(which + (wasBusy(analysis)
                ? "The host was too busy for real trials"
                        + (analysis.run().twins().isEmpty() ? "." : ", so the report shows simulated results instead.")
                        + " Close other programs, use another host, or allow more time with"
                        + " -Dbudget=20m." + (analysis.cells().stream().anyMatch(cell -> cell.cell().own())
                                ? " A run with -Dcluster=simulated does not need an idle host."
                                : "")
                : "Required trials were skipped or discarded. The report gives the reasons."));
    }

    private static boolean wasBusy(Analysis analysis) {
        return analysis.run().header().cells().stream().flatMap(cell -> cell.leftOut().stream())
                .anyMatch(left -> left.cause() == SkipCause.HOST_BUSY)
                || analysis.trials().stream().filter(trial -> !trial.exact()).map(TrialResult::trial)
                        .anyMatch(NotCounted::isOfTheMachine);
    }
}
