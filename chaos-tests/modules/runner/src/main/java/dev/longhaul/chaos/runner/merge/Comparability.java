package dev.longhaul.chaos.runner.merge;

import dev.longhaul.results.record.Origin;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Applicability;
import dev.longhaul.results.verdict.Goals;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** What two runs must share for their systems to stand on one page. Pooling their trials needs more. */
final class Comparability {
    private Comparability() {
    }

    /**
     * Names the first thing that differs, with the value of each run.
     *
     * @param sameObjectives whether the objectives must agree too
     */
    static Optional<String> difference(RunHeader first, RunHeader second, boolean sameObjectives) {
        boolean existing = first.backendDescription().existingCluster()
                || second.backendDescription().existingCluster();
        Map<String, Function<RunHeader, Object>> shared = new LinkedHashMap<>();
        if (first.backendDescription().simulated() != second.backendDescription().simulated()) {
            shared.put("the backend", RunHeader::backend);
        }
        if (!existing && Collections.disjoint(first.topologies(), second.topologies())) {
            shared.put("the topology", run -> String.join(",", run.topologies()));
        }
        if (sameObjectives && !objectives(first).equals(objectives(second))) {
            shared.put("the set of objectives", Comparability::objectiveFlags);
        }
        // A shard has only some of its plan's kinds.
        if (Shard.of(first).isEmpty() && Shard.of(second).isEmpty()
                && !Origin.systems(first).equals(Origin.systems(second)) && !kind(first).equals(kind(second))) {
            shared.put("the kind of trials", Comparability::kind);
        }
        return shared.entrySet().stream().findFirst().map(one -> one.getKey() + " ('" + one.getValue().apply(first)
                + "' and '" + one.getValue().apply(second) + "')");
    }

    static Optional<String> objectivesDifference(RunHeader first, RunHeader second) {
        return Optional.of("the set of objectives ('" + objectiveFlags(first) + "' and '" + objectiveFlags(second)
                + "')").filter(any -> !objectives(first).equals(objectives(second)));
    }

    /** A default objective equals the same one when it is given. */
    private static List<Object> objectives(RunHeader run) {
        Map<String, Long> others = new TreeMap<>(run.objectives());
        others.keySet().removeAll(Goals.names());
        return List.of(Goals.of(run.objectives()), others);
    }

    private static String objectiveFlags(RunHeader run) {
        return new TreeSet<>(run.objectives().keySet()).stream().map(name -> "objective." + name)
                .map(name -> "-D" + name + (run.settings().containsKey(name) ? "=" + run.settings().get(name) : ""))
                .reduce((one, next) -> one + " " + next).orElse("the defaults");
    }

    /** Each of these is judged by other criteria. */
    private static String kind(RunHeader run) {
        if (new Applicability(run).onlyMeasuresApplication()) {
            return "application load";
        }
        return run.cells().stream().allMatch(cell -> Set.of(TrialKind.SCHEDULE).containsAll(cell.trials().keySet()))
                ? run.inputs().keySet().stream().filter(input -> input.startsWith("the schedule "))
                        .reduce((one, next) -> one + ", " + next).orElse("fault schedules")
                : "single faults";
    }
}
