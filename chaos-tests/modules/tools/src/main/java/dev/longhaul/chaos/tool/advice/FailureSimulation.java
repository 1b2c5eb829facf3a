package dev.longhaul.chaos.tool.advice;

import dev.longhaul.chaos.input.layout.Failure;
import dev.longhaul.chaos.input.layout.Layout;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.simulation.Twin;
import dev.longhaul.chaos.tool.advice.Survival.Latency;
import dev.longhaul.chaos.tool.advice.Survival.Outcome;
import dev.longhaul.chaos.tool.advice.TunedProduct.Choice;
import dev.longhaul.chaos.trial.SiteFailureTrial;
import dev.longhaul.chaos.trial.SiteFailureTrial.Result;
import dev.longhaul.chaos.trial.Trials;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Sample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the trials of one failure: each set of timers, and the leader where it matters most. Twin runs them. */
final class FailureSimulation {
    /**
     * What a real write takes beyond a simulated one, ns. The simulation has almost no disk or processing time, which
     * dominates within one site. "Accuracy of advise" in docs/accuracy.md compares the result with real nodes.
     */
    static final long PROCESSING = 4_000_000;
    /** One trial with a leader that stays measures the latency of dozens of writes, so such trials are fewer. */
    private static final int FAILOVERS_PER_STEADY_TRIAL = 40;
    /** Packet loss delays writes in bursts, so their median needs more trials. */
    private static final int FAILOVERS_PER_LOSSY_TRIAL = 8;
    private static final long LEAST_WATCH = 3_000_000_000L;
    /** If none of so many first trials restores writes, the rest are skipped. */
    private static final int HOPELESS = 6;

    private final World world;
    private final Layout layout;
    private final Failure failure;
    private final List<String> clients;
    private final Streams random;
    private final World simulated;

    /** @param clients the client sites to simulate */
    FailureSimulation(World world, Failure failure, List<String> clients, long seed) {
        this.world = world;
        this.layout = Layout.of(world);
        this.failure = failure;
        this.clients = clients;
        random = new Streams(seed).named(failure.sites().toString());
        // A fault can name a site without nodes only if the site has a client.
        List<String> writers = Stream.concat(
                layout.sitesWithVoters().stream()
                        .filter(site -> failure.connects(site, site) || !layout.survives(failure))
                        .flatMap(site -> clients(site).stream()),
                failure.sites().stream().filter(site -> failure.isLink() && !world.nodes().contains(site)))
                .distinct().toList();
        Map<RegionPair, Long> delays = new LinkedHashMap<>(world.oneWay());
        writers.forEach(site -> delays.putIfAbsent(new RegionPair(site, site), 0L));
        simulated = new World(world.name(), world.title(), world.nodes(), writers, delays, world.jitterShare(),
                world.drift(), world.episodes(), world.sources(), world.roles(), world.loss());
    }

    /** Returns the client sites that reach a leader. If there are none, returns the leader's own site. */
    List<String> clients(String leader) {
        List<String> reaching = clients.stream().filter(client -> failure.connects(client, leader)).toList();
        return reaching.isEmpty() ? List.of(leader) : reaching;
    }

    /** @param trials failovers to simulate for each product family */
    Outcome outcome(List<Survival.Timers> columns, int trials) {
        List<String> ranked = rankedLeaders();
        List<String> extremes = Stream.of(ranked.get(0), ranked.get(ranked.size() - 1)).distinct().toList();
        List<String> starts = Stream.concat(extremes.stream(), failure.sites().stream()
                .filter(site -> layout.sitesWithVoters().contains(site) && !layout.leaders(failure).contains(site)))
                .toList();
        List<Optional<Sample>> downtimes = new ArrayList<>();
        List<Result> all = new ArrayList<>();
        for (Survival.Timers column : columns) {
            List<List<Result>> series = starts.stream()
                    .map(leader -> series(column.choice(), leader, extremes.contains(leader), trials)).toList();
            series.forEach(all::addAll);
            downtimes.add(downtime(series));
        }
        return new Outcome(failure, true, downtimes, extremes.stream()
                .map(leader -> withProcessing(latency(leader, all)))
                .sorted(Comparator
                        .comparingLong(one -> one.sample().median().map(Quantile::value).orElse(Long.MAX_VALUE)))
                .toList());
    }

