package dev.longhaul.results.tolerance;

import static org.assertj.core.api.Assertions.withinPercentage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.longhaul.results.measure.Interval;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.summary.Estimate;
import dev.longhaul.results.record.DisturbanceKind;
import dev.longhaul.results.record.ExposureRecord.Bin;
import dev.longhaul.results.record.ExposureRecord.FailureRate;
import dev.longhaul.results.record.ExposureRecord.Kind;
import dev.longhaul.results.record.ExposureRecord.Series;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.util.DoubleComparator;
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

    private static Tolerance sharp(DisturbanceKind kind, long threshold, long downtime) {
        return new Tolerance(kind, IntStream.rangeClosed(-8, 8).filter(step -> step != 0).mapToObj(step -> {
            long size = Math.round(threshold * Math.exp(step / 100.0));
            return new Injection(0, "c1", "t1", 0, kind, size, step > 0, false, step > 0 ? downtime : size);
        }).toList(), false);
    }

    private static WorldRecord topology(List<String> nodes, List<Series> series, List<FailureRate> failures) {
        return new WorldRecord("t", "", nodes, nodes, List.of(), List.of(), Map.of()).exposedTo(series, failures);
    }

    private static List<Series> eachSite(long period, boolean measured, Bin... bins) {
        return SITES.stream().map(site -> new Series(Kind.SILENCE, List.of(site), List.of(bins), period, measured, ""))
                .toList();
    }

    private static Forecast forecast(List<Series> series, Tolerance tolerance, long failover) {
        return new Forecast(topology(SITES, series, FOUR_KILLS), List.of(tolerance),
                kind -> Sample.of(LongStream.of(failover, failover)));
    }

    @Test
    void assumedRatesGiveTheFiguresOfAHandCalculation() {
        // Half of the lengths lie above the threshold, and the leader is in one of the sites.
        Forecast forecast = forecast(eachSite(DAY, false, new Bin(200 * MS, 600 * MS, 2)), SHORT, 5 * SECOND);

        assertThat(forecast.elections(DAY).value()).isCloseTo(1, within(0.02));
        assertThat(forecast.elections(DAY).low()).isCloseTo(forecast.elections(DAY).high(), within(0.13));
        assertThat(forecast.failures()).isEqualTo(20.0 * SECOND);
        assertThat(forecast.downtime().value()).isCloseTo((20 + 365.25 * 3) * SECOND, withinPercentage(2));
        assertThat(forecast.missingTolerances()).containsExactly(DisturbanceKind.FOLLOWER_SILENCE);
        assertThat(forecast(eachSite(DAY, false, new Bin(SECOND, SECOND, 1)), SHORT, SECOND).count(10 * DAY))
                .isEqualTo(new Interval(4, 17));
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
        long hits = IntStream.range(0, 200).filter(any -> {
            List<Series> series = SITES.stream().map(site -> new Series(Kind.SILENCE, List.of(site),
                    List.of(new Bin(SECOND, SECOND, random.doubles(7000).filter(x -> x < 0.001).count())), 7 * DAY,
                    true, "")).toList();
            Estimate daily = forecast(series, SHORT, SECOND).elections(DAY);
            return daily.low() <= 1 && 1 <= daily.high() && daily.high() < 5;
        }).count();

        assertThat(hits).isGreaterThanOrEqualTo(190);
    }

    @Test
    void oneNoisySiteCountsOnlyWhileItLeads() {
        Estimate daily = forecast(List.of(new Series(Kind.SILENCE, List.of("a"), List.of(new Bin(SECOND, SECOND, 3)),
                DAY, false, "")), SHORT, SECOND).elections(DAY);

        assertThat(List.of(daily.low(), daily.value(), daily.high())).usingComparatorForType(
                new DoubleComparator(1e-9), Double.class).containsExactly(0.0, 1.0, 3.0);
    }

    @ParameterizedTest
    @CsvSource({"a b c, SILENCE, a, SILENCE", "a b c, SILENCE, b, FOLLOWER_SILENCE", "a b c, SILENCE, b c, SILENCE",
            "a a b, SILENCE, a, FOLLOWER_SILENCE", "a b b, SILENCE, b, SILENCE", "a a a, SILENCE, a, SILENCE",
            "a b c, LINK_SILENCE, a b, FOLLOWER_SILENCE", "a b c, LINK_SILENCE, b c,",
            "a b b, LINK_SILENCE, a b, SILENCE",
            "a b c, PAUSE, a, PAUSE", "a b c, PAUSE, b, FOLLOWER_SILENCE", "a b c, DISK_STALL, a, DISK_STALL",
            "a b c, DISK_STALL, b,"})
    void theEffectOnALeaderInSiteADependsOnItsQuorum(String nodes, Kind kind, String sites, DisturbanceKind effect) {
        Series series = new Series(kind, List.of(sites.split(" ")), List.of(), DAY, false, "");

        assertThat(new Effects(topology(List.of(nodes.split(" ")), List.of(series), List.of())).of(series, "a"))
                .isEqualTo(Optional.ofNullable(effect));
    }

    @Test
    void aCleanRecordingNeedsAlmostFourDaysForOneElectionADay() {
        Forecast oneDay = forecast(eachSite(DAY, true), SHORT, 5 * SECOND);

        assertThat(oneDay.elections(DAY).high()).isCloseTo(3.69, within(0.01));
        assertThat(oneDay.recordingToDecide(1).orElseThrow() / DAY).isBetween(2.69, 3.1);
        assertThat(forecast(eachSite(4 * DAY, true), SHORT, 5 * SECOND).recordingToDecide(1)).isEmpty();
    }

    @Test
    void aCleanWeekDoesNotConfirmShortTimeouts() {
        Forecast fast = forecast(eachSite(7 * DAY, true), SHORT, 5 * SECOND);
        Forecast slow = forecast(eachSite(7 * DAY, true), LONG, 13 * SECOND);

        // 32 s saved a year, against 3.69 unseen elections of 3 s in each recorded period.
        assertThat(fast.recordingToBeat(slow).orElseThrow() / DAY + 7).isBetween(126.0, 140.0);
    }

    @Test
    void forecastsWithoutFailuresRankNothing() {
        Optional<Forecast> onlyDisturbances = Forecast.of(topology(SITES, eachSite(DAY, true), List.of()),
                List.of(SHORT), kind -> Sample.EMPTY);

        assertThat(onlyDisturbances).isPresent();
        assertThat(Forecast.comparable(List.of(onlyDisturbances, onlyDisturbances))).isFalse();
        assertThat(Forecast.of(topology(SITES, List.of(), FOUR_KILLS), List.of(SHORT), kind -> Sample.EMPTY)).isEmpty();
    }

    @Test
    void bothSettingsHaveTheSameDowntimeAtTheBreakEvenPoint() {
        Sample fast = Sample.of(LongStream.of(5 * SECOND));
        Sample slow = Sample.of(LongStream.of(13 * SECOND));
        BreakEven even = BreakEven.of(SHORT, fast, LONG, slow).orElseThrow();
        List<Series> series = eachSite((long) Forecast.YEAR, false, new Bin(even.from(), even.to(), 4 * even.ratio()));

        assertThat(even.ratio()).isCloseTo(4.6, within(0.1));
        assertThat(forecast(series, SHORT, 5 * SECOND).downtime().value())
                .isCloseTo(forecast(series, LONG, 13 * SECOND).downtime().value(), withinPercentage(5));
        assertThat(BreakEven.of(LONG, fast, SHORT, slow)).isEmpty();
    }

    @Test
    void realInjectionsOverruleASimulationThatTheyContradict() {
        Tolerance simulated = new Tolerance(DisturbanceKind.SILENCE, LONG.injections(), true);

        assertThat(new Tolerances(List.of(SHORT), List.of(simulated)).get(DisturbanceKind.SILENCE)).contains(SHORT);
        assertThat(new Tolerances(List.of(LONG), List.of(simulated)).get(DisturbanceKind.SILENCE)).contains(simulated);
    }
}
