package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Periods;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.MachineNoise;
import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The time in which Longhaul watched a cluster and did nothing to it. That is the fault-free part of each trial, and
 * all further time in which probes ran after the cluster had recovered. Probes pause whenever Longhaul moves a leader.
 */
public final class SteadyState {
    /** A node that returns from a fault may take the leader's role back for this long, by design. */
    private static final long FAILBACK = 30_000_000_000L;

    private final ClusterRun run;
    /** The most nanoseconds that one election takes. */
    private final long election;
    private final List<Span> probed;
    private final Periods unsettled;

    SteadyState(ClusterRun run) {
        this.run = run;
        election = Stalls.replacement(run.world, run.cell.timeouts());
        probed = run.probes.isEmpty() ? List.of() : probedSpans(run.timeline().interval());
        unsettled = new Periods(IntStream.range(0, run.trials.size()).boxed().flatMap(this::unsettled));
    }

    /** Returns the stretches of a trial, and of the time until the next one. */
    public List<Span> of(TrialResult result) {
        TrialRecord trial = result.trial();
        if (hasWriteWindow(trial)) {
            return List.of(new Span(firstWrite(trial), trial.phases().to()));
        }
        if (!trial.valid()) {
            return List.of();
        }
        List<Span> spans = new ArrayList<>();
        planned(trial, result.fault().map(this::begin)).ifPresent(spans::add);
        int next = run.trials.indexOf(trial) + 1;
        long until = next < run.trials.size() ? run.trials.get(next).t() : Long.MAX_VALUE;
        for (Span watched : probed) {
            Span own = new Span(Math.max(watched.from(), trial.t()), Math.max(trial.t(), watched.to()));
            if (own.from() < until) {
                spans.addAll(unsettled.gaps(new Span(own.from(), Math.min(own.to(), until))));
            }
        }
        return new Periods(spans.stream()).spans().toList();
    }

    /** An election spoils a latency. To discard it with its trial would hide the elections of the worst clusters. */
    private static boolean hasWriteWindow(TrialRecord trial) {
        boolean counts = trial.valid() || trial.cause() == TrialCause.LEADER_CHANGED;
        boolean measured = trial.phases().from() > 0 && trial.phases().to() > trial.phases().from();
        return trial.kind() == TrialKind.WRITES && counts && measured;
    }

    /** The writes begin once the leader is in place. The built-in node warms up under a far higher load. */
    private long firstWrite(TrialRecord trial) {
        long measured = trial.phases().from();
        if (run.cell.yardstick()) {
            return measured;
        }
        return run.operations(new Span(trial.t(), measured)).stream().filter(one -> one.trial().equals(trial.trial()))
                .mapToLong(Operation::t).findFirst().orElse(measured);
    }

    /**
     * Returns the fault-free part of a trial. One that never had a leader counts too, because leaving it out would
     * flatter a setting that cannot elect.
     *
     * @param fault when its first fault began
     */
    static Optional<Span> planned(TrialRecord trial, Optional<Long> fault) {
        Phases phases = trial.phases();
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
        // Backups and bulk writes precede the fault of a trial that moves data.
        return trial.kind().movesData() ? Optional.empty() : fault.flatMap(begin -> span(phases.warm(), begin));
    }

    private static Optional<Span> span(long from, long to) {
        return from > 0 && to > from ? Optional.of(new Span(from, to)) : Optional.empty();
    }

    /** A user's command can cause an election before any node stops answering. */
    private long begin(FaultRecord fault) {
        return run.existing && fault.planned() > 0 ? Math.min(fault.planned(), fault.t()) : fault.t();
    }

