package dev.longhaul.chaos.tool.recorder;

import static dev.longhaul.chaos.tool.recorder.RecordedCluster.MILLI;
import static dev.longhaul.chaos.tool.recorder.RecordedCluster.SECOND;
import static dev.longhaul.chaos.tool.recorder.RecordedCluster.SITES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.longhaul.chaos.cluster.runtime.RunFolder;
import dev.longhaul.chaos.input.RunConfig;
import dev.longhaul.chaos.input.RunProperties;
import dev.longhaul.chaos.input.WorldRecords;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.runner.Experiment;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.tolerance.Forecast;
import dev.longhaul.results.figure.tolerance.Tolerance;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/**
 * Records bursts of silences and pauses beside real products, mostly at one site, and forecasts the second half's
 * elections from the first half. Run it with {@code .ci/full recording}. The recordings stay in
 * {@code target/recordings}. {@code -Drecording.seconds} sets the length of a half, and scales the searches with it.
 */
@Tag("acceptance")
@Timeout(1500)
class RecordingAcceptance {
    private static final long HALF = Long.getLong("recording.seconds", 220) * SECOND;
    private static final long SEED = Long.getLong("recording.seed", 1);
    private static final Path FOLDER = Path.of("target", "recordings");
    /** The sites of the episodes, by index. The first site has three in five. */
    private static final int[] PLACES = {0, 0, 0, 1, 2};
    private static final int[] BURSTS = {1, 1, 1, 2, 4};
    private static final long CALM = 3600 * SECOND;

    /** The lengths lie on both sides of each product's tolerance. */
    enum Product {
        ETCD("became leader at term", 800, 3500, 3000),
        OPENBAO("entering leader state", 200, 2000, 4000);

        private final String election;
        private final long shortest;
        private final long longest;
        private final long rest;

        Product(String election, long shortestMillis, long longestMillis, long restMillis) {
            this.election = election;
            shortest = shortestMillis * MILLI;
            longest = longestMillis * MILLI;
            rest = restMillis * MILLI;
        }

        String system() {
            return name().toLowerCase(Locale.ROOT);
        }

        Timeouts timeouts() {
            return searches("us-eu-ap").systems().get(ordinal()).timeouts().get(0);
        }
    }

    /**
     * @param episodes when each began, in nanoseconds since 1970
     * @param elections as the product logged them
     */
    private record Half(List<Event> injected, List<Long> episodes, long length, long elections) {}

    private record Recorded(Product product, Half first, Half second, Path firstTopology, Path wholeTopology) {}

    /** etcd keeps its default timeouts. */
    private static RunConfig searches(String topology) {
        return new RunProperties(Map.of("systems", "etcd,openbao", "timeouts", "performance_multiplier=1", "regions",
                topology, "suites", "ElectionFrequency", "disturbances", "silence,pause,follower-silence",
                "concurrency", "2", "client.rate", "2", "budget", Math.max(300, 5 * HALF / 2 / SECOND) + "s"))
                .run(SEED);
    }

