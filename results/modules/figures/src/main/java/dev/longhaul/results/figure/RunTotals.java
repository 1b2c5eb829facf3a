package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.Difference;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.figure.run.SplitBrain;
import dev.longhaul.results.figure.run.StaleReads;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ExactTrials;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Figures over all configurations of a run. */
public record RunTotals(RunFigures analysis) {
    /** Returns how many trials are invalid because other programs starved their nodes of CPU time. */
    public long starvedTrials() {
        return analysis.trials().stream().map(TrialResult::trial)
                .filter(trial -> trial.cause() == TrialCause.HOST_BUSY).count();
    }

    /** Returns how many comparisons of a simulated figure with a real one had this result. */
    public long comparisons(Difference.Answer answer) {
        return analysis.cells().stream().flatMap(cell -> cell.twin().stream())
                .flatMap(simulation -> simulation.agreement().stream()).filter(one -> one.answer() == answer).count();
    }

    /** Returns the valid trials with a network fault. Only those leave the old leader running beside a new one. */
    public int partitionTrials() {
        return analysis.cells().stream().filter(cell -> !cell.leaderless()).flatMap(cell -> cell.splitBrain().stream())
                .filter(split -> split.kind().nature().hits() == FaultNature.Hits.LINKS).mapToInt(SplitBrain::trials)
                .sum();
    }

    /** Returns the ages of all stale local reads. */
    public Sample staleLocalReads() {
        return analysis.clients().stream().flatMap(clients -> clients.staleReads().stream()).filter(StaleReads::local)
                .map(StaleReads::ages).reduce(Sample.EMPTY, Sample::plus);
    }

    /** Returns the measurements, one for each client region and trial, that a late load generator spoiled. */
    public int lateClients() {
        return valid().mapToInt(trial -> trial.lateClients().size()).sum();
    }

    /** Returns the valid trials whose measurement error is too large for them to count in time to leader. */
    public List<TrialResult> impreciseTrials() {
        List<TrialResult> timed = valid().filter(trial -> trial.takeover().isPresent()).toList();
        Set<TrialRecord> precise = timed.stream()
                .collect(Collectors.groupingBy(trial -> List.of(trial.trial().cell(), trial.trial().kind()))).values()
                .stream().flatMap(trials -> ExactTrials.ofLeader(trials).stream()).map(TrialResult::trial)
                .collect(Collectors.toSet());
        return timed.stream().filter(trial -> !precise.contains(trial.trial())).toList();
    }

    /** Returns how many of the items that a check examined it could decide. */
    public static long decided(CheckResult check) {
        return check.examined() - check.undecided();
    }

    private Stream<TrialResult> valid() {
        return analysis.trials().stream().filter(trial -> trial.trial().valid());
    }
}
