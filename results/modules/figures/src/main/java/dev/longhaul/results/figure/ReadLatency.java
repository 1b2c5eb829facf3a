package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The read latency without a fault. Trials of write latency send no reads, so it comes from the other trials. */
final class ReadLatency {
    /** The median of fewer reads would make a route the slowest by chance. */
    private static final int FEWEST_READS = 3;

    private record Route(String client, int leader) {}

    private ReadLatency() {
    }

    /** Returns the successful reads of the route with the highest median. */
    static FigureValue of(FigureSet figures) {
        return routes(figures).values().stream()
                .max(Comparator.comparingLong(times -> times.median().orElseThrow().value())).map(FigureValue::of)
                .orElse(FigureValue.NONE);
    }

    /** Returns the sites of the leaders under which enough reads were measured. */
    static List<String> leaderSites(FigureSet figures, WorldRecord topology) {
        return routes(figures).keySet().stream().map(Route::leader).filter(node -> node >= 0)
                .map(topology.nodes()::get).distinct().toList();
    }

    private static Map<Route, Sample> routes(FigureSet figures) {
        if (figures.analysis().isEmpty()) {
            return Map.of();
        }
        Run run = figures.analysis().get().run();
        Map<String, TrialResult> trials = figures.trials().filter(trial -> faultFree(trial).isPresent())
                .collect(Collectors.toMap(trial -> trial.trial().trial(), trial -> trial, (first, _) -> first));
        Stream<Operation> probes = run.probes().stream()
                .filter(probe -> probe.kind() == Probe.Kind.READ && probe.result() == Probe.Result.OK)
                .filter(probe -> trials.containsKey(probe.trial())).map(Probe::request);
        Stream<Operation> workload = run.operations().stream().filter(request -> trials.containsKey(request.trial()))
                .filter(request -> !request.writes() && !request.failed());

        // The clients of an existing cluster all run on one host, so they share a route.
        boolean oneHost = run.header().existingCluster(figures.result().cell());
        Map<Route, LongStream.Builder> routes = new LinkedHashMap<>();
        for (Operation read : Stream.concat(probes, workload).toList()) {
            TrialResult trial = trials.get(read.trial());
            if (faultFree(trial).orElseThrow().contains(read.t())) {
                Route route = new Route(oneHost ? "" : read.client(), trial.trial().leader());
                routes.computeIfAbsent(route, _ -> LongStream.builder()).add(read.end() - read.t());
            }
        }
        Map<Route, Sample> measured = new LinkedHashMap<>();
        routes.forEach((route, times) -> measured.put(route, Sample.of(times.build())));
        measured.values().removeIf(times -> times.n() < FEWEST_READS);
        return measured;
    }

    /** Returns the time in which the cluster served, and the trial's leader was in place. */
    private static Optional<Span> faultFree(TrialResult result) {
        TrialRecord.Phases phases = result.trial().phases();
        if (result.trial().kind() == TrialKind.QUIET) {
            return Optional.of(new Span(phases.from(), phases.to()));
        }
        if (!result.trial().kind().awaitsWrites() || phases.warm() == 0) {
            return Optional.empty();
        }
        return result.fault().map(fault -> new Span(phases.warm(), Math.max(phases.warm(), fault.t())));
    }
}
