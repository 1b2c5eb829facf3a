package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Quiet operation, pooled over the fault-free stretches of a cell's valid trials:
 * <ul>
 * <li>quiet and writes trials: their window [from, to];
 * <li>trials with a fault: [warm, first call of the fault];
 * <li>trials that failed to start: [calibrated, to], or to the end where they have no {@code to}, and not before the cuts that place a leader
 * for writes were healed: the cluster stood unharmed and nobody led, and leaving this out would flatter a setting that never elects.
 * </ul>
 * Cold starts have none. An election belongs to the stretch in which it started; time without a leader counts wherever it falls into a stretch.
 */
public final class QuietTime {
    private long nanos;
    private int windows;
    private long elections;
    private long campaigns;
    private long spurious;
    private long needed;
    private long machine;
    private long failedRounds;
    private long refusedPreVotes;
    private long leaderless;
    private long paused;
    private int open;
    private long episodes;

    /** The stretch of a trial, if it has one. */
    static Optional<Span> of(TrialRecord trial, Optional<FaultRecord> fault) {
        var phases = trial.phases();
        if (!trial.valid() || trial.kind() == TrialKind.COLD_START || trial.ranProcedure()) {
            return Optional.empty();
        }
        if (trial.outcome() == Outcome.FAILED_TO_START) {
            long unharmed = trial.kind() == TrialKind.WRITES ? phases.healed() : 0;
            return span(Math.max(phases.calibrated(), unharmed), phases.to() > 0 ? phases.to() : phases.end());
        }
        if (trial.kind().isUndisturbed()) {
            return span(phases.from(), phases.to());
        }
        // Backups and bulk writes precede the fault of a trial that moves data, so it has no steady state.
        return fault.isEmpty() || trial.kind().movesData() ? Optional.empty() : span(phases.warm(), fault.get().t());
    }

    /** The same, but an election that a user's fault command has caused is no part of the steady state. */
    public static Optional<Span> of(ClusterRun run, TrialResult result) {
        Optional<Span> whole = of(result.trial(), result.fault());
        return run.existing && result.fault().isPresent()
                && result.takeover().filter(one -> !one.censored() && one.total() == 0).isPresent()
                        ? whole.flatMap(span -> span(span.from(), Math.min(span.to(), result.fault().get().planned())))
                        : whole;
    }

    private static Optional<Span> span(long from, long to) {
        return from > 0 && to > from ? Optional.of(new Span(from, to)) : Optional.empty();
    }

    public void accept(ClusterRun run, Span span) {
        nanos += span.length();
        windows++;
        within(span, run.found.elections, Election::from).forEach(this::count);
        int begun = InOrder.before(run.found.elections, Election::from, span.to());
        if (begun > 0) {
            Election last = run.found.elections.get(begun - 1);
            open += last.open() || last.to() > span.to() ? 1 : 0;
        }
        for (Observation.Campaign campaign : within(span, run.found.campaigns, Observation.Campaign::t)) {
            campaigns += campaign.kind() != Election.Class.MACHINE ? 1 : 0;
        }
        failedRounds += within(span, run.found.failedRounds, Observation.FailedRound::t).size();
        refusedPreVotes += within(span, run.found.refusedPreVotes, Observation.RefusedPreVote::t).size();
        List<Span> without = run.found.leaderless(span);
        for (Span none : without) {
            leaderless += none.length();
        }
        paused += without.isEmpty() ? 0 : run.stalls().explain(without);
        for (DelayChange change : within(span, run.links, DelayChange::t)) {
            episodes += change.cause().equals("episode_begin") ? 1 : 0;
        }
    }

    private static <T> List<T> within(Span span, List<T> all, ToLongFunction<T> time) {
        return InOrder.between(all, time, span.from(), span.to());
    }

    private void count(Election election) {
        if (election.kind() == Election.Class.MACHINE) {
            machine++;
            return;
        }
        elections++;
        spurious += election.kind() == Election.Class.SPURIOUS ? 1 : 0;
        needed += election.kind() == Election.Class.NEEDED ? 1 : 0;
    }

    public Quiet result() {
        return new Quiet(nanos, windows, Rate.of(elections, nanos), Rate.of(campaigns, nanos),
                Rate.of(spurious, nanos), needed, machine, failedRounds, refusedPreVotes, leaderless, paused,
                nanos == 0 ? 0 : (double) leaderless / nanos, open, episodes);
    }
}
