package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.election.Takeover;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.safety.answer.Violation;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/** Measures one trial of a cluster. */
public final class TrialMeasures {
    private TrialMeasures() {
    }

    public static TrialResult of(ClusterRun run, TrialRecord trial, List<Violation> violations) {
        Optional<FaultRecord> fault = run.fault(trial);
        Span whole = new Span(trial.t(), Math.max(trial.t(), trial.phases().end()));
        List<DualLeader> duals = begun(run.found.duals, DualLeader::from, whole);
        FirstWrites writes = fault.isEmpty() || run.operations.isEmpty() && run.probes.isEmpty()
                ? FirstWrites.NONE
                : afterFault(trial, fault).map(span -> FirstWrites.of(run, fault.get(), span)).orElse(FirstWrites.NONE);
        Optional<Takeover> takeover = Takeovers.of(run, trial);
        Rounds rounds = takeover.isPresent() ? Rounds.of(run, takeover.get()) : Rounds.NONE;
        Optional<Span> awaited = run.stalled.isEmpty() ? Optional.empty() : awaited(trial, fault, takeover);
        long stalled = awaited.map(span -> run.stalls().stalled(span)).orElse(0L);
        return new TrialResult(trial, fault, takeover, writes.timed(), writes.late(), writes.cutOff(), duals,
                run.found.leaderless(whole), begun(run.found.elections, Election::from, whole), rounds.all(),
                rounds.failed(), StaleLeaderFinder.find(run, trial, violations), stalled,
                takeover.flatMap(any -> awaited).map(span -> run.stalls().decisive(span)).orElse(stalled));
    }

    /** By client region, as {@link TrialResult} has them. */
    private record FirstWrites(SortedMap<String, Sample> timed, SortedMap<String, Sample> late,
            SortedSet<String> cutOff) {
        static final FirstWrites NONE = new FirstWrites(Collections.emptySortedMap(), Collections.emptySortedMap(),
                Collections.emptySortedSet());

        static FirstWrites of(ClusterRun run, FaultRecord fault, Span affected) {
            SortedMap<String, Sample> late = new TreeMap<>();
            SortedMap<String, Sample> timed = ClientLoad.firstWrite(run, affected, late);
            SortedSet<String> cutOff = new TreeSet<>(timed.keySet());
            cutOff.addAll(late.keySet());
            cutOff.removeIf(client -> !fault.cutsOff(client, run.world.nodes()));
            timed.keySet().removeAll(cutOff);
            late.keySet().removeAll(cutOff);
            return new FirstWrites(timed, late, cutOff);
        }
    }

    /** The terms in which somebody stood, and those of them that elected nobody. */
    private record Rounds(int all, int failed) {
        static final Rounds NONE = new Rounds(0, 0);

        /** A candidacy in a term that has had its leader is no campaign, but elects nobody either. */
        static Rounds of(ClusterRun run, Takeover takeover) {
            Set<Long> terms = new HashSet<>();
            for (var round : within(takeover, run.found.failedRounds, Observation.FailedRound::t)) {
                terms.add(round.term());
            }
            int failed = terms.size();
            for (var campaign : within(takeover, run.found.campaigns, Observation.Campaign::t)) {
                terms.add(campaign.term());
            }
            return new Rounds(terms.size(), failed);
        }
    }

    /** Nodes that start have much to do: that is in the time of a cold start. */
    private static Optional<Span> awaited(TrialRecord trial, Optional<FaultRecord> fault, Optional<Takeover> takeover) {
        if (trial.outcome() == Outcome.FAILED_TO_START) {
            return SteadyState.planned(trial, fault.map(FaultRecord::t));
        }
        return takeover.filter(t -> t.censored() || trial.kind() != TrialKind.COLD_START)
                .map(t -> new Span(t.inEffect(), t.inEffect() + t.total()));
    }

    private static <T> List<T> begun(List<T> all, ToLongFunction<T> from, Span whole) {
        return List.copyOf(InOrder.between(all, from, whole.from(), whole.to()));
    }

    private static <T> List<T> within(Takeover takeover, List<T> all, ToLongFunction<T> time) {
        return InOrder.between(all, time, takeover.inEffect(), takeover.inEffect() + takeover.total() + 1);
    }

    /** The part of a trial in which clients are watched: from the fault in effect, or the begin of the window, to its end. */
    public static Optional<Span> afterFault(TrialRecord trial, Optional<FaultRecord> fault) {
        long from = fault.map(FaultRecord::inEffect).orElse(trial.phases().from());
        long to = trial.phases().to();
        boolean watched = trial.kind() != TrialKind.COLD_START && !trial.kind().movesData()
                && (fault.isPresent() || trial.kind().isUndisturbed());
        return watched && from > 0 && to > from ? Optional.of(new Span(from, to)) : Optional.empty();
    }
}
