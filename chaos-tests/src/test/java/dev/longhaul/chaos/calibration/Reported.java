package dev.longhaul.chaos.calibration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.downtime.PartialOutage;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Confidence;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Evaluation;
import dev.longhaul.results.verdict.Goals;
import java.util.List;

/** What Longhaul reports about a run with one configuration. The calibration reads figures only through this class. */
final class Reported {
    private final Analysis analysis;
    private final TrialKind kind;
    private final long latency;
    private final Cell cell;
    private final FigureSet figures;
    private final Evaluation evaluation;

    /** @param latency the most nanoseconds that a request takes outside an outage */
    Reported(Analysis analysis, TrialKind kind, long latency) {
        this.analysis = analysis;
        this.kind = kind;
        this.latency = latency;
        assertThat(trials()).as("trials with a fault, of %s", analysis.run().trials()).isNotEmpty();
        cell = trials().get(0).cell();
        figures = analysis.evaluation().figures().get(cell);
        evaluation = analysis.evaluation().of(cell);
    }

    /** Returns the nanoseconds by which a downtime may differ from the truth. */
    long resolution(Behavior behavior) {
        long interval = figures.disruptions().interval();
        return latency + switch (behavior) {
            case SOME_KEYS_DOWN, SMALL_SHARD_DOWN -> PartialOutage.PROBES_TO_DETECT * interval;
            // Half of the probes fail, and those that hang for less than 2 s are only slow.
            case SHARD_DOWN, NEW_CONNECTIONS_DOWN -> 2 * Plant.SECOND + 6 * interval;
            default -> 2 * interval;
        };
    }

    /** Outages that are less than this far apart may be reported as one. */
    long merge() {
        return 3 * figures.disruptions().interval() + latency;
    }

    long latency() {
        return latency;
    }

    /** Returns the trials that had a fault. */
    List<TrialRecord> trials() {
        List<String> names = analysis.run().faults().stream().map(FaultRecord::trial).toList();
        return analysis.run().trials().stream().filter(trial -> names.contains(trial.trial())).toList();
    }

    Sample downtime(boolean writes) {
        if (kind != TrialKind.SCHEDULE) {
            return writes ? figures.writeDowntime(kind) : figures.readDowntime(kind);
        }
        return figures.get(writes ? Figures.SCHEDULE_DOWNTIME : Figures.SCHEDULE_READ_DOWNTIME).times();
    }

    long failedProbes(boolean writes) {
        return analysis.run().probes().stream()
                .filter(probe -> probe.periodic() && probe.writes() == writes && probe.result() == Probe.Result.FAILED)
                .count();
    }

    FigureValue lostWrites() {
        return figures.get(Figures.LOST_WRITES);
    }

    long staleReads() {
        return figures.staleReads().hits();
    }

    long sameTermLeaders() {
        return figures.twoLeaders().sameTerm();
    }

    Sample staleLeader() {
        return figures.twoLeaders().stale();
    }

    int trialsThatMissedTheRpo() {
        return evaluation.result(Criterion.RPO).orElseThrow().claims().stream().mapToInt(Confidence.Claim::misses)
                .sum();
    }

    int singlePoints() {
        return figures.result().targets().singlePoints().size();
    }

    long rto() {
        return Goals.of(analysis.run().header().objectives()).service();
    }

    boolean compose() {
        return analysis.run().header().has(cell, SystemTrait.SERVICE_FAULTS);
    }

    /** Returns the requirements and objectives that the system missed. */
    List<Criterion> findings() {
        return evaluation.results().stream().filter(CriterionResult::missed).map(CriterionResult::criterion).toList();
    }
}
