package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.text.yaml.ProfileException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In all that is read, Frankfurt and Dublin are 24.5 ms apart, Frankfurt and Oslo 31.2 ms, Dublin and Oslo 40.5 ms. */
class MatrixTest {
    private static final String NAME_COLUMNS = " Or write this in the topology file: matrix: [{file: m.csv, columns:"
            + " {from: NAME, to: NAME, rtt: NAME}}]";

    private static Matrix read(String text) {
        return MatrixReader.read(new ProfileFiles.Found("m.csv", "m", Optional.empty(), text.replace('/', '\n')));
    }

    private static String refused(String text) {
        return assertThrows(ProfileException.class, () -> read(text)).getMessage();
    }

    private static void assertDistances(String text) {
        Matrix matrix = read(text);
        assertEquals(24.5, matrix.roundTrip("Frankfurt", "Dublin").orElseThrow(), 1e-9);
        assertEquals(31.2, matrix.roundTrip("Oslo", "Frankfurt").orElseThrow(), 1e-9);
        assertEquals(40.5, matrix.roundTrip("Dublin", "Oslo").orElseThrow(), 1e-9);
    }

    @ParameterizedTest
    @ValueSource(strings = {
            ",Frankfurt,Dublin,Oslo/Frankfurt,-,24.5,31.2/Dublin,24.5,-,40.5/Oslo,31.2,40.5,-",
            ";Frankfurt;Dublin;Oslo/Frankfurt;0;24,5;31,2/Dublin;24,5;0;40,5/Oslo;31,2;40,5;0",
            "\tFrankfurt\tDublin\tOslo/Frankfurt\t0 ms\t24.5 ms\t31.2 ms/Dublin\t24.5 ms\t0 ms\t40.5 ms",
            "AWS latency (ms) week 12,,,/,Frankfurt,Dublin,Oslo/Frankfurt,0,24.5,31.2/Dublin,24.5,0,40.5",
            "\"\",\"Frankfurt\",\"Dublin\",\"Oslo\"/\"Frankfurt\",\"0\",\"24,5\",\"31,2\"/\"Dublin\",\"24,5\",\"0\",\"40,5\"",
            ",Frankfurt,Dublin,Oslo/Frankfurt,,24.5,31.2/Dublin,,,40.5/Oslo,,,",
            ",Frankfurt,Dublin,Oslo/Frankfurt,-/Dublin,24.5,-/Oslo,31.2,40.5,-",
            "| | Frankfurt | Dublin | Oslo |/|---|--:|--:|--:|/| Frankfurt | - | 24.5 | 31.2 |/| Dublin | 24.5 | - | 40.5 |",
            "RTT (\u00b5s),Frankfurt,Dublin,Oslo/Frankfurt,0,24500,31200/Dublin,24500,0,40500",
            "Oslo,Dublin,Frankfurt,source/31.2,24.5,0,Frankfurt/40.5,0,24.5,Dublin",
            ",Frankfurt,Dublin,Oslo,Average/Frankfurt,0,24.5,31.2,18/Dublin,24.5,0,40.5,20/Average,18,20,21,19",
            "RTT (s),Frankfurt,Dublin,Oslo/Frankfurt,0,0.0245,0.0312/Dublin,0.0245,0,0.0405",
            "rtt_s,Frankfurt,Dublin,Oslo/Frankfurt,0,0.0245,0.0312/Dublin,0.0245,0,0.0405",
            "Round trips in seconds/,Frankfurt,Dublin,Oslo/Frankfurt,0,0.0245,0.0312/Dublin,0.0245,0,0.0405",
            "AWS US,Frankfurt,Dublin,Oslo/Frankfurt,0,24.5,31.2/Dublin,24.5,0,40.5",
            ",Frankfurt (ms),Dublin (ms),Oslo (ms)/Frankfurt,0,24.5,31.2/Dublin,24.5,0,40.5/Oslo",
            "RTT (ms),Frankfurt (ms),Dublin (ms),Oslo (ms)/Frankfurt (ms),0,24.5,31.2/Dublin (ms),24.5,0,40.5",
            "Region,Frankfurt [us],Dublin [us],Oslo [us]/Frankfurt,0,24500,31200/Dublin,24500,0,40500",
            "Region(s) of ours/,Frankfurt,Dublin,Oslo/Frankfurt,0,24.5,31.2/Dublin,24.5,0,40.5",
            "| | **Frankfurt** | Dublin | Oslo |/|---|--:|--:|--:|/| **Frankfurt** | - | 24.5 | 31.2 |/| Dublin | 24.5 | - | 40.5 |",
            ",Frankfurt,Dublin,Oslo/Frankfurt,0,24.5*,31.2 \u00b9/Dublin,24.5,0,40.5[2]"})
    void squaresAreReadAsSpreadsheetsAndWebTablesWriteThem(String text) {
        assertDistances(text);
    }

