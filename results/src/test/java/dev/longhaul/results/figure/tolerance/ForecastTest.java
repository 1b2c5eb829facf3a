package dev.longhaul.results.figure.tolerance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Kind;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Measurement.Injection.Winner;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForecastTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1000 * MS;
    private static final long DAY = (long) Forecast.DAY;
    private static final List<String> SITES = List.of("a", "b", "c");
    private static final List<FailureRate> FOUR_KILLS = List.of(new FailureRate(TrialKind.KILL, 4, false, "assumed"));
    /** Elects from 400 ms on, which costs 3 s. */
    private static final Tolerance SHORT = sharp(DisturbanceKind.SILENCE, 400 * MS, 3 * SECOND);
    private static final Tolerance LONG = sharp(DisturbanceKind.SILENCE, 2500 * MS, 12 * SECOND);
    private static final Tolerance FOLLOWER = survived(DisturbanceKind.FOLLOWER_SILENCE, 0);

    private static Tolerance survived(DisturbanceKind kind, long downtime) {
        Injection one = new Injection(0, "c1", "t1", 0, kind, 4 * SECOND, false, false, downtime);
        return new Tolerance(kind, List.of(one, one), false);
    }

    private static Tolerance sharp(DisturbanceKind kind, long threshold, long downtime) {
        return sharp(kind, threshold, downtime, Winner.OTHER);
    }

    private static Tolerance sharp(DisturbanceKind kind, long threshold, long downtime, Winner winner) {
        return new Tolerance(kind, IntStream.rangeClosed(-8, 8).filter(step -> step != 0).mapToObj(step -> {
            long size = Math.round(threshold * Math.exp(step / 100.0));
            return new Injection(0, "c1", "t1", 0, kind, size, step > 0, false, step > 0 ? downtime : size, winner);
        }).toList(), false);
    }

    private static WorldRecord topology(List<String> nodes, List<Series> series, List<FailureRate> failures) {
        return new WorldRecord("t", "", nodes, nodes, List.of(), List.of(), Map.of(), List.of(), List.of())
                .exposedTo(series, failures);
    }

    private static List<Series> eachSite(long period, boolean measured, Bin... bins) {
        return SITES.stream().map(site -> new Series(Kind.SILENCE, List.of(site), List.of(bins), period, measured, ""))
                .toList();
    }

    private static Forecast forecast(List<Series> series, Tolerance tolerance, long failover) {
        return Forecast.of(topology(SITES, series, FOUR_KILLS), List.of(tolerance, FOLLOWER),
                kind -> Sample.of(LongStream.of(failover, failover)), false).orElseThrow();
    }

    @Test
    void assumedRatesGiveTheFiguresOfAHandCalculation() {
        // Half of the lengths lie above the threshold, and the leader is in one of the sites.
        Forecast forecast = forecast(eachSite(DAY, false, new Bin(200 * MS, 600 * MS, 2)), SHORT, 5 * SECOND);

        assertThat(forecast.elections(DAY).value()).isCloseTo(1, within(0.02));
        assertThat(forecast.elections(DAY).low()).isCloseTo(forecast.elections(DAY).high(), within(0.13));
        assertThat(forecast.failures()).isEqualTo(20.0 * SECOND);
        assertThat(forecast.downtime().value()).isCloseTo((20 + 365.25 * 3) * SECOND, withinPercentage(2));
        Interval count = forecast(eachSite(DAY, false, new Bin(SECOND, SECOND, 1)), SHORT, SECOND).count(10 * DAY);
        assertThat(new double[]{count.low(), count.high()}).containsExactly(new double[]{4, 17}, within(1.0));
    }

    @Test
    void aToleratedSilenceCostsItsOwnDowntimeFromOneSecond() {
        Forecast forecast = forecast(eachSite((long) Forecast.YEAR, false, new Bin(500 * MS, 500 * MS, 1000),
                new Bin(2 * SECOND, 2 * SECOND, 10)), LONG, 12 * SECOND);

        assertThat(forecast.falseAlarms()).isZero();
        assertThat(forecast.tolerated()).isCloseTo(20.0 * SECOND, within(1e3));
    }

    @Test
    void theIntervalOfAMeasuredRateContainsTheTrueRate() {
        SplittableRandom random = new SplittableRandom(1);
        long hits = IntStream.range(0, 40).filter(any -> {
            List<Series> series = SITES.stream().map(site -> new Series(Kind.SILENCE, List.of(site),
                    List.of(new Bin(SECOND, SECOND, random.doubles(7000).filter(x -> x < 0.001).count())), 7 * DAY,
                    true, "")).toList();
            Estimate daily = forecast(series, SHORT, SECOND).elections(DAY);
            return daily.low() <= 1 && 1 <= daily.high() && daily.high() < 5;
        }).count();

        assertThat(hits).isGreaterThanOrEqualTo(38);
    }

    @Test
    void theLeaderLeavesANoisySiteOnlyIfElectionsMoveIt() {
        List<Series> noisy = List.of(
                new Series(Kind.SILENCE, List.of("a"), List.of(new Bin(410 * MS, 410 * MS, 3)), DAY, false, ""));
        Function<Winner, Forecast> with = winner -> forecast(noisy,
                sharp(DisturbanceKind.SILENCE, 400 * MS, SECOND, winner), SECOND);

        // Every second kill brings the leader back.
        assertThat(with.apply(Winner.OTHER).elections(Forecast.YEAR).value()).isCloseTo(2, within(0.02));
        assertThat(with.apply(Winner.OTHER).pinned().getValue()).isCloseTo(91, withinPercentage(10));
        assertThat(with.apply(Winner.SAME).elections(DAY).value()).isCloseTo(1, within(0.2));
        Forecast stored = with.apply(Winner.UNKNOWN);
        assertThat(stored.elections(DAY).value()).isCloseTo(1, within(0.1));
        assertThat(stored.elections(Forecast.YEAR).low()).isCloseTo(2, within(0.02));
        assertThat(stored.overestimates()).singleElement().asString().contains("moves the leader");
    }

    @Test
    void aBurstIsOneObservationAndCostsOneElection() {
        List<Series> bursts = SITES.stream().map(site -> new Series(Kind.SILENCE, List.of(site),
                List.of(new Bin(2 * SECOND, 2 * SECOND, 40, LongStream.range(0, 40)
                        .mapToObj(at -> (at / 10 * 3 + SITES.indexOf(site)) * DAY + at % 10 * 5 * SECOND).toList())),
                30 * DAY, true, "")).toList();
        Estimate elections = forecast(bursts, SHORT, SECOND).elections(30 * DAY);

        // The bursts visit the sites in turn, so two of three hit the leader.
        assertThat(elections.value()).isCloseTo(8, within(0.5));
        assertThat(elections.high() / elections.low()).isBetween(3.0, 7.0);
        assertThat(forecast(eachSite(30 * DAY, true, new Bin(SECOND, SECOND, 40)), SHORT, SECOND).overestimates())
                .singleElement().asString().contains("bursts");
    }

    /** One silence at each of some minutes of every day. */
    private static Series nightly(String site, int firstDay, int days, int... minutes) {
        List<Long> starts = IntStream.range(firstDay, firstDay + days).boxed()
                .flatMap(day -> IntStream.of(minutes).mapToObj(minute -> day * DAY + minute * 60 * SECOND)).toList();
        return new Series(Kind.SILENCE, List.of(site), List.of(new Bin(3 * SECOND, 3 * SECOND, starts.size(), starts)),
                days * DAY, true, "");
    }

    @Test
    void silencesThatVisitTheSitesInTurnDeposeTheLeaderTwiceANight() {
        Forecast forecast = forecast(List.of(nightly("a", 0, 30, 0), nightly("b", 0, 30, 10), nightly("c", 0, 30, 20)),
                SHORT, SECOND);

        // The winner's site is next, or next but one, so the leader meets two of three silences.
        assertThat(forecast.elections(DAY).value()).isCloseTo(2, within(0.02));
        assertThat(forecast.elections(DAY).low()).isBetween(1.4, 2.0);
        assertThat(forecast.pinned().getValue()).isCloseTo(Forecast.MONTH / DAY, withinPercentage(2));
    }

    @Test
    void aLeaderThatHasLeftMissesTheRestOfASitesSilences() {
        Forecast forecast = forecast(List.of(nightly("a", 0, 30, 0, 5, 10, 15), nightly("b", 0, 30, 60, 65, 70, 75),
                nightly("c", 0, 30, 120, 125, 130, 135)), SHORT, SECOND);

        assertThat(forecast.elections(DAY).value()).isCloseTo(2, within(0.02));
    }

    @Test
    void sitesThatWereRecordedOneAfterAnotherAreNotTakenForCalmInBetween() {
        Forecast forecast = forecast(List.of(nightly("a", 0, 30, 0), nightly("b", 30, 30, 0), nightly("c", 60, 30, 0)),
                SHORT, SECOND);

        assertThat(forecast.elections(DAY).value()).isCloseTo(1, within(0.02));
    }

    @Test
    void frequentSilencesWithoutTimesShuffleTheLeaderBetweenRecordedOnes() {
        List<Series> series = new ArrayList<>(eachSite(DAY, false, new Bin(SECOND, SECOND, 100)));
        series.addAll(List.of(nightly("a", 0, 30, 0), nightly("b", 0, 30, 480), nightly("c", 0, 30, 960)));

        assertThat(forecast(series, SHORT, SECOND).elections(DAY).value()).isCloseTo(101, within(0.1));
    }

    @ParameterizedTest
    @CsvSource({"1000, 1, 3", "1500, 1, 3.26", "5000, 2, 6"})
    void aSilenceWithinAnElectionOnlyProlongsIt(long millisLater, double elections, double seconds) {
        List<Series> pairs = SITES.stream().map(site -> new Series(Kind.SILENCE, List.of(site),
                List.of(new Bin(410 * MS, 410 * MS, 2, LongStream.of(0, millisLater * MS)
                        .mapToObj(at -> at + SITES.indexOf(site) * DAY).toList())),
                (long) Forecast.YEAR, true, "")).toList();
        Forecast forecast = forecast(pairs, sharp(DisturbanceKind.SILENCE, 300 * MS, 3 * SECOND, Winner.SAME), SECOND);

        assertThat(forecast.elections(Forecast.YEAR).value()).isCloseTo(elections, within(0.05));
        assertThat(forecast.falseAlarms() / SECOND).isCloseTo(seconds, within(0.1));
    }

    @Test
    void aFinitePeriodDependsOnWhereTheLeaderStarts() {
        Forecast forecast = forecast(List.of(
                new Series(Kind.SILENCE, List.of("a"), List.of(new Bin(9 * SECOND, 9 * SECOND, 50)), DAY, false, "")),
                SHORT, SECOND);

        // The leader leaves the noisy site within the day, and only a rare kill brings it back.
        assertThat(forecast.count(DAY)).isEqualTo(new Interval(0, 1));
        assertThat(forecast.count(DAY, "a")).isEqualTo(new Interval(1, 1));
        assertThat(forecast.count(DAY, "b")).isEqualTo(new Interval(0, 0));
        assertThat(forecast.count(1000 * Forecast.YEAR).low()).isBetween(1850.0, 2000.0);
    }

    @Test
    void aSilentLinkStopsTheClientsAtItsFarEnd() {
        List<Series> link = List.of(new Series(Kind.LINK_SILENCE, List.of("a", "b"),
                List.of(new Bin(4 * SECOND, 4 * SECOND, 1)), DAY, false, ""));

        assertThat(forecast(link, survived(DisturbanceKind.LINK_SILENCE, 4 * SECOND), SECOND).tolerated())
                .isCloseTo(365.25 * 4 * SECOND * 2 / 3, withinPercentage(0.1));
        assertThat(forecast(link, SHORT, SECOND).blindSpots())
                .containsExactly("the effect of a link silence was not measured");
    }

    @ParameterizedTest
    @CsvSource({"SILENCE, 9000, 2000, miss silences under 2 s", "SILENCE, 9000, 110,",
            "DISK_STALL, 2000, 0, disk stall was not measured", "DISK_STALL, 80, 0, 'silences of a, b, c'"})
    void aSourceThatCannotSeeACauseGivesALowerBound(Kind kind, long millis, long resolution, String why) {
        List<Series> series = SITES.stream().map(site -> new Series(kind, List.of(site),
                List.of(new Bin(millis * MS, millis * MS, 1)), 900 * DAY, true, "", resolution * MS)).toList();
        Forecast fast = forecast(series, SHORT, 5 * SECOND);

        assertThat(fast.beats(forecast(series, LONG, 13 * SECOND))).isEqualTo(why == null);
        if (why != null) {
            assertThat(fast.blindSpots().get(0)).contains(why);
            assertThat(fast.elections(DAY).high()).isInfinite();
            assertThat(fast.recordingToDecide(1)).isEmpty();
        }
    }

    @Test
    void anUnseenSilenceDoesNotHideTheCostOfANoisySite() {
        Estimate downtime = forecast(List.of(new Series(Kind.SILENCE, List.of("a"),
                List.of(new Bin(1500 * MS, 1500 * MS, 30)), DAY, true, "")), LONG, 0).downtime();

        assertThat(downtime.value()).isCloseTo(365.25 * 30 * 1.5 * SECOND / 3, withinPercentage(1));
    }

    @Test
    void aSearchThatEndedEarlyConfirmsNothing() {
        assertThat(forecast(eachSite(DAY, false, new Bin(9 * SECOND, 9 * SECOND, 1)),
                survived(DisturbanceKind.SILENCE, 0), SECOND).blindSpots())
                .containsExactly("no leader silence of over 4 s was tested");
    }

    @ParameterizedTest
    @CsvSource({"a b c, SILENCE, a, SILENCE", "a b c, SILENCE, b, FOLLOWER_SILENCE", "a b c, SILENCE, b c, SILENCE",
            "a a b, SILENCE, a, FOLLOWER_SILENCE", "a b b, SILENCE, b, SILENCE", "a a a, SILENCE, a, SILENCE",
            "a b c, LINK_SILENCE, a b, LINK_SILENCE", "a b c, LINK_SILENCE, b c,",
            "a b b, LINK_SILENCE, a b, SILENCE",
            "a b c, PAUSE, a, PAUSE", "a b c, PAUSE, b, FOLLOWER_SILENCE", "a b c, DISK_STALL, a, DISK_STALL",
            "a b c, DISK_STALL, b,"})
    void theEffectOnALeaderInSiteADependsOnItsQuorum(String nodes, Kind kind, String sites, DisturbanceKind effect) {
        Series series = new Series(kind, List.of(sites.split(" ")), List.of(), DAY, false, "");

        assertThat(new Effects(topology(List.of(nodes.split(" ")), List.of(series), List.of())).of(series, "a"))
                .isEqualTo(Optional.ofNullable(effect));
    }

    @Test
    void aCleanRecordingNeedsAboutTwoDaysForOneElectionADay() {
        Forecast oneDay = forecast(eachSite(DAY, true), SHORT, 5 * SECOND);

        // Three sites without a silence bound the pooled rate at 3.69 / 3. They may differ, which adds a little.
        assertThat(oneDay.elections(DAY).value()).isZero();
        assertThat(oneDay.elections(DAY).high()).isBetween(1.23, 2.4);
        assertThat(oneDay.recordingToDecide(1).orElseThrow() / DAY + 1).isCloseTo(oneDay.elections(DAY).high(),
                withinPercentage(6));
        assertThat(forecast(eachSite(4 * DAY, true), SHORT, 5 * SECOND).recordingToDecide(1)).isEmpty();
    }

    @Test
    void aCleanWeekDoesNotConfirmShortTimeouts() {
        Forecast fast = forecast(eachSite(7 * DAY, true), SHORT, 5 * SECOND);
        Forecast slow = forecast(eachSite(7 * DAY, true), LONG, 13 * SECOND);

        assertThat(fast.beats(slow)).isFalse();
        // 32 s saved a year, against about 1.6 unseen elections of 3 s in each recorded period.
        long enough = 7 * DAY + (long) fast.recordingToBeat(slow).orElseThrow();
        assertThat(enough / DAY).isBetween(45L, 65L);
        assertThat(forecast(eachSite(enough, true), SHORT, 5 * SECOND)
                .beats(forecast(eachSite(enough, true), LONG, 13 * SECOND))).isTrue();
    }

    @Test
    void forecastsWithoutFailuresRankNothing() {
        Optional<Forecast> onlyDisturbances = Forecast.of(topology(SITES, eachSite(DAY, true), List.of()),
                List.of(SHORT), kind -> Sample.EMPTY, false);

        assertThat(onlyDisturbances).isPresent();
        assertThat(Forecast.comparable(List.of(onlyDisturbances, onlyDisturbances))).isFalse();
        assertThat(Forecast.of(topology(SITES, List.of(), FOUR_KILLS), List.of(SHORT), kind -> Sample.EMPTY, false))
                .isEmpty();
    }

    @Test
    void theBreakEvenPointHoldsForEveryLength() {
        Sample fast = Sample.of(LongStream.of(5 * SECOND, 5 * SECOND));
        Sample slow = Sample.of(LongStream.of(9, 11, 13, 13, 15, 17).map(seconds -> seconds * SECOND));
        BreakEven even = BreakEven.of(SHORT, fast, LONG, slow).orElseThrow();

        // The saving is 8 s, with a t interval of 2.97 s on each side, and an election costs 3 s.
        assertThat(new double[]{even.interval().low(), even.ratio(), even.interval().high()})
                .containsExactly(new double[]{5.03 / 3, 8.0 / 3, 10.97 / 3}, within(0.01));
        for (long length : List.of(500 * MS, SECOND, 2 * SECOND)) {
            List<Series> series = eachSite((long) Forecast.YEAR, false, new Bin(length, length, 3.99 * even.ratio()));
            assertThat(forecast(series, SHORT, 5 * SECOND).downtime().value())
                    .isLessThan(forecast(series, LONG, 13 * SECOND).downtime().value());
        }
        assertThat(BreakEven.of(LONG, fast, SHORT, slow)).isEmpty();
    }

    @Test
    void realInjectionsOverruleASimulationThatTheyContradict() {
        Tolerance simulated = new Tolerance(DisturbanceKind.SILENCE, LONG.injections(), true);

        assertThat(new Tolerances(List.of(SHORT), List.of(simulated)).get(DisturbanceKind.SILENCE)).contains(SHORT);
        assertThat(new Tolerances(List.of(LONG), List.of(simulated)).get(DisturbanceKind.SILENCE)).contains(simulated);
    }
}
