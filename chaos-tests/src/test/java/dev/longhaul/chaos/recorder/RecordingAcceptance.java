package dev.longhaul.chaos.recorder;

import static dev.longhaul.chaos.recorder.RecordedCluster.MILLI;
import static dev.longhaul.chaos.recorder.RecordedCluster.SECOND;
import static dev.longhaul.chaos.recorder.RecordedCluster.SITES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longhaul.chaos.cluster.place.RunFolder;
import dev.longhaul.chaos.experiment.Experiment;
import dev.longhaul.chaos.random.Streams;
import dev.longhaul.chaos.scenario.RunConfig;
import dev.longhaul.chaos.scenario.RunProperties;
import dev.longhaul.regions.Exposure.Event;
import dev.longhaul.regions.Exposure.Kind;
import dev.longhaul.regions.RegionPair;
import dev.longhaul.regions.World;
import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.measure.Analysis;
import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.tolerance.Forecast;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Records a seeded series of silences and pauses beside a real product, and forecasts the second half's elections from
 * the first half. Run it with {@code .ci/full recording}. The recordings stay in {@code target/recordings}.
 */
@Tag("acceptance")
@Timeout(1500)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecordingAcceptance {
    private static final long HALF = 240 * SECOND;
    private static final long SEED = Long.getLong("recording.seed", 1);
    private static final String SECOND_HALF = "second-half.txt";

    /** The lengths lie on both sides of each product's tolerance. */
    enum Product {
        ETCD("became leader at term", 200, 3500, 3000),
        OPENBAO("entering leader state", 100, 2000, 4000);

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

        RunConfig run(String topology) {
            return new RunProperties(Map.of("systems", system(), "timeouts", this == ETCD ? "default" : "1000-2000",
                    "regions", topology, "suites", "ElectionFrequency", "budget", "10m")).run(SEED);
        }

        Timeouts timeouts() {
            return run("us-eu-ap").systems().get(0).timeouts().get(0);
        }

        Path directory() {
            return Path.of("target", "recordings", system());
        }
    }

    static Stream<Product> products() {
        return Stream.of(Product.values())
                .filter(product -> System.getProperty("recording.systems", "etcd,openbao").contains(product.system()));
    }

    @Order(1)
    @ParameterizedTest
    @MethodSource("products")
    void theRecordingHasEachInjectedDisturbanceWithItsLength(Product product) throws Exception {
        Path directory = product.directory();
        RunFolder.remove(directory);
        Files.createDirectories(directory);
        RandomGenerator random = new Streams(SEED).named(product.system()).generator();
        List<Event> injected = new ArrayList<>();
        try (RecordedCluster cluster = new RecordedCluster(product.system(), product.timeouts(), directory)) {
            cluster.start();
            long atStart = cluster.logged(product.election);
            assertThat(atStart).as("the logs show the first election").isPositive();
            disturb(cluster, product, random, injected);
            cluster.topology("first-half");
            long middle = cluster.now();
            long atMiddle = cluster.logged(product.election);
            disturb(cluster, product, random, injected);
            long length = cluster.now() - middle;
            long elections = cluster.logged(product.election) - atMiddle;
            Files.writeString(directory.resolve(SECOND_HALF), elections + " " + length);
            System.out.printf("%s: %d elections in the first half, and %d in the second half of %d s%n",
                    product.system(), atMiddle - atStart, elections, length / SECOND);
            cluster.stopRecorders();
            Files.write(directory.resolve("injected.txt"), injected.stream().map(Event::toString).toList());
            compare(injected, World.load(cluster.topology("whole").toString()));
        }
    }

    @Order(2)
    @ParameterizedTest
    @MethodSource("products")
    void theForecastOfTheFirstHalfContainsTheElectionsOfTheSecond(Product product) throws IOException {
        Path directory = product.directory();
        String[] second = Files.readString(directory.resolve(SECOND_HALF)).split(" ");
        double elections = Double.parseDouble(second[0]);
        long length = Long.parseLong(second[1]);
        Analysis analysis = new Experiment(product.run(directory.resolve("first-half/first-half.yaml").toString()),
                System.out).run(directory.resolve("runs")).analysis();
        Forecast forecast = FigureSet.of(analysis).values().iterator().next().forecast().orElseThrow();
        Interval predicted = forecast.count(length);
        System.out.printf("%s: %s elections expected, count in %s, %.0f logged; tolerances missing: %s%n",
                product.system(), forecast.elections(length), predicted, elections, forecast.missingTolerances());
        assertThat(forecast.missingTolerances()).doesNotContain(DisturbanceKind.SILENCE, DisturbanceKind.PAUSE);
        assertThat(elections).isBetween(predicted.low(), predicted.high());
    }

    private static void disturb(RecordedCluster cluster, Product product, RandomGenerator random, List<Event> log) {
        for (long end = cluster.now() + HALF; cluster.now() < end;) {
            log.add(cluster.inject(random.nextBoolean() ? Kind.SILENCE : Kind.PAUSE,
                    List.of(SITES.get(random.nextInt(SITES.size()))),
                    random.nextLong(product.shortest, product.longest)));
            cluster.idle(product.rest + Math.round(random.nextExponential() * SECOND));
        }
    }

    private static void compare(List<Event> injected, World world) {
        List<Event> recorded = world.exposure().recorded();
        Map<Event, Event> pairs = RecordedCluster.match(injected, recorded);
        SoftAssertions.assertSoftly(softly -> Stream.of(Kind.SILENCE, Kind.PAUSE).forEach(kind -> {
            long count = injected.stream().filter(truth -> truth.kind() == kind).count();
            List<Event> found = pairs.keySet().stream().filter(truth -> truth.kind() == kind).toList();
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