    @Test
    void aCellMayHaveALineBreak() {
        assertDistances("from,to,\"RTT/(ms)\"/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5");
        assertDistances(
                "from,to,rtt_ms,\"seen//by\"/Frankfurt,Dublin,24.5,\"a/b\"/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5");
        assertTrue(refused("from,to,rtt_ms/Frankfurt,Dublin,24.5/Frankfurt,\"Oslo,31.2/Dublin,Oslo,40.5")
                .startsWith("m.csv:3: a quoted field is not closed"));
        assertTrue(refused("from,to,\"RTT/(ms)\"/Frankfurt,Dublin,24.5/Frankfurt,Oslo,fast").startsWith("m.csv:4: "));
    }

    @Test
    void aFirstRoundTripBelowWhatPingTellsIsNoHeader() {
        String told = refused("from,to,rtt_ms/Frankfurt,Dublin,<1 ms/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5");
        assertTrue(told.startsWith("m.csv:2: invalid RTT '<1 ms' from Frankfurt to Dublin"), told);
        assertTrue(told.endsWith("such as 0.5."), told);
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,rtt/Frankfurt,Dublin,0.0245/Frankfurt,Oslo,0.0312/Dublin,Oslo,0.0405",
            ",Frankfurt,Dublin,Oslo/Frankfurt,0,0.0245,0.0312/Dublin,0.0245,0,0.0405"})
    void numbersTooSmallForMillisecondsAreADoubt(String text) {
        Measurements.assertHas(read(text).doubts().toString(), "or in seconds. Rename the RTT column");
        assertEquals(0.04, read("a,b,rtt_ms/n1,n2,0.04").roundTrip("n1", "n2").orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {
            "from,to,rtt_min,rtt_avg,rtt_max/Frankfurt,Dublin,20,24.5,90/Frankfurt,Oslo,28,31.2,80/Dublin,Oslo,36,40.5,99",
            "a,b,rtt_us/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "a,b,Avg RTT [s]/Frankfurt,Dublin,0.0245/Frankfurt,Oslo,3.12e-2/Dublin,Oslo,0.0405",
            "a;b;rttAvg/;;ms/Frankfurt;Dublin;24,5/Frankfurt;Oslo;31,2/Dublin;Oslo;40,5",
            "day,source,target,p50,p99/1 May,Frankfurt,Dublin,24.5,90/1 May,Frankfurt,Oslo,31.2,80/1 May,Dublin,Oslo,40.5,99",
            "to,from,loss %,avg/Frankfurt,Dublin,0,24.5/Frankfurt,Oslo,0,31.2/Dublin,Oslo,0,40.5",
            "rtt_ms,to,from/24.5,Dublin,Frankfurt/31.2,Oslo,Frankfurt/40.5,Oslo,Dublin",
            "Pair,Pair,Latency/from,to,rtt_ms/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "a,b,rtt/Frankfurt,Dublin,24.5/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5/Total,,96.2",
            "AWS regions (US)/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# Our pings (US)/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,avg jitter (ms),avg rtt (ms)/Frankfurt,Dublin,1.5,24.5/Frankfurt,Oslo,1.5,31.2/Dublin,Oslo,1.5,40.5",
            "from,to,avg_bandwidth_mbps,latency_ms/Frankfurt,Dublin,900,24.5/Frankfurt,Oslo,900,31.2/Dublin,Oslo,900,40.5",
            "from,to,median samples,rtt/Frankfurt,Dublin,9,24.5/Frankfurt,Oslo,9,31.2/Dublin,Oslo,9,40.5",
            "from,to,bytes,time/Frankfurt,Dublin,64,24.5/Frankfurt,Oslo,64,31.2/Dublin,Oslo,64,40.5",
            "from,to,port,ms/Frankfurt,Dublin,443,24.5/Frankfurt,Oslo,443,31.2/Dublin,Oslo,443,40.5",
            "s,Frankfurt,Dublin,Oslo/Frankfurt,0,0.0245,0.0312/Dublin,0.0245,0,0.0405",
            "Region (us),Frankfurt,Dublin,Oslo/Frankfurt,0,24500,31200/Dublin,24500,0,40500",
            "DC s,Frankfurt,Dublin,Oslo/Frankfurt,0,24.5,31.2/Dublin,24.5,0,40.5",
            "# Ping times (us-east-1)/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,rtt,unit/Frankfurt,Dublin,0.0245,s/Frankfurt,Oslo,31200,us/Dublin,Oslo,40.5,ms"})
    void ofAListOfPairsTheTypicalRoundTripIsTakenInItsOwnUnit(String text) {
        assertDistances(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "inf", "#REF!", "about 24.5", "24.05.26", "24.5.", "20 90", "10.0.0.1"})
    void aFirstRoundTripThatIsNoneIsToldAndItsRowIsNotTakenForAHeader(String field) {
        assertTrue(refused("from,to,rtt_ms/Frankfurt,Dublin," + field + "/Frankfurt,Oslo,31.2")
                .startsWith("m.csv:2: invalid RTT '" + field + "' from Frankfurt to Dublin"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
            "# Latency test, duration in seconds: 60/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# ping timeout in seconds: 2/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# Test time in s: 60, RTT in ms/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# Round trips, not in seconds/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# Ping times in S. America/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# RTT in ms, converted from \u00b5s/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# accuracy 20 \u00b5s/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# ping every (s): 5/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# one-way values were doubled/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# not one way/from,to,rtt/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "# RTT in us/from,to,rtt/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "# Unit: us/from,to,rtt/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "# all values in us/from,to,rtt/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "# RTT in usecs/from,to,rtt/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "# Latency between regions in \u00b5s/from,to,rtt/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "# Values in seconds/from,to,rtt/Frankfurt,Dublin,0.0245/Frankfurt,Oslo,0.0312/Dublin,Oslo,0.0405",
            "# RTT, seconds/from,to,rtt/Frankfurt,Dublin,0.0245/Frankfurt,Oslo,0.0312/Dublin,Oslo,0.0405",
            "from,to,rtt_ms (n=10)/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,rtt (64 bytes)/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,median of 9 samples/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,rtt_avg_10_packets/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,ping_64_byte_ms/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,tcp port 443 ms/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,dev_rtt_ms/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,distance_ms/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,cost (ms)/Frankfurt,Dublin,24.5/Frankfurt,Oslo,31.2/Dublin,Oslo,40.5",
            "from,to,rtt_us_avg/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "from,to,latency_us_p50/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "from,to,avg(rtt_us)/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "from,to,\"RTT (avg, us)\"/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "from,to,rtt_micros/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "from,to,RTT (\u00b5sec)/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500",
            "from,to,rtt_s_avg/Frankfurt,Dublin,0.0245/Frankfurt,Oslo,0.0312/Dublin,Oslo,0.0405",
            "from,to,avg(probe_duration_seconds)/Frankfurt,Dublin,0.0245/Frankfurt,Oslo,0.0312/Dublin,Oslo,0.0405",
            "from,to,time_ms,p99/Frankfurt,Dublin,24.5,90/Frankfurt,Oslo,31.2,90/Dublin,Oslo,40.5,90",
            "from,to,ms,max/Frankfurt,Dublin,24.5,90/Frankfurt,Oslo,31.2,90/Dublin,Oslo,40.5,90",
            "from,to,min,time_ms/Frankfurt,Dublin,2,24.5/Frankfurt,Oslo,2,31.2/Dublin,Oslo,2,40.5",
            "from,to,ping_id,time_ms/Frankfurt,Dublin,7,24.5/Frankfurt,Oslo,7,31.2/Dublin,Oslo,7,40.5",
            "from,to,avg_cpu,ms/Frankfurt,Dublin,7,24.5/Frankfurt,Oslo,7,31.2/Dublin,Oslo,7,40.5",
            "from,to,one_way_ms,rtt_ms/Frankfurt,Dublin,12,24.5/Frankfurt,Oslo,12,31.2/Dublin,Oslo,12,40.5",
            "from,to,rtt_us,rtt_ms/Frankfurt,Dublin,7,24.5/Frankfurt,Oslo,7,31.2/Dublin,Oslo,7,40.5",
            "date,site,peer,rtt_ms/2024-03-01,Frankfurt,Dublin,24.5/2024-03-01,Frankfurt,Oslo,31.2/2024-03-01,Dublin,Oslo,40.5"})
    void remarksDoNotChangeTheUnitAndNamesOfColumnsDo(String text) {
        assertDistances(text);
    }

    @Test
    void aPairWithTwoRoundTripsIsRefusedWithBothLines() {
        assertEquals(
                "m.csv:4: conflicting RTTs from a to b: 24.5 ms on line 2 and 204.5 ms on this line. Keep"
                        + " one value, or add a column with the time of each sample.",
                refused("from,to,rtt_ms/a,b,24.5/a,c,3/a,b,204.5"));
    }

    @Test
    void ofALowestAndAHighestNeitherIsGuessed() {
        assertEquals("m.csv:1: cannot determine which column contains the RTT: rtt_min, rtt_max. Rename that"
                + " column to avg_ms or rtt_ms." + NAME_COLUMNS,
                refused("from,to,rtt_min,rtt_max/a,b,20,90"));
        assertTrue(refused("from,to,rtt_avg,rtt_min/a,b,,20").contains("no RTTs found"));
    }

    @Test
    void oneWayDelaysAreNoRoundTrips() {
        assertTrue(refused("from,to,one_way_ms/a,b,20").startsWith("m.csv:1: 'one_way_ms' indicates one-way delays"));
        assertTrue(refused("One-way latency (ms)/,a,b/a,0,20/b,20,0").startsWith("m.csv:2: 'One-way latency (ms)'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"One-way latency/from,to,latency_ms/a,b,12", "# one way delays, not RTT/from,to,ms/a,b,12",
            "from,to,half_rtt/a,b,12", "# RTT divided by two/from,to,ms/a,b,12",
            "# half of the round trip/from,to,ms/a,b,12", "from,to,latency_1way/a,b,12"})
    void oneWayIsNeverTakenForBoth(String text) {
        assertTrue(refused(text).contains("one-way delays"));
    }

    @Test
    void aTableWithoutRoundTripsIsToldWhatItLacks() {
        assertEquals("m.csv:1: no RTT column found among distance_km. Name the RTT column rtt_ms." + NAME_COLUMNS,
                refused("from,to,distance_km/a,b,200"));
        assertTrue(refused("from,to,RTT_US/a,b,200").contains("microseconds or the United States"));
        assertTrue(refused("region us,a,b/a,0,200/b,200,0").contains("microseconds or the United States"));
        assertTrue(refused("from,to,rtt_us/,,ms/a,b,200").contains("'rtt_us (ms)' names two units"));
        assertTrue(refused("from,to,RTT (10^-6 s)/a,b,200").contains("has a number before its unit"));
        assertEquals("m.csv:1: cannot determine which column contains the RTT: rtt_target, time. Rename that"
                + " column to avg_ms or rtt_ms." + NAME_COLUMNS,
                refused("from,to,rtt_target,time/a,b,9,24.5"));
    }

    @Test
    void aPointThatMayStandBeforeThousandsIsNotGuessedWhereCommasStandBeforeDecimals() {
        assertTrue(refused("from;to;rtt_us/a;b;24.500/a;c;31.200/b;c;980")
                .startsWith("m.csv:2: '24.500' is ambiguous"));
        assertTrue(refused("from\tto\trtt_us/a\tb\t24,500").contains("Write numbers like 24500 or 24.5"));
        assertEquals(1.061, read("from;to;rtt_ms/a;b;1.061/a;c;1.132").roundTrip("a", "b").orElseThrow(), 1e-9);
    }

    @Test
    void aCommaThatMayStandBeforeThousandsIsNotGuessed() {
        assertTrue(refused("from,to,rtt_us/a,b,\"1,740\"").startsWith("m.csv:2: '1,740' is ambiguous"));
    }

    @Test
    void pointsAndCommasBeforeDecimalsInOneTableAreRefused() {
        assertTrue(refused("a;b;rtt_ms/x;y;24.5/x;z;31,2").startsWith("m.csv:3: '24.5' and '31,2' use different"
                + " decimal separators"));
    }

    @Test
    void rowsWithoutAHeaderAreRefusedWithAnExampleOfOne() {
        assertTrue(
                refused("a,b,24.5/a,c,31.2").endsWith("the header row is missing. Add one above the data, such"
                        + " as from,to,rtt_ms."));
    }

    @Test
    void whatStandsAboveAndBelowTheTableIsItsSource() {
        Matrix matrix = read("\"# our pings, week 12\",,/Offices,,/a,b,rtt_ms/x,y,3/by our probes,,");
        assertEquals("our pings, week 12; Offices; by our probes", matrix.provenance());
        assertEquals(List.of("x", "y"), List.copyOf(matrix.regions()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,rtt_mus", "from,to,rtt (ticks)", "from,to,Latence (microsecondes)",
            "from,to,latency [10us]", "from,to,latency_mcs"})
    void aUnitThatIsNotKnownIsAskedFor(String header) {
        assertTrue(refused(header + "/a,b,740/a,c,810").startsWith("m.csv:1: cannot determine the unit of '"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,RTTus", "from,to,avgus", "from,to,p50us", "from,to,latency (micro-seconds)",
            "Latency (micro-seconds)/from,to,value", "All times are in us./from,to,rtt", "from,to,rtt,loss/,,us,%"})
    void microsecondsAreReadHoweverTheyAreJoined(String header) {
        assertDistances(header + "/Frankfurt,Dublin,24500/Frankfurt,Oslo,31200/Dublin,Oslo,40500");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mean_rating,time", "avg_users,time", "avg_before,avg_after", "rtt,rtt", "rttvar,srtt"})
    void twoColumnsThatMayBeTheRoundTripAreAskedFor(String columns) {
        String told = refused("from,to," + columns + "/a,b,4.5,24.5/a,c,3.5,31.2");
        assertTrue(told.contains(columns.replace(",", ", ") + ". Rename") || told.contains(". Name the RTT column"),
                told);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pings us", "RTT in s and ms", "Average usec per pair", "Latence en microsecondes",
            "timestamps in seconds"})
    void aTitleWhoseUnitMayBeOfSomethingElseIsAskedFor(String title) {
        assertTrue(refused(title + "/from,to,rtt/a,b,4.5").contains("' is the unit of the RTTs. Rename"));
        assertEquals(4.5, read(title + "/from,to,rtt_ms/a,b,4.5").roundTrip("a", "b").orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,ms/ms,us,4.5/us,k,6", "a,b,rtt/ms,us,4.5/b,ms,6", ",us,ms/us,0,4.5/ms,4.5,0",
            "client,k,uni,us/ms,3,5,4.5/x,6,7,8", "country,site,ms,us/DE,ms,0,4.5/US,us,4.5,0",
            "#,site,ms,us/1,ms,0,4.5/2,us,4.5,0", "from,from_country,to,to_country,rtt/ms,DE,us,US,4.5"})
    void regionsMayBeCalledAsUnitsOrColumns(String text) {
        assertEquals(4.5, read(text).roundTrip("ms", "us").orElseThrow());
    }

    @Test
    void aTitleWhoseUnitWouldMakeRoundTripsOfMinutesSpeaksOfSomethingElse() {
        assertEquals(24.5, read("# timestamps in seconds/from,to,rtt/a,b,24.5").roundTrip("a", "b").orElseThrow());
    }

    @Test
    void aHeaderMayComeAgain() {
        Matrix matrix = read("from,to,rtt_ms/a,b,4.5/from,to,rtt_ms/a,c,6");
        assertEquals(List.of("a", "b", "c"), List.copyOf(matrix.regions()));
        assertEquals(6, matrix.roundTrip("a", "c").orElseThrow());
    }

    @Test
    void regionsMayHaveNumbersForNames() {
        assertEquals(4.5, read("from,to,rtt/fra,101,4.5/fra,102,6").roundTrip("fra", "101").orElseThrow());
        assertEquals(4.5, read("prb_id,target_probe,avg_rtt,pkts/1,2,4.5,3/1,3,6,3").roundTrip("1", "2").orElseThrow());
        assertEquals(4.5, read("source,target,n,rtt/1,2,9,4.5/1,3,9,6").roundTrip("1", "2").orElseThrow());
        assertEquals(4.5, read(",10.0.0.1,10.0.0.2/10.0.0.1,0,4.5").roundTrip("10.0.0.1", "10.0.0.2").orElseThrow());
    }

    @Test
    void namesThatMayStandInOtherColumnsAreAskedFor() {
        assertEquals("m.csv:1: cannot determine which two columns contain the region names: provider, region 1,"
                + " region 2. Rename them to 'from' and 'to'." + NAME_COLUMNS,
                refused("provider,region 1,region 2,rtt/aws,a,b,4.5"));
        assertTrue(refused("route,loss,rtt/a-b,0,4.5").contains("two columns of region names. Name them"
                + " 'from' and 'to'"));
        assertTrue(refused("from,to,metric,value/a,b,rtt,4.5/a,c,loss,0").contains("depending on the column 'metric'"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Packet loss in %/,a,b", "distance (km),a,b", "# jitter/,a,b", "jitter ms,a,b"})
    void tablesOfOtherThingsAreNotTakenForRoundTrips(String header) {
        assertTrue(refused(header + "/a,0,3/b,3,0").contains("' does not look like an RTT"));
    }
}
