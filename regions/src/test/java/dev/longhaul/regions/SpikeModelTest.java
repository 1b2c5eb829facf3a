package dev.longhaul.regions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pings the built-in link model as the fantoch project pinged real regions, and compares the summaries. */
class SpikeModelTest {
    private static final int REPEATS = Integer.getInteger("spikes.repeats", 5);
    private static final long SECOND = 1_000_000_000L;
    private static final World BUILT_IN = World.load("us-eu-ap");
    private static final LinkId THERE = LinkId.nodes(0, 1);
    private static final List<Summary> MEASURED = new ArrayList<>();
    private static final List<Summary> MODELED = new ArrayList<>();

    /** In ms. The peak is the maximum less the mean. */
    private record Summary(int pings, double mean, double peak, double deviation) {
        /** More pings at the peak would give a larger deviation. */
        double mostPingsAtPeak() {
            return pings * Math.pow(deviation / peak, 2);
        }
    }

    @BeforeAll
    static void ping() throws IOException {
        read("gcp-2019-09.csv.gz", 3600);
        read("aws-2020-06.csv.gz", 1800);
        Random random = new Random(1);
        for (int repeat = 0; repeat < REPEATS; repeat++) {
            MEASURED.forEach(pair -> MODELED.add(ping(pair, random)));
        }
    }

    private static void read(String file, int pings) throws IOException {
        try (BufferedReader rows = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(SpikeModelTest.class.getResourceAsStream("ping-summaries/" + file)),
                StandardCharsets.UTF_8))) {
            rows.lines().skip(1).map(row -> row.split(",")).forEach(row -> MEASURED.add(new Summary(pings,
                    Double.parseDouble(row[3]), Double.parseDouble(row[4]) - Double.parseDouble(row[3]),
                    Double.parseDouble(row[5]))));
        }
    }

    private static Summary ping(Summary pair, Random random) {
        long half = Math.round(pair.mean * 1e6 / 2);
        World world = new World("pair", "", List.of("a", "b"), List.of(),
                Map.of(new RegionPair("a", "b"), half, new RegionPair("b", "a"), half), BUILT_IN.jitterShare(),
                BUILT_IN.drift(), BUILT_IN.episodes(), Map.of());
        DelaySchedule schedule = new DelaySchedule(world, random.nextLong());
        long[] delays = {schedule.initial().get(THERE), schedule.initial().get(THERE.reversed())};
        List<Change> changes = schedule.changesUntil(pair.pings * SECOND);
        long jitter = world.model(THERE).jitterMillis();
        DoubleSummaryStatistics rtts = new DoubleSummaryStatistics();
        double squares = 0;
        int next = 0;
        for (int second = 0; second < pair.pings; second++) {
            for (; next < changes.size() && changes.get(next).t() <= second * SECOND; next++) {
                delays[changes.get(next).link().equals(THERE) ? 0 : 1] = changes.get(next).delayNanos();
            }
            double rtt = (delays[0] + delays[1]) / 1e6 + 2 * jitter * (random.nextDouble() - random.nextDouble());
            rtts.accept(rtt);
            squares += rtt * rtt;
        }
        double mean = rtts.getAverage();
        return new Summary(pair.pings, pair.mean, rtts.getMax() - mean,
                Math.sqrt(Math.max(0, squares / pair.pings - mean * mean)));
    }

    private static double median(List<Summary> all, Predicate<Summary> which, ToDoubleFunction<Summary> figure) {
        return Variation.median(all.stream().filter(which).mapToDouble(figure));
    }

    @Test
    void largePeaksAreAsFrequentAsMeasured() {
        for (int millis : new int[]{10, 20, 50, 100, 150, 300}) {
            long measured = MEASURED.stream().filter(pair -> pair.peak > millis).count();
            double expected = MODELED.stream().filter(pair -> pair.peak > millis).count() / (double) REPEATS;
            System.out.printf(Locale.ROOT, "Over %d ms: %d pairs measured, %.1f modeled%n", millis, measured, expected);
            // The square root of a Poisson count has a standard deviation of about 0.5.
            assertThat(Math.sqrt(expected + 0.375)).as("over %d ms", millis)
                    .isCloseTo(Math.sqrt(measured + 0.375), within(millis < 20 ? 1.5 : 1));
        }
    }

    @Test
    void theUsualPeakIsAFewMillisecondsAtAnyRtt() {
        for (int[] band : new int[][]{{0, 50}, {50, 150}, {150, 1000}}) {
            Predicate<Summary> gcp = pair -> pair.mean >= band[0] && pair.mean < band[1] && pair.pings == 3600;
            Predicate<Summary> aws = pair -> pair.mean >= band[0] && pair.mean < band[1] && pair.pings == 1800;
            System.out.printf(Locale.ROOT, "Median peak from %d ms: GCP %.1f, modeled %.1f; AWS %.1f, modeled %.1f%n",
                    band[0], median(MEASURED, gcp, Summary::peak), median(MODELED, gcp, Summary::peak),
                    median(MEASURED, aws, Summary::peak), median(MODELED, aws, Summary::peak));
            assertThat(median(MODELED, gcp, Summary::peak) / median(MEASURED, gcp, Summary::peak)).isBetween(0.5, 2.0);
        }
    }

    @Test
    void largePeaksAreBriefAndDoNotGrowWithTheRtt() {
        Predicate<Summary> large = pair -> pair.peak > 50;
        System.out.printf(Locale.ROOT, "Pings at a peak over 50 ms, at most: %.1f measured, %.1f modeled%n",
                median(MEASURED, large, Summary::mostPingsAtPeak), median(MODELED, large, Summary::mostPingsAtPeak));
        assertThat(median(MODELED, large, Summary::mostPingsAtPeak)).isLessThan(
                MEASURED.stream().filter(large).mapToDouble(Summary::mostPingsAtPeak).max().orElseThrow());
        assertThat(median(MODELED, pair -> pair.peak > 20 && pair.mean > 150, Summary::peak)
                / median(MODELED, pair -> pair.peak > 20 && pair.mean < 100, Summary::peak)).isBetween(0.5, 1.5);
    }

    @Test
    void everyBuiltInTopologyHasTheseSpikes() {
        assertThat(ProfileFiles.BUILT_IN).allMatch(name -> World.load(name).episodes().equals(BUILT_IN.episodes()));
        assertThat(World.load("aws:eu-west-1,gcp:us-east1").episodes()).isEqualTo(BUILT_IN.episodes());
    }

    @Test
    void aFileChoosesAFactorOrAnAddedDelay(@TempDir Path folder) {
        Measurements files = new Measurements(folder).with("rtt", "from,to,rtt_ms\na,b,20\n");
        String keys = "rtt\nepisodes: {perHour: 2, duration: 3s, %s, source: x}";
        assertThat(files.load("a, b", keys.formatted("added: 5-80ms")).episodes())
                .isEqualTo(new Episodes(2, 3 * SECOND, 1, 1, 5_000_000, 80_000_000));
        assertThat(files.refused("a, b", keys.formatted("added: 5ms, factor: [2, 3]"))).contains("Remove 'added' or");
    }
}
