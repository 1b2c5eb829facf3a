package dev.longhaul.results.decision;

import dev.longhaul.results.check.CheckResult;
import dev.longhaul.results.check.ProbeWrites;
import dev.longhaul.results.check.Safety;
import dev.longhaul.results.check.Violation;
import dev.longhaul.results.measure.RunFigures;
import dev.longhaul.results.measure.CellClients;
import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.Access;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunEvent;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A run as somebody needs it who has to choose.
 *
 * @param choices in the order of the run; cells without protection, which only show a risk, are left out
 */
public record Decision(Goals goals, List<Choice> choices) {
    public Decision {
        choices = List.copyOf(choices);
    }

    /** Of a measured run. */
    public static Decision of(RunFigures analysis) {
        return new Decision(Goals.of(analysis.run().header().objectives()), everyChoice(analysis).stream()
                .filter(choice -> !choice.cell().cell().protection().equals("none")).toList());
    }

    /** Returns the figures of each configuration, including the unprotected ones. */
    public static List<Choice> everyChoice(RunFigures analysis) {
        Run run = analysis.run();
        Map<String, TrialResult> trials = new HashMap<>();
        analysis.trials().forEach(trial -> trials.put(trial.trial().trial(), trial));
        Gaps gaps = new Gaps(run);
        ProbeWrites probes = new ProbeWrites(run.probes(), run.faults());
        List<Choice> choices = new ArrayList<>();
        for (CellResult cell : analysis.cells()) {
            Optional<WorldRecord> world = run.header().worlds().stream()
                    .filter(w -> w.name().equals(cell.cell().world())).findFirst();
            if (world.isPresent()) {
                choices.add(choice(analysis, cell, world.get(), gaps, probes, trials));
            }
        }
        return choices;
    }

    private static Choice choice(RunFigures analysis, CellResult cell, WorldRecord world, Gaps gaps, ProbeWrites probes,
            Map<String, TrialResult> trials) {
        List<TrialResult> own = analysis.trials().stream().filter(t -> t.trial().cell().equals(cell.cell())).toList();
        Optional<Safety> safety = analysis.clients(cell.cell()).map(CellClients::safety);
        Optional<CheckResult> kept = safety.stream().flatMap(s -> s.checks().stream())
                .filter(check -> check.name().equals(Safety.NOTHING_LOST)).findFirst();
        long contradictions = safety.stream().flatMap(s -> s.violations().stream())
                .filter(v -> v.kind() != Violation.Kind.LOST_WRITE).count();
        Effort effort = new Effort(world.nodes().size(), ManualWork.of(analysis.run().steps(), own),
                RegionTraffic.of(cell, gaps.written(own)));
        Interruptions interruptions = new Interruptions(gaps.of(world, own));
        List<List<Gap>> each = interruptions.trials().stream().map(Interruption::gaps).toList();
        return new Choice(cell, effort, interruptions,
                each.stream().flatMap(trial -> Outage.of(trial).stream()).toList(),
                Gaps.pooled(each), gaps.returns(own),
                kept.map(check -> Lost.of(check, trials, gaps.failures(own, probes))).orElse(Lost.UNKNOWN),
                Withdrawn.of(world, accesses(analysis.run(), cell.cell(), trials), trials, analysis.run(),
                        OwnState.staleReads(analysis, cell.cell())),
                contradictions,
                led(analysis.run(), own));
    }

    private static boolean led(Run run, List<TrialResult> trials) {
        Set<String> clusters = trials.stream().map(trial -> trial.trial().cluster()).collect(Collectors.toSet());
        return run.events().stream().anyMatch(event -> event instanceof RunEvent.RoleChanged changed
                && changed.role() == Role.Leader && clusters.contains(event.cluster()));
    }

    private static List<Access> accesses(Run run, Cell cell, Map<String, TrialResult> trials) {
        return run.accesses().stream().filter(a -> trials.containsKey(a.trial())
                && trials.get(a.trial()).trial().cell().equals(cell)).toList();
    }

    /** Whether the limits are enforced, and a choice misses one. {@link RunFigures#exitCode()} also covers schedules. */
    public boolean fails() {
        return goals.enforced() && choices.stream().anyMatch(choice -> choice.misses(goals));
    }
}
