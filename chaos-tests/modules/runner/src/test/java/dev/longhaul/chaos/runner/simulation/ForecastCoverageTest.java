package dev.longhaul.chaos.runner.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.Backend;
import dev.longhaul.chaos.cluster.Cluster;
import dev.longhaul.chaos.cluster.ClusterView;
import dev.longhaul.chaos.cluster.Measured;
import dev.longhaul.chaos.cluster.NodeOptions;
import dev.longhaul.chaos.cluster.open.BackendFactory;
import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.fault.Fault;
import dev.longhaul.chaos.fault.Target;
import dev.longhaul.chaos.input.ClientChoices;
import dev.longhaul.chaos.input.Clients;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.simulator.invariant.Invariants;
import dev.longhaul.raft.ElectionTimer;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent.RoleChanged;
import dev.longhaul.results.record.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forecasts a month from the recording of random sites, and replays a further month of them in the simulation. */
class ForecastCoverageTest {
    private static final long MS = 1_000_000;
    private static final long DAY_MILLIS = 86_400_000L;
    private static final long MONTH_MILLIS = 30 * DAY_MILLIS;
    private static final long REST_MILLIS = 15_000;
    private static final List<String> SITES = List.of("a", "b", "c");
    private static final Timeouts TIMEOUTS = new Timeouts(1000 * MS, 2000 * MS, 100 * MS);
    private static final int CASES_PER_SEARCH = 10;

    @TempDir
    private Path folder;

    /** Episodes of one kind at one place. Times are in milliseconds. */
    private record Source(Kind kind, List<String> sites, double perMonth, int longestBurst, double medianLength) {}

    private record Hit(Source source, long start, long length, boolean first) {}

    /**
     * A job that visits some sites in turn, at the same time of day.
     *
     * @param share of the days on which it runs
     */
    private record Sequence(List<Source> visits, long timeOfDay, long step, double share) {}

    private record Result(long episodes, Estimate rate, Interval count, long replayed) {}

    @Tag("long")
    @Test
    void intervalsContainAFurtherMonthAndAreNarrow() throws IOException {
        check(20, false);
    }