    /** Each trial begins a new span, because even the briefest pause before it may have hidden a move. */
    private List<Span> probedSpans(long interval) {
        List<Probe> due = run.probes.stream().filter(Probe::periodic).toList();
        List<Span> spans = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= due.size(); next++) {
            if (next == due.size() || isBreak(due.get(next - 1), due.get(next), interval)) {
                spans.add(new Span(due.get(first).t(), due.get(next - 1).t()));
                first = next;
            }
        }
        return spans;
    }

    private static boolean isBreak(Probe earlier, Probe later, long interval) {
        boolean newTrial = !later.trial().isEmpty() && !later.trial().equals(earlier.trial());
        return newTrial || later.t() - earlier.t() > 2 * interval;
    }

    /** Returns when a trial may have caused elections, and the start of the cluster. */
    private Stream<Span> unsettled(int index) {
        TrialRecord trial = run.trials.get(index);
        long nextWarm = run.trials.stream().skip(index + 1).mapToLong(later -> later.phases().warm())
                .filter(warm -> warm > 0).findFirst().orElse(Long.MAX_VALUE);
        List<FaultRecord> faults = run.faults(trial);
        long recovered = recovered(trial);
        if (faults.isEmpty() || recovered == 0) {
            return Stream.of(new Span(trial.t(), Math.max(trial.t(), nextWarm)));
        }
        long from = index == 0 ? trial.t() : begin(faults.get(0));
        return Stream.of(new Span(from, Math.max(from, recovered + election)));
    }

    /** Returns when all nodes were back and serving; 0 if they never were, or if the trial did more than faults. */
    private static long recovered(TrialRecord trial) {
        boolean plain = trial.kind().awaitsWrites() || List
                .of(TrialKind.BRIDGE, TrialKind.RECOVERY, TrialKind.SCHEDULE).contains(trial.kind());
        long live = trial.phases().live();
        long redundant = trial.recovery().map(RecoveryRecord::redundant).orElse(live);
        if (!plain || trial.ranProcedure() || !trial.valid() || live == 0 || redundant == 0) {
            return 0;
        }
        return Math.max(live, redundant);
    }

    /** Classifies an election in a stretch of steady state. A leader that stops or hangs by itself is no excuse. */
    Election.Class classify(Election found, Span stretch) {
        boolean lostLeader = found.kind() == Election.Class.NEEDED;
        if (lostLeader && !provesElection(found, stretch) || !lostLeader && isFailback(found)) {
            return Election.Class.NEEDED;
        }
        if (found.kind() == Election.Class.SPURIOUS && new LeaderMoves(run).explain(found, stretch)) {
            return Election.Class.NEEDED;
        }
        if (found.kind() == Election.Class.MACHINE || found.kind() == Election.Class.UNDER_FAULT) {
            return found.kind();
        }
        boolean stalled = (lostLeader || run.leaderless) && followsStall(found);
        return stalled || isInHostOutage(found) ? Election.Class.MACHINE : Election.Class.SPURIOUS;
    }

    /** A status poll that times out looks like a lost leader, so an existing cluster needs another winner. */
    private boolean provesElection(Election found, Span stretch) {
        boolean hadLeader = run.found.leaderless(new Span(stretch.from(), found.from())).stream()
                .mapToLong(Span::length).sum() < found.from() - stretch.from();
        return found.previousLeader() >= 0 && hadLeader
                && !(run.existing && found.campaigner() == found.previousLeader());
    }

    /** Returns whether it is the first election after a heal, and the returned node began it. */
    private boolean isFailback(Election found) {
        if (run.cell.yardstick()) {
            return false;
        }
        return run.faults.stream().filter(fault -> fault.nodes().contains(found.campaigner()))
                .map(FaultRecord::healBegun).filter(heal -> heal < found.from() && found.from() < heal + FAILBACK)
                .anyMatch(heal -> InOrder.between(run.elections(), Election::from, heal, found.from()).isEmpty());
    }

    private boolean followsStall(Election found) {
        long least = MachineNoise.least(run.cell.timeouts(), run.timer);
        return run.stalled.stream().filter(stall -> stall.delaysTimers() && stall.length() >= least)
                .anyMatch(stall -> stall.t() <= found.from() && stall.t() + stall.length() >= found.from() - election);
    }

    /** Longhaul's read-back can overload a product without any stall. The built-in node reports its own stalls. */
    private boolean isInHostOutage(Election found) {
        if (run.probes.isEmpty() || run.cell.yardstick()) {
            return false;
        }
        Span around = new Span(found.from() - Wait.IN_FLIGHT, found.from() + Wait.IN_FLIGHT);
        return run.timeline().outages().stream()
                .anyMatch(outage -> outage.is(Cause.Type.HOST) && outage.span().overlap(around) > 0);
    }
}
