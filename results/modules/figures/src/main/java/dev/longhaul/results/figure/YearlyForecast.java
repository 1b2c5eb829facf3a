package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.ObservedRate;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.Measurement.SimulatedDistance;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * As much of a year's forecast as a run supports. Unlike {@link FigureSet#forecast()}, it may be partial or rest on the
 * simulation of the distance charts, so it decides no verdict.
 *
 * @param elections spurious ones; {@link Estimate#NONE} without rates of disturbances or a tolerance
 * @param downtime of writes, in nanoseconds; {@link Estimate#NONE} if no part of it is known
 * @param simulated whether the tolerance comes from a simulation
 * @param coversDisturbances whether the downtime includes that of the disturbances
 * @param missingFailures those with a rate, but without a measured downtime
 * @param blindSpots as {@link Forecast#blindSpots()}
 */
public record YearlyForecast(Estimate elections, Estimate downtime, boolean simulated, boolean coversDisturbances,
        List<TrialKind> missingFailures, List<String> blindSpots) {

    public static YearlyForecast of(Run run, FigureSet figures) {
        WorldRecord topology = figures.topology().orElseThrow();
        Optional<Forecast> forecast = figures.forecast().or(() -> simulated(run, topology, figures));
        List<FailureRate> rates = topology.failures().stream().filter(rate -> rate.perYear() > 0).toList();
        List<TrialKind> missing = rates.stream().map(FailureRate::kind)
                .filter(kind -> figures.writeDowntime(kind).isEmpty()).toList();
        Estimate elections = forecast.map(one -> one.elections(Forecast.YEAR)).orElse(Estimate.NONE);
        boolean coversDisturbances = forecast.isPresent() && forecast.get().hasDowntime();
        Estimate downtime = coversDisturbances ? forecast.get().downtime() : ofFailures(rates, figures);
        return new YearlyForecast(elections, downtime, forecast.isPresent() && forecast.get().simulated(),
                coversDisturbances, missing, forecast.map(Forecast::blindSpots).orElse(List.of()));
    }

    private static Optional<Forecast> simulated(Run run, WorldRecord topology, FigureSet figures) {
        Cell cell = figures.result().cell();
        List<Tolerance> tolerances = List.of();
        for (SimulatedDistance point : run.measurements().stream().filter(SimulatedDistance.class::isInstance)
                .map(SimulatedDistance.class::cast).toList()) {
            Optional<SimulatedCell.Distance> distance = point.totals().distance();
            if (point.cell().equals(cell) && distance.isPresent() && distance.get().rtt() == distance.get().ownRtt()) {
                tolerances = DistancePoint.tolerances(distance.get());
            }
        }
        return Forecast.of(topology, tolerances, figures::writeDowntime, ObservedRate.refutes(run, cell));
    }

    /** Adds up each rate times its mean downtime. An outage whose end was not seen makes the sum a lower bound. */
    private static Estimate ofFailures(List<FailureRate> rates, FigureSet figures) {
        List<Sample> measured = new ArrayList<>();
        double sum = 0;
        for (FailureRate rate : rates) {
            Sample times = figures.writeDowntime(rate.kind());
            if (!times.isEmpty()) {
                measured.add(times);
                sum += rate.perYear() * LongStream.concat(times.observed(), times.censored()).average().orElseThrow();
            }
        }
        if (measured.isEmpty()) {
            return Estimate.NONE;
        }
        boolean open = measured.stream().anyMatch(times -> times.censoredCount() > 0);
        return new Estimate(sum, open, open ? sum : Double.NaN, Double.NaN,
                measured.stream().mapToLong(Sample::n).sum());
    }
}