    private static Latency withProcessing(Latency simulated) {
        return new Latency(simulated.leader(), Sample.of(simulated.sample().observed().map(time -> time + PROCESSING)));
    }

    /** Returns the sites that can lead during the failure, from the lowest write latency to the highest. */
    private List<String> rankedLeaders() {
        List<String> all = layout.leaders(failure);
        List<String> reached = all.stream().filter(site -> clients.containsAll(clients(site))).toList();
        return (reached.isEmpty() ? all : reached).stream().sorted(Comparator.comparingLong(this::slowestWrite))
                .toList();
    }

    /** Estimates the write latency of the farthest client from the RTTs alone. */
    private long slowestWrite(String leader) {
        long commit = world.votingNodes().stream().map(world.nodes()::get)
                .filter(site -> failure.connects(leader, site)).mapToLong(site -> roundTrip(leader, site)).sorted()
                .toArray()[layout.quorum() - 1];
        return commit + clients(leader).stream().mapToLong(client -> roundTrip(client, leader)).max().orElseThrow();
    }

    private long roundTrip(String one, String other) {
        return Survival.roundTrip(world, one, other);
    }

    /** A leader that keeps its quorum needs few trials, unless RTT or packet loss deposes it all the same. */
    private List<Result> series(Choice timers, String leader, boolean steady, int trials) {
        long watch = steady ? Math.max(LEAST_WATCH, timers.timeouts().max()) : 0;
        int enough = 1 + trials / (world.loss().isEmpty() ? FAILOVERS_PER_STEADY_TRIAL : FAILOVERS_PER_LOSSY_TRIAL);
        List<Result> results = new ArrayList<>();
        for (int i = 0; i < trials; i++) {
            if (steady && i == enough && !results.isEmpty() && !interrupted(results)
                    || i == HOPELESS && results.stream().allMatch(result -> result.leader().isEmpty())) {
                break;
            }
            trial(timers, leader, watch, i).ifPresent(results::add);
        }
        return results;
    }

    /** Runs one trial on a new cluster. */
    Optional<Result> trial(Choice timers, String leader, long watch, int number) {
        Streams streams = random.named(timers.words()).named(leader).named("trial " + number);
        Trials trials = new Trials(timers.timeouts(), simulated, true).timedBy(timers.timer());
        SiteFailureTrial trial = new SiteFailureTrial(trials, leader, failure.fault(simulated), this::clients, watch);
        return trial.result(Twin.record(trials, timers.timer(), trial, streams).operations());
    }

    private static boolean interrupted(List<Result> results) {
        return 2 * results.stream().filter(Result::interrupted).count() > results.size();
    }

    /** Returns the downtime with the leader at its worst site. It is unknown if no site could keep a leader. */
    private static Optional<Sample> downtime(List<List<Result>> series) {
        if (series.stream().allMatch(List::isEmpty)) {
            return Optional.of(Sample.EMPTY);
        }
        return slowest(series.stream().filter(FailureSimulation::interrupted)
                .map(results -> results.stream().map(Result::downtime).reduce(Sample.EMPTY, Sample::plus)));
    }

    /** Returns the latency of the slowest client site, as the report of a run does. */
    static Latency latency(String leader, List<Result> results) {
        Map<String, Sample> byClient = new LinkedHashMap<>();
        results.stream().filter(result -> result.leader().equals(Optional.of(leader)))
                .forEach(
                        result -> result.latency().forEach((client, one) -> byClient.merge(client, one, Sample::plus)));
        return new Latency(leader, slowest(byClient.values().stream()).orElse(Sample.EMPTY));
    }

    private static Optional<Sample> slowest(Stream<Sample> samples) {
        return samples.filter(sample -> !sample.isEmpty())
                .max(Comparator.comparingLong(sample -> sample.median().orElseThrow().value()));
    }
}