    @Test
    void theForecastOfTheFirstHalfContainsTheElectionsOfTheSecond() throws Exception {
        RunFolder.remove(FOLDER);
        List<Recorded> all = new ArrayList<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Recorded> one : threads.invokeAll(
                    Stream.of(Product.values()).<Callable<Recorded>>map(product -> () -> record(product)).toList())) {
                all.add(one.get());
            }
        } finally {
            threads.shutdownNow();
        }
        // Tolerances depend only on the RTTs, which both recordings share.
        Analysis searched = new Experiment(searches(all.get(0).firstTopology.toString()), System.out)
                .run(FOLDER.resolve("runs")).analysis();

        assertAll(all.stream().flatMap(one -> Stream.<Executable>of(() -> check(one, searched), () -> compare(
                Stream.concat(one.first.injected.stream(), one.second.injected.stream()).toList(),
                World.load(one.wholeTopology.toString())))));
    }

    private static Recorded record(Product product) throws Exception {
        Path directory = Files.createDirectories(FOLDER.resolve(product.system()));
        RandomGenerator random = new Streams(SEED).named(product.system()).generator();
        try (RecordedCluster cluster = new RecordedCluster(product.system(), product.timeouts(), directory)) {
            cluster.start();
            assertThat(cluster.logged(product.election)).as("the logs show the first election").isPositive();
            Half first = disturb(cluster, product, random);
            Path firstTopology = cluster.topology("first-half");
            Half second = disturb(cluster, product, random);
            cluster.stopRecorders();
            return new Recorded(product, first, second, firstTopology, cluster.topology("whole"));
        }
    }

    private static Half disturb(RecordedCluster cluster, Product product, RandomGenerator random) throws Exception {
        List<Event> injected = new ArrayList<>();
        List<Long> episodes = new ArrayList<>();
        long before = cluster.logged(product.election);
        long begun = cluster.now();
        while (cluster.now() < begun + HALF) {
            episodes.add(System.currentTimeMillis() * MILLI - SECOND);
            Kind kind = random.nextBoolean() ? Kind.SILENCE : Kind.PAUSE;
            List<String> site = List.of(SITES.get(PLACES[random.nextInt(PLACES.length)]));
            for (int left = BURSTS[random.nextInt(BURSTS.length)]; left > 0; left--) {
                injected.add(cluster.inject(kind, site, random.nextLong(product.shortest, product.longest)));
                cluster.idle(product.rest + random.nextLong(SECOND / 2));
            }
        }
        Half half = new Half(injected, episodes, cluster.now() - begun, cluster.logged(product.election) - before);
        System.out.printf("%s: %d disturbances in %d episodes caused %d elections in %d s%n", product.system(),
                injected.size(), episodes.size(), half.elections, half.length / SECOND);
        return half;
    }

    private static void check(Recorded one, Analysis searched) {
        List<Tolerance> tolerances = searched.evaluation().figures().values().stream()
                .filter(figures -> figures.result().cell().system().equals(one.product.system()))
                .flatMap(figures -> figures.tolerances().reported().stream()).toList();
        double stretch = 1 + (double) CALM * one.first.episodes.size() / one.first.length;
        Forecast forecast = Forecast.of(withCalmPeriods(one, stretch), tolerances, any -> Sample.EMPTY, false)
                .orElseThrow();
        Estimate expected = forecast.elections(stretch * one.second.length);
        Interval predicted = forecast.count(stretch * one.second.length);
        System.out.printf("Forecast for %s: %.1f elections expected, 95%% predictive interval %.0f to %.0f, %d logged"
                + " in %d s; blind spots: %s%n", one.product.system(), expected.value(), predicted.low(),
                predicted.high(), one.second.elections, one.second.length / SECOND, forecast.blindSpots());

        assertThat(tolerances).map(Tolerance::kind).contains(DisturbanceKind.SILENCE, DisturbanceKind.PAUSE);
        assertThat((double) one.second.elections).as(one.product.system()).isBetween(predicted.low(), predicted.high());
    }

    /**
     * The test skips the calm between episodes. Without it, the forecast would take them all for one.
     *
     * @param stretch by what factor the calm prolongs a half
     */
    private static WorldRecord withCalmPeriods(Recorded one, double stretch) {
        WorldRecord topology = WorldRecords.of(World.load(one.firstTopology.toString()));
        UnaryOperator<Long> delayed = start -> {
            assertThat(start).as("the recorders' clock").isCloseTo(one.first.episodes.get(0), within(CALM));
            return start + CALM * one.first.episodes.stream().filter(begun -> begun <= start).count();
        };
        return topology.exposedTo(topology.disturbances().stream().map(series -> new Series(series.kind(),
                series.sites(), series.bins().stream().map(bin -> new Bin(bin.shortest(), bin.longest(), bin.count(),
                        bin.starts().stream().map(delayed).toList())).toList(),
                (long) (stretch * series.period()), true, series.source(), series.resolution())).toList(), List.of());
    }

    private static void compare(List<Event> injected, World world) {
        List<Event> recorded = world.exposure().recorded();
        Map<Event, Event> pairs = RecordedCluster.match(injected, recorded);
        SoftAssertions.assertSoftly(softly -> Stream.of(Kind.SILENCE, Kind.PAUSE).forEach(kind -> {
            long count = injected.stream().filter(truth -> truth.kind() == kind).count();
            List<Event> found = pairs.keySet().stream().filter(truth -> truth.kind() == kind).toList();
            assertThat(found).as("recorded " + kind).isNotEmpty();
            long contained = found.stream().filter(truth -> {
                long extra = inFlight(truth);
                return pairs.get(truth).shortest() <= truth.longest() + extra
                        && pairs.get(truth).longest() >= truth.shortest() + extra;
            }).count();
            long[] widths = found.stream().map(pairs::get).mapToLong(seen -> seen.longest() - seen.shortest()).sorted()
                    .toArray();
            long[] errors = found.stream().mapToLong(truth -> Math.abs(truth.shortest() + inFlight(truth)
                    - (pairs.get(truth).shortest() + pairs.get(truth).longest()) / 2)).sorted().toArray();
            System.out.printf("%s: %d injected, %d recorded, %d within their bounds; median width %d ms; error of the"
                    + " middle: median %d ms, largest %d ms%n", kind, count, found.size(), contained,
                    widths[widths.length / 2] / MILLI, errors[errors.length / 2] / MILLI,
                    errors[errors.length - 1] / MILLI);
            softly.assertThat((double) contained).as(kind + " within the bounds").isGreaterThanOrEqualTo(0.9 * count);
        }));
        System.out.println("Recorded, but not injected: " + recorded.stream().filter(seen -> !pairs.containsValue(seen))
                .collect(Collectors.groupingBy(Event::kind,
                        Collectors.summarizingLong(seen -> seen.longest() / MILLI))));
    }

    /** The router also drops the packets in flight, which prolongs a link's silence by its one-way delay. */
    private static long inFlight(Event truth) {
        String site = truth.sites().get(0);
        return truth.kind() == Kind.PAUSE
                ? 0
                : SITES.stream().filter(other -> !other.equals(site))
                        .mapToLong(other -> RecordedCluster.WORLD.oneWay().get(new RegionPair(site, other))).min()
                        .orElseThrow();
    }
}
