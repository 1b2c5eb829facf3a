package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.DisturbanceChoices;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.runner.simulation.Extent;
import dev.longhaul.chaos.runner.simulation.SimulatedTolerance;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.regions.NodeRole;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.SimulatedCells;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Simulates what each setting tolerates, and what the topology's exposure then costs. Safe for several threads. */
final class Outlooks {
    private final World world;
    private final WorldRecord topology;
    private final long seed;
    private final int failovers;
    private final boolean refuted;
    private final List<DisturbanceKind> disturbances;
    private final List<TrialKind> failures;
    private final Map<Choice, Outlook> known = new ConcurrentHashMap<>();
    private final Map<Choice, Trials> simulated;

    private record Trials(List<Tolerance> tolerances, CellResult failed) {}

    /**
     * One setting.
     *
     * @param downtime the write downtime after a leader kill, in the slowest client site
     * @param forecast empty if the topology lists no disturbances
     */
    record Outlook(Choice choice, Tolerance silence, Sample downtime, Optional<Forecast> forecast,
            double stallsPerDay) {
        double electionsPerDay() {
            return forecast.map(one -> one.elections(Forecast.DAY).value()).orElse(0.0);
        }

        boolean canRank() {
            return forecast.filter(Forecast::canRank).isPresent();
        }

        boolean justifiesReplacing(Outlook rival) {
            return forecast.flatMap(own -> rival.forecast.filter(own::justifiesReplacing)).isPresent();
        }
    }

    /** @param failovers how many real failures of each kind to simulate */
    Outlooks(World world, long seed, int failovers) {
        this(world, WorldRecords.of(world), seed, failovers, false, new ConcurrentHashMap<>());
    }

    private Outlooks(World world, WorldRecord topology, long seed, int failovers, boolean refuted,
            Map<Choice, Trials> simulated) {
        this.simulated = simulated;
        this.refuted = refuted;
        this.world = world.clients().isEmpty() ? withClients(world) : world;
        this.seed = seed;
        this.failovers = failovers;
        this.topology = topology;
        // Whether a stalled disk causes an election depends on the product, and not on its timers.
        disturbances = DisturbanceChoices.usual(world).stream().filter(kind -> kind != DisturbanceKind.DISK_STALL)
                .toList();
        // If a lost site stops the cluster, the downtime lasts until the repair, whatever the timeouts.
        boolean survives = Layout.of(world).criticalSites().isEmpty();
        failures = Stream.concat(Stream.of(TrialKind.KILL), topology.failures().stream()
                .filter(rate -> hasDisturbances() && rate.perYear() > 0).map(FailureRate::kind)
                .filter(kind -> survives || kind != TrialKind.REGION_LOSS)).distinct().toList();
    }

    /** Only clients can see downtime. */
    private static World withClients(World world) {
        List<String> sites = Layout.of(world).sitesWithVoters();
        Map<RegionPair, Long> delays = new LinkedHashMap<>(world.oneWay());
        sites.forEach(site -> delays.putIfAbsent(new RegionPair(site, site), 0L));
        return new World(world.name(), world.title(), world.nodes(), sites, delays, world.jitterShare(), world.drift(),
                world.episodes(), world.sources(), world.roles(), world.loss()).withExposure(world.exposure());
    }

    Optional<ExposureRecord.Observed> observed() {
        return topology.observed().stream().findFirst();
    }

    /** The same, with forecasts that are known to miss a cause of elections. */
    Outlooks refuted() {
        return new Outlooks(world, topology, seed, failovers, true, simulated);
    }

    boolean hasDisturbances() {
        return !topology.disturbances().isEmpty();
    }

    /** How many stalls a day may outlast a setting's timeout, on the worst disk that a leader can have. */
    double stallsPerDay(Choice choice) {
        return Layout.of(world).sitesWithVoters().stream().mapToDouble(site -> topology.disturbances().stream()
                .filter(series -> series.kind() == ExposureRecord.Kind.DISK_STALL && series.sites().contains(site))
                .flatMapToDouble(series -> series.bins().stream().filter(bin -> bin.longest() > choice.timeouts().min())
                        .mapToDouble(bin -> bin.count() * Forecast.DAY / series.period()))
                .sum()).max().orElse(0);
    }

    /** Not computeIfAbsent, which would block other threads during the simulation. */
    Outlook of(Choice choice) {
        if (!known.containsKey(choice)) {
            if (!simulated.containsKey(choice)) {
                simulated.put(choice, simulate(choice));
            }
            known.put(choice, outlook(choice, simulated.get(choice).tolerances, simulated.get(choice).failed));
        }
        return known.get(choice);
    }

    private Trials simulate(Choice choice) {
        Cell cell = new Cell(world.name(), choice.timeouts(), "all");
        List<Tolerance> tolerances = disturbances.stream().map(kind -> SimulatedTolerance.measure(world,
                Measured.NOTHING, cell, choice.timer(), Clients.WORKING,
                ClientChoices.USUAL.withRate(ClientChoices.PRODUCT_RATE), kind, seed)).map(Outlooks::evened).toList();
        CellResult failed = SimulatedCells.result(Twin.measure(world, cell,
                new Extent(failures, List.of(), failovers, failovers, 0, 0.5, Clients.NONE, 0, 1, 0, choice.timer()),
                seed));
        return new Trials(tolerances, failed);
    }

    private Outlook outlook(Choice choice, List<Tolerance> tolerances, CellResult failed) {
        // A setting that cannot keep a leader gets no injection, and so no forecast.
        boolean searched = tolerances.stream().noneMatch(one -> one.injections().isEmpty());
        return new Outlook(choice, tolerances.get(disturbances.indexOf(DisturbanceKind.SILENCE)),
                downtime(failed, TrialKind.KILL),
                Forecast.of(topology, searched ? tolerances : List.of(), kind -> downtime(failed, kind), refuted),
                stallsPerDay(choice));
    }

    /**
     * Without an election, the simulated writes wait for as long as the leader is disturbed, whatever the timeouts.
     * The probes' estimates of that vary from search to search, and their noise would decide the ranking.
     */
    private static Tolerance evened(Tolerance found) {
        boolean stalls = found.kind() != DisturbanceKind.FOLLOWER_SILENCE;
        return new Tolerance(found.kind(), found.injections().stream().map(one -> one.election()
                ? one
                : new Injection(one.t(), one.cluster(), one.trial(), one.length(), one.disturbance(), one.size(), false,
                        one.inferred(), stalls ? one.size() : 0))
                .toList(), true);
    }

    /** Clients would make the simulation a hundred times slower, so one write after the election stands for them. */
    private Sample downtime(CellResult result, TrialKind kind) {
        long write = (long) world.nodesWith(NodeRole.VOTER).stream().mapToLong(leader -> IntStream
                .range(0, world.clients().size()).mapToLong(client -> world.writeBound(client, leader)).max()
                .orElseThrow()).average().orElseThrow();
        return result.recovery(kind).map(Recovery::timeToLeader).map(times -> Sample
                .of(times.observed().map(time -> time + write), times.censored().map(time -> time + write)))
                .orElse(Sample.EMPTY);
    }
}
