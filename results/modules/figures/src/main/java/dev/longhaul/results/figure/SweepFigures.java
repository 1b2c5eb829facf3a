package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.run.SplitBrain;
import dev.longhaul.results.figure.run.TrialCount;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/** The figures of one simulated configuration, from the totals that a sweep stores. Times are in nanoseconds. */
public final class SweepFigures {
    private static final double MINUTES_PER_YEAR = 365.25 * 24 * 60;
    private static final double HOURS_PER_DAY = 24;

    private final SimulatedCell stored;
    private final CellResult result;
    private final List<Disturbance> disturbances;

    public SweepFigures(SimulatedCell stored) {
        this(stored, FollowerTimer.RESET);
    }

    /** @param timer the election timer of the simulated nodes */
    public SweepFigures(SimulatedCell stored, FollowerTimer timer) {
        this.stored = stored;
        result = SimulatedCells.result(stored).timedBy(timer);
        disturbances = SimulatedCells.disturbances(stored);
    }

    public CellResult result() {
        return result;
    }

    /** Returns the results of the faults that the leader may survive. */
    public List<Disturbance> disturbances() {
        return disturbances;
    }

    /** Returns the registered figures. */
    public FigureSet figures() {
        return FigureSet.ofTotals(result);
    }

    /** Returns the share of terms that elected no leader. */
    public Estimate failedTerms(TrialKind fault) {
        return result.recovery(fault).map(Recovery::failedRounds).map(Estimate::of).orElse(Estimate.NONE);
    }

    /** Returns the share of leader failures after which no write succeeded, for the worst leader region. */
    public Estimate writesStopped() {
        return result.lostRegions().stream().map(lost -> Proportion.of(lost.unserved(), lost.losses()))
                .max(Comparator.comparingDouble(Proportion::share)).map(Estimate::of).orElse(Estimate.NONE);
    }

    /** Returns the share of trials in which a disturbance triggered an election. */
    public Estimate elected(String disturbance) {
        return disturbance(disturbance).map(Disturbance::elected).map(Estimate::of).orElse(Estimate.NONE);
    }

    /** Returns the time without a leader in each trial of a disturbance. */
    public Sample leaderless(String disturbance) {
        return disturbance(disturbance).map(Disturbance::leaderless).orElse(Sample.EMPTY);
    }

    private Optional<Disturbance> disturbance(String name) {
        return disturbances.stream().filter(one -> one.fault().equals(name)).findFirst();
    }

    /** Returns whether steady state had trials of its own: the gaps between faults are too short to count. */
    public boolean steadyStateObserved() {
        return result.trials().containsKey(TrialKind.QUIET) && result.quiet().nanos() > 0;
    }

    public Estimate electionsPerDay() {
        return steadyStateObserved() ? Estimate.of(result.quiet().elections(), HOURS_PER_DAY) : Estimate.NONE;
    }

    public Estimate leaderlessMinutesPerYear() {
        return SimulatedCells.leaderless(stored).filter(any -> steadyStateObserved())
                .map(share -> Estimate.of(share.share(), false, share.interval(), share.outages(), MINUTES_PER_YEAR))
                .orElse(Estimate.NONE);
    }

    /** Returns one of the trial counts, summed over all kinds of trial. */
    public long trials(ToIntFunction<TrialCount> count) {
        return result.trials().values().stream().mapToInt(count).sum();
    }

    /** Returns the periods in which an old leader kept its role. */
    public Sample staleLeaders() {
        return result.splitBrain().stream().map(SplitBrain::windows).reduce(Sample.EMPTY, Sample::plus);
    }
}
