package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.FaultStandard;
import dev.longhaul.results.figure.run.RequiredFault;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.ServiceInstance;
import dev.longhaul.results.record.Shard;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.CriterionResult.Limit;
import dev.longhaul.results.verdict.CriterionResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An enforced RTO is met only if each site was lost in a valid trial. */
public final class SiteRule {
    private SiteRule() {
    }

    /** Returns the results of a configuration, with the RTO left open if it lacks the loss of a site. */
    static List<CriterionResult> apply(RunFigures analysis, Cell cell, List<CriterionResult> results) {
        RunHeader run = analysis.run().header();
        Optional<CriterionResult> rto = results.stream()
                .filter(result -> result.criterion() == Criterion.RTO && result.met()).findFirst();
        if (rto.isEmpty() || !applies(run, cell)) {
            return results;
        }
        List<String> untested = untested(analysis, cell);
        if (untested.isEmpty()) {
            return results;
        }
        String why = "no valid trial lost " + String.join(" or ", untested);
        List<CriterionResult> all = new ArrayList<>(results);
        all.set(all.indexOf(rto.get()), rto.get().with(Outcome.UNDECIDED, why));
        all.add(CriterionResult.of(Criterion.SITES_TESTED, Outcome.UNDECIDED).with(Outcome.UNDECIDED, why)
                .with(new Limit(0, true, true)));
        return all;
    }

    /** Returns whether the run enforces the RTO, but plans no trial that can lose a site. */
    public static boolean cannotBeMet(RunHeader run, Cell cell) {
        Applicability plan = new Applicability(run);
        return applies(run, cell) && plan.plans(cell, TrialKind.KILL) && !sites(run, cell).isEmpty()
                && Stream.of(TrialKind.REGION_LOSS, TrialKind.ROLE_FAULT, TrialKind.SCHEDULE)
                        .noneMatch(kind -> plan.plans(cell, kind));
    }

    /** An existing cluster has only the faults that its file describes, and a shard only a part of the plan. */
    private static boolean applies(RunHeader run, Cell cell) {
        Applicability plan = new Applicability(run);
        return Goals.of(run.objectives()).enforced() && !run.existingCluster(cell) && Shard.of(run).isEmpty()
                && !plan.isReference(cell) && !plan.isAddedControl(cell);
    }

    private static List<String> untested(RunFigures analysis, Cell cell) {
        Set<String> valid = analysis.run().trials().stream().filter(trial -> trial.cell().equals(cell) && trial.valid())
                .map(TrialRecord::trial).collect(Collectors.toSet());
        List<FaultRecord> losses = analysis.run().faults().stream()
                .filter(fault -> valid.contains(fault.trial())
                        && fault.kind().equalsIgnoreCase(TrialKind.REGION_LOSS.name()))
                .toList();
        return sites(analysis.run().header(), cell).stream()
                .filter(site -> losses.stream()
                        .noneMatch(loss -> site.members().stream().anyMatch(one -> one.isHitBy(loss))))
                .map(RequiredFault::region).toList();
    }

    private static List<RequiredFault> sites(RunHeader run, Cell cell) {
        WorldRecord topology = run.worlds().stream().filter(one -> one.name().equals(cell.world())).findFirst()
                .orElseThrow();
        return new FaultStandard(ServiceInstance.of(run, topology, cell), topology.clients(), List.of()).siteLosses();
    }
}
