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

/** The latency of reads and logins without a fault. Trials of write latency send neither, so the others give it. */
final class ReadLatency {
    /** The median of fewer reads would make a route the slowest by chance. */
    private static final int FEWEST_READS = 3;

    private record Route(String client, int leader) {}

    private ReadLatency() {
    }

    /** Returns the successful reads of the route with the highest median. */
    static FigureValue of(FigureSet figures) {
        return slowest(routes(figures));
    }

    /** Returns the successful logins of the slowest route. Those of a setup step bypass the links. */
    static FigureValue ofLogins(FigureSet figures) {
        if (figures.analysis().isEmpty()) {
            return FigureValue.NONE;
        }
        Stream<Operation> logins = figures.analysis().get().run().probes().stream()
                .filter(probe -> probe.kind() == Probe.Kind.LOGIN || probe.kind() == Probe.Kind.LOAD_LOGIN)
                .filter(probe -> probe.result() == Probe.Result.OK && probe.node() >= 0).map(Probe::request);
        return slowest(routes(figures, logins));
    }

    private static FigureValue slowest(Map<Route, Sample> routes) {
        return routes.values().stream().max(Comparator.comparingLong(times -> times.median().orElseThrow().value()))
                .map(FigureValue::of).orElse(FigureValue.NONE);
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
        Stream<Operation> probes = run.probes().stream()
                .filter(probe -> probe.kind() == Probe.Kind.READ && probe.result() == Probe.Result.OK)
                .map(Probe::request);
        Stream<Operation> workload = run.operations().stream()
                .filter(request -> !request.writes() && !request.failed());
        return routes(figures, Stream.concat(probes, workload));
    }

    private static Map<Route, Sample> routes(FigureSet figures, Stream<Operation> served) {
        Run run = figures.analysis().orElseThrow().run();
        Map<String, TrialResult> trials = figures.trials().filter(trial -> faultFree(trial).isPresent())
                .collect(Collectors.toMap(trial -> trial.trial().trial(), trial -> trial, (first, _) -> first));

        // The clients of an existing cluster all run on one host, so they share a route.
        boolean oneHost = run.header().existingCluster(figures.result().cell());
        Map<Route, LongStream.Builder> routes = new LinkedHashMap<>();
        for (Operation read : served.filter(request -> trials.containsKey(request.trial())).toList()) {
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