    @Test
    void intervalsHoldForDailySequences() throws IOException {
        check(20, true);
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyExposures(boolean daily) throws IOException {
        check(400, daily);
    }

    /** Under a leader lease, the old leader often wins again within such a burst. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {50, 150, 400, 1000})
    void theErrorForTightBurstsIsBounded(long gap) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<Hit> hits = new ArrayList<>();
        for (int burst = 0; burst < 1400; burst++) {
            Source source = new Source(Kind.SILENCE, List.of(SITES.get(random.nextInt(SITES.size()))), 0, 0, 0);
            long at = burst * 1_800_000L;
            for (int made = 0; made < 4; made++, at += 800 + random.nextLong(gap, 2 * gap)) {
                hits.add(new Hit(source, at, 800, made == 0));
            }
        }
        World world = topology(hits);
        Forecast forecast = forecast(world, search(world, ElectionTimer.LAST_CONTACT, Clients.WORKING, 1));

        long replayed = replay(world, ElectionTimer.LAST_CONTACT, hits, 1);
        Estimate expected = forecast.elections(MONTH_MILLIS * MS);
        Interval count = forecast.count(MONTH_MILLIS * MS);
        System.out.printf("Gaps from %d ms: %.0f elections expected (%.0f to %.0f), %d replayed%n", gap,
                expected.value(), count.low(), count.high(), replayed);
        assertThat(expected.value()).isBetween(0.6 * replayed, 1.25 * replayed);
    }

    private static Forecast forecast(World world, List<Tolerance> tolerances) {
        return Forecast.of(WorldRecords.of(world), tolerances, any -> Sample.EMPTY, false).orElseThrow();
    }

    private void check(int cases, boolean daily) throws IOException {
        List<Result> results = new ArrayList<>();
        List<Tolerance> tolerances = List.of();
        for (int seed = 0; seed < cases; seed++) {
            // With a leader lease, the old leader often wins again.
            ElectionTimer timer = seed / CASES_PER_SEARCH % 2 == 0 ? ElectionTimer.RESET : ElectionTimer.LAST_CONTACT;
            SplittableRandom random = new SplittableRandom(seed);
            List<Source> sources = sources(random, daily ? 100 : 250);
            List<Sequence> sequences = daily ? sequences(random) : List.of();
            List<Hit> recorded = month(sources, sequences, random);
            World world = topology(recorded);
            tolerances = seed % CASES_PER_SEARCH == 0 ? search(world, timer, Clients.RESTING, seed) : tolerances;
            Forecast forecast = forecast(world, tolerances);
            assertThat(forecast.blindSpots()).isEmpty();
            results.add(new Result(recorded.stream().filter(Hit::first).count(), forecast.elections(MONTH_MILLIS * MS),
                    forecast.count(MONTH_MILLIS * MS), replay(world, timer, month(sources, sequences, random), seed)));
        }
        long above = results.stream().filter(one -> one.replayed > one.count.high()).count();
        long below = results.stream().filter(one -> one.replayed < one.count.low()).count();
        double bias = results.stream().mapToDouble(one -> one.rate.value()).sum()
                / results.stream().mapToLong(Result::replayed).sum();
        System.out.printf("%d exposures%s: %d replays above the interval, %d below; forecast / replayed = %.2f%n",
                cases, daily ? " with daily sequences" : "", above, below, bias);
        medianWidth(results, 30, 59);
        medianWidth(results, 60, 119);
        medianWidth(results, 120, 999);

        assertThat(medianWidth(results, 30, 999)).isLessThanOrEqualTo(4);
        assertThat(above + below).isLessThanOrEqualTo(cases / 10);
        assertThat(bias).isBetween(0.8, 1.25);
    }

    private static double medianWidth(List<Result> results, int least, int most) {
        double[] widths = results.stream().filter(one -> one.episodes >= least && one.episodes <= most)
                .mapToDouble(one -> one.rate.high() / one.rate.low()).sorted().toArray();
        double median = widths.length == 0 ? Double.NaN : widths[widths.length / 2];
        System.out.printf("%d to %d episodes: the median interval spans a factor of %.1f (n = %d)%n", least, most,
                median, widths.length);
        return median;
    }

    private static List<Source> sources(SplittableRandom random, int mostEpisodes) {
        double episodes = random.nextDouble(10, mostEpisodes);
        double[] noise = random.doubles(SITES.size()).map(exponent -> Math.pow(10, exponent)).toArray();
        List<Source> sources = new ArrayList<>();
        for (int site = 0; site < SITES.size(); site++) {
            for (Kind kind : List.of(Kind.SILENCE, Kind.PAUSE, Kind.LINK_SILENCE)) {
                boolean link = kind == Kind.LINK_SILENCE;
                sources.add(new Source(kind,
                        Stream.of(site, (site + 1) % SITES.size()).limit(link ? 2 : 1).map(SITES::get).toList(),
                        (link ? 0.1 : 0.45) * episodes * noise[site] / DoubleStream.of(noise).sum(),
                        random.nextBoolean() ? 1 : 8, random.nextDouble(800, 3000)));
            }
        }
        return sources;
    }

    private static List<Sequence> sequences(SplittableRandom random) {
        return Stream.generate(() -> {
            List<String> sites = new ArrayList<>(SITES);
            Collections.shuffle(sites, new Random(random.nextLong()));
            Kind kind = random.nextBoolean() ? Kind.SILENCE : Kind.PAUSE;
            double length = random.nextDouble(2000, 4000);
            return new Sequence(sites.stream().limit(random.nextInt(4) == 0 ? 2 : 3)
                    .map(site -> new Source(kind, List.of(site), 0, 1, length)).toList(),
                    random.nextLong(DAY_MILLIS / 2), random.nextLong(120_000, 4 * 3_600_000),
                    random.nextBoolean() ? 1 : random.nextDouble(0.3, 1));
        }).limit(1 + random.nextInt(2)).toList();
    }

    private static List<Hit> month(List<Source> sources, List<Sequence> sequences, SplittableRandom random) {
        List<Hit> hits = new ArrayList<>();
        for (Sequence sequence : sequences) {
            for (long day = 0; day < MONTH_MILLIS; day += DAY_MILLIS) {
                long at = day + sequence.timeOfDay;
                for (Source visit : random.nextDouble() < sequence.share ? sequence.visits : List.<Source>of()) {
                    hits.add(new Hit(visit, at + random.nextLong(30_000),
                            (long) (visit.medianLength * Math.exp(random.nextGaussian() / 8)), true));
                    at += sequence.step;
                }
            }
        }
        for (Source source : sources) {
            LongSupplier calm = () -> (long) (random.nextExponential() * MONTH_MILLIS / source.perMonth);
            for (long at = calm.getAsLong(); at < MONTH_MILLIS; at += calm.getAsLong()) {
                int burst = 1 + random.nextInt(source.longestBurst);
                for (int made = 0; made < burst; made++) {
                    long length = (long) (source.medianLength * Math.exp(random.nextGaussian() / 2));
                    hits.add(new Hit(source, at, length, made == 0));
                    at += length + random.nextLong(1000, 10_000);
                }
            }
        }
        hits.sort(Comparator.comparingLong(Hit::start));
        return hits;
    }

    private World topology(List<Hit> hits) throws IOException {
        for (String site : SITES) {
            List<String> peers = SITES.stream().filter(other -> !other.equals(site)).toList();
            List<String> lines = new ArrayList<>(List.of("longhaul-recording 2 " + site, "host 0 " + MONTH_MILLIS));
            peers.forEach(peer -> lines.add("link 0 " + MONTH_MILLIS + " " + peer + " 20"));
            peers.forEach(peer -> lines.add("connection 0 0 " + peer));
            for (Hit hit : hits) {
                String times = hit.start + " " + (hit.length - 25) + " " + (hit.length + 25);
                if (hit.source.kind != Kind.PAUSE) {
                    peers.stream().filter(peer -> List.of(site, peer).containsAll(hit.source.sites))
                            .forEach(peer -> lines.add("silence " + times + " " + peer));
                } else if (hit.source.sites.contains(site)) {
                    lines.add("pause " + times);
                }
            }
            Files.write(folder.resolve(site + ".rec"), lines);
        }
        return World.load(Files.writeString(folder.resolve("sites.yaml"),
                "title: Random\nnodes: [a, b, c]\nrecordings: [a.rec, b.rec, c.rec]\n").toString());
    }

    private static List<Tolerance> search(World world, ElectionTimer timer, Clients clients, long seed) {
        return Stream.of(DisturbanceKind.SILENCE, DisturbanceKind.PAUSE, DisturbanceKind.FOLLOWER_SILENCE,
                DisturbanceKind.LINK_SILENCE).map(
                        kind -> SimulatedTolerance.measure(world, Measured.NOTHING,
                                new Cell(world.name(), TIMEOUTS, "all"), timer, clients, ClientChoices.USUAL,
                                kind, seed))
                .toList();
    }

    private static long replay(World world, ElectionTimer timer, List<Hit> hits, long seed) {
        AtomicLong elections = new AtomicLong();
        try (Backend backend = BackendFactory.simulated(Invariants::cheap, Map.of());
                Cluster cluster = backend.cluster(world, new NodeOptions(TIMEOUTS, "all").timedBy(timer),
                        new Streams(seed), line -> elections
                                .addAndGet(line instanceof RoleChanged won && won.role() == Role.Leader ? 1 : 0))) {
            assertThat(cluster.await(cluster.now() + 60_000 * MS, ClusterView::allFollow)).isTrue();
            elections.set(0);
            long end = 0;
            for (Hit hit : hits) {
                cluster.advanceTo(cluster.now() + Math.max(0, Math.min(REST_MILLIS, hit.start - end)) * MS);
                List<String> sites = hit.source.sites;
                Target target = sites.size() == 1
                        ? new Target.Region(sites.get(0))
                        : Target.between(sites.get(0), sites.get(1));
                Effect effect = cluster
                        .apply(hit.source.kind == Kind.PAUSE ? new Fault.Pause(target) : new Fault.CutOff(target));
                cluster.advanceTo(effect.inEffect() + hit.length * MS);
                cluster.heal(effect);
                end = hit.start + hit.length;
            }
            cluster.advanceTo(cluster.now() + REST_MILLIS * MS);
        }
        return elections.get();
    }
}
