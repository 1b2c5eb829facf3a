package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.DistancePoint;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DistanceRun;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.Measurement.SimulatedDistance;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.verdict.DistanceRule.Judged;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects a run's trials and simulations at all distances into one curve for each candidate. */
public final class DistanceCurves {

    private final Run run;
    private final RunEvaluation evaluation;
    private final List<SimulatedDistance> simulations;

    private DistanceCurves(Run run, RunEvaluation evaluation) {
        this.run = run;
        this.evaluation = evaluation;
        simulations = run.measurements().stream().filter(SimulatedDistance.class::isInstance)
                .map(SimulatedDistance.class::cast).toList();
    }

    /** Returns the curves of the stretched topology; none if the run measured no other distance. */
    public static List<DistanceCurve> of(Run run, RunEvaluation evaluation) {
        return new DistanceCurves(run, evaluation).stretched();
    }

    /** Returns the trials of each configuration as judged points, whether or not a topology was stretched. */
    public static Map<Cell, List<Judged>> trials(Run run, RunEvaluation evaluation) {
        DistanceCurves curves = new DistanceCurves(run, evaluation);
        Map<Cell, List<Judged>> points = new LinkedHashMap<>();
        evaluation.figures().keySet().forEach(cell -> points.put(cell, curves.trials(cell, curves.rtt(cell))));
        return points;
    }

    private List<DistanceCurve> stretched() {
        Map<String, Long> ownRtts = new HashMap<>();
        run.distances().forEach(one -> ownRtts.put(topology(one.cell()).topology(), one.ownRtt()));
        simulations.forEach(one -> one.totals().distance()
                .ifPresent(distance -> ownRtts.put(topology(one.cell()).topology(), distance.ownRtt())));
        if (ownRtts.isEmpty()) {
            return List.of();
        }
        // Merged runs may have stretched different topologies.
        Map.Entry<String, Long> widest = Collections.max(ownRtts.entrySet(), Map.Entry.comparingByValue());
        Applicability plan = new Applicability(run.header());
        return evaluation.figures().keySet().stream()
                .filter(cell -> topology(cell).topology().equals(widest.getKey()))
                .map(cell -> curve(cell, widest.getValue()))
                .filter(curve -> !plan.isReference(curve.cell()) || curve.points().size() > 1).toList();
    }

    private DistanceCurve curve(Cell cell, long ownRtt) {
        List<Judged> points = trials(cell, ownRtt);
        Map<Long, DistancePoint> latest = new HashMap<>();
        simulations.stream().filter(one -> one.cell().equals(cell))
                .map(one -> simulated(cell, one.totals())).forEach(point -> latest.put(point.rtt(), point));
        latest.values().forEach(point -> points.add(DistanceRule.simulated(point, run.header().objectives())));
        List<DistancePoint> elsewhere = evaluation.figures().entrySet().stream()
                .filter(other -> isElsewhere(other.getKey(), cell))
                .map(other -> DistancePoint.measured(rtt(other.getKey()), other.getValue())).toList();
        return new DistanceCurve(cell, ownRtt, points, elsewhere);
    }

    private DistancePoint simulated(Cell cell, SimulatedCell totals) {
        double factor = totals.distance().map(distance -> (double) distance.rtt() / distance.ownRtt()).orElse(1.0);
        return DistancePoint.simulated(totals, topology(cell)).explainedBy(cell,
                DistanceRun.stretched(topology(cell), factor), FollowerTimer.of(run.header(), cell));
    }

    private static boolean isElsewhere(Cell other, Cell cell) {
        return !other.world().equals(cell.world()) && other.system().equals(cell.system())
                && other.timeouts().equals(cell.timeouts()) && other.protection().equals(cell.protection());
    }

    private List<Judged> trials(Cell cell, long ownRtt) {
        List<Judged> points = new ArrayList<>(List.of(judged(ownRtt, evaluation.assessment(cell))));
        for (DistanceRun distance : run.distances()) {
            if (distance.cell().equals(cell)) {
                Run stretched = distance.under(run.header());
                RunEvaluation there = new RunEvaluation(RunFigures.of(stretched, Safety.of(stretched)));
                points.add(judged(distance.rtt(), there.assessment(cell)));
            }
        }
        return points;
    }

    private static Judged judged(long rtt, Assessment assessment) {
        return DistanceRule.measured(DistancePoint.measured(rtt, assessment.figures()), assessment.evaluation());
    }

    /** A deployment may use only some of its topology's sites. */
    private long rtt(Cell cell) {
        String name = topology(cell).topology();
        return run.header().worlds().stream().filter(world -> world.topology().equals(name))
                .mapToLong(DistancePoint::longestRtt).max().orElseThrow();
    }

    private WorldRecord topology(Cell cell) {
        return run.header().worlds().stream().filter(world -> world.name().equals(cell.world())).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "configuration " + cell.label() + " uses a topology that run.json does not list"));
    }
}
