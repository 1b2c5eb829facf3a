package dev.longhaul.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.report.distance.MakersLimit;
import dev.longhaul.results.report.distance.RoundTripRow;
import dev.longhaul.results.report.distance.RoundTripWords;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundTripWordsTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long DAY = 86_400_000 * MILLISECOND;

    private static RoundTripRow row(double roundTrip, long elections, double leaderless, long outage) {
        return new RoundTripRow(roundTrip, false, Rate.of(elections, 30 * DAY), leaderless, Sample.EMPTY, Sample.EMPTY,
                Sample.of(LongStream.of(outage * MILLISECOND), LongStream.empty()), Proportion.of(0, 0));
    }

    @Test
    void whereNothingBreaksTheEvidenceSaysHowSureThatIs() {
        List<RoundTripRow> rows = List.of(row(1, 0, 0, 1000), row(150, 0, 0, 2000));

        assertTrue(
                RoundTripWords.finding(rows).startsWith("Simulated: no distance up to 150 ms costs a working leader"));
        assertTrue(RoundTripWords.evidence(rows).contains("no election in 30 d without a fault, so that there are 3.69"
                + " a month at most"), RoundTripWords.evidence(rows));
    }

    @Test
    void whatBreaksIsToldWithWhere() {
        assertEquals(
                "Simulated: from 50 ms on clients wait at least 3 times as long for the next leader as at 1 ms; from 150 ms on a"
                        + " working leader is replaced without need, 2 times a day there; from 300 ms on no leader lasts: nobody"
                        + " leads for 90% of the time",
                RoundTripWords.finding(List.of(row(1, 0, 0, 1000), row(50, 0, 0, 3500), row(150, 60, 0, 4000),
                        row(300, 9, 0.9, 9000))));
    }

    @Test
    void aLeaderThatNoPauseMayStrikeIsToldOf() {
        RoundTripRow calm = row(8, 0, 0, 1000);
        RoundTripRow touchy = new RoundTripRow(18, false, calm.elections(), 0, Sample.EMPTY, Sample.EMPTY,
                calm.unserved(), Proportion.of(3, 100));

        assertTrue(RoundTripWords.pauses(List.of(calm)).isEmpty());
        assertTrue(RoundTripWords.pauses(List.of(calm, touchy)).orElseThrow().endsWith(
                "from 18 ms on: in 3 of 100 such pauses there."));
    }

    @Test
    void etcdsRuleGoesByItsTimeoutAndVaultsLimitIsNotOpenBaos() {
        Timeouts timeouts = new Timeouts(2000 * MILLISECOND, 4000 * MILLISECOND, 200 * MILLISECOND);

        assertEquals(200, MakersLimit.of(new Cell("", "etcd", timeouts, "all")).orElseThrow().roundTrip());
        assertEquals("HashiCorp’s limit for Vault",
                MakersLimit.of(new Cell("", "openbao", timeouts, "all")).orElseThrow().label());
        assertTrue(MakersLimit.of(new Cell("", timeouts, "all")).isEmpty());
    }
}
