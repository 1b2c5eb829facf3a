package dev.longhaul.regions;

import static dev.longhaul.regions.Measurements.assertHas;
import static dev.longhaul.regions.Measurements.pingLoss;
import static dev.longhaul.regions.Measurements.resource;
import static dev.longhaul.regions.Measurements.rtt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables as monitoring exports them. In the inline tables, ~ ends a line. */
class MeasuredTablesTest {
    @TempDir
    Path folder;

    private Measurements table(String text) {
        return new Measurements(folder).with("m.csv", text.replace('~', '\n'));
    }

    @Test
    void aFailedPingIsNotAveragedWithTheOtherDirection() {
        Measurements files = table(resource("failed-pings.csv"));
        World world = files.load("fra, dxb", "m.csv");
        assertEquals(122, rtt(world, 0, 1));
        assertEquals(Map.of(), world.loss());
        assertHas(world.sources().get("notes"), "m.csv:5, which has no reply from dxb to fra");
        assertHas(files.doubt("fra, nyc, dxb", "m.csv"), "m.csv:6: the RTT of 0.0 ms from nyc to dxb is ambiguous");
        assertHas(table("from,to,rtt_ms,loss_pct~a,b,5000,100").doubt("a, b", "m.csv"), "100% loss usually marks");
        assertHas(table("from,to,rtt_ms~a,b,-1").refused("a, b", "m.csv"), "m.csv:2: no RTT", "every ping failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,rtt_ms~a,b,0.0~b,a,122", "from,to,rtt_s~a,b,-1~b,a,0.122",
            "from,to,rtt_ms~a,b,~b,a,122", "from,to,rtt_ms~a,b,NaN~b,a,122", ",a,b~a,0,0~b,122,0",
            ",a,b~a,0,-1~b,122,0",
            "from,to,rtt_ms,loss %~a,b,5000,100~b,a,122,0", "from,to,rtt_ms,loss~a,b,0,100~b,a,122,0",
            "from,to,rtt_ms,sent,received~a,b,1000,5,0~b,a,122,5,5", "from,to,rtt_ms~a,b,0~a,b,122"})
    void everyMarkOfAFailedPingIsSkipped(String text) {
        assertEquals(122, rtt(table(text).load("a, b", "m.csv"), 0, 1), 1e-9);
    }

    @Test
    void anInlineZeroIsAFailedPingOnlyIfTheOtherDirectionHasAnRtt() {
        Measurements files = table("from,to,rtt_ms~b,c,11");
        assertEquals(122, rtt(files.load("a, b", "m.csv\nroundTrips: {a: {b: 0}, b: {a: 122}}"), 0, 1));
        assertHas(files.doubt("a, b", "m.csv\nroundTrips: {a: {b: 0}}"), "roundTrips.a.b: an RTT of 0 is ambiguous");
        assertEquals(0.1, rtt(files.load("a, b", "m.csv\nroundTrips: {a: {b: 0.1}}"), 0, 1));
    }

    @Test
    void aColumnThatMayBeLossNeedsADecision() {
        Measurements files = table("Von;Nach;Latenz (ms);Verlust~b;c;11,4;12");
        assertHas(files.doubt("b, c", "m.csv"), "the column 'Verlust' is ambiguous", "columns: {loss: \"Verlust\"}",
                "columns: {rtt: \"Latenz (ms)\"}");
        assertEquals(Map.of(), files.load("b, c", "{file: m.csv, columns: {rtt: \"Latenz (ms)\"}}").loss());
        assertEquals(0.12,
                pingLoss(files.load("b, c", "{file: m.csv, columns: {loss: Verlust}, lossUnit: percent}"), 0, 1), 1e-9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples~a,b,20,60", "probe_id~a,b,20,7", "port~a,b,20,2379", "loss~a,b,20,0",
            "loss~a,b,20,", "loss_pct~a,b,20,0~x,y,20,120"})
    void aColumnThatChangesNoResultIsNoDoubt(String rest) {
        World world = table("from,to,rtt_ms," + rest).load("a, b", "m.csv");
        assertEquals(20, rtt(world, 0, 1));
        assertFalse(world.sources().containsKey(World.WARNINGS));
    }

    @Test
    void theTopologyCanTurnATablesLossOff() {
        World world = table("from,to,rtt_ms,loss_pct~a,b,20,5").load("a, b",
                "m.csv\nloss: {roundTrip: 0%, source: assumed}");
        assertEquals(0, pingLoss(world, 0, 1));
    }

    @Test
    void valuesThatMayBeSecondsNeedAUnit() {
        Measurements files = table(resource("seconds.csv"));
        assertHas(files.doubt("fra, nyc, sin", "m.csv"), "m.csv:1: ", "the largest is only 0.2249", "rtt_s");
        assertEquals(92.1, rtt(files.load("fra, nyc, sin", "[{file: m.csv, unit: s}]"), 0, 1), 1e-9);
        assertEquals(0.0921, rtt(files.load("fra, nyc, sin", "[{file: m.csv, unit: ms}]"), 0, 1), 1e-9);
        assertHas(table("time,from,to,rtt~10:00,a,b,0.2~10:01,a,b,3.1~10:02,a,b,0.2").doubt("a, b", "m.csv"),
                "in milliseconds or in seconds");
    }

    @Test
    void lossOfRoundTripsIsSplitBetweenTheDirections() {
        World world = table(resource("loss.csv")).load("fra, ams, waw", "m.csv");
        assertEquals(41, rtt(world, 0, 1));
        assertEquals(0.0619, world.loss(LinkId.nodes(1, 0)), 1e-4);
        assertEquals(0.12, pingLoss(world, 0, 1), 1e-9);
        assertEquals(0.15, pingLoss(world, 0, 2), 1e-9);
        assertHas(world.sources().get("loss"), "measured: 10% to 15% of round trips lost", "n = 1,000 per pair");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"loss_pct|0.5|", "Loss (%)|0.5|", "loss|0.5%|", "loss|\"0,5 %\"|",
            "packetLossRatio|0.005|", "sent,received|1000,995|", "sent,lost|1000,5|",
            "packets_transmitted,packets_received,percent_packet_loss|200,199,0|", "loss|0.5|lossUnit: percent",
            "loss|0.005|lossUnit: fraction", "Verlust|0.5%|columns: {loss: Verlust}",
            "tx,rx|200,199|columns: {sent: tx, received: rx}"})
    void lossIsReadInItsOwnUnit(String header, String fields, String options) {
        World world = table("from,to,rtt_ms," + header + "~a,b,20," + fields).load("a, b",
                "{file: m.csv" + (options == null ? "" : ", " + options) + "}");
        assertEquals(0.005, pingLoss(world, 0, 1), 1e-9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"loss~a,b,20,0.5|m.csv:2: the column 'loss' is ambiguous",
            "loss~a,b,20,12|lossUnit: UNIT", "loss_pct~a,b,20,120|from 0 to 100",
            "sent,received~a,b,20,5,6|from 0 to 5"})
    void unclearLossIsADoubt(String rest, String expected) {
        assertHas(table("from,to,rtt_ms," + rest).doubt("a, b", "m.csv"), expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"from,to,rtt_avg,min/avg/max~a,b,20,1/2/3",
            "Estimated a <-> b rtt: 3 ms~from,to,rtt_ms~a,b,20", "from,to,rtt_ms,by~a,b,20,x~a,b,20,y~a,b,,z",
            ",a,b,note~a,0,20,64 bytes from x: time=3 ms"})
    void otherColumnsAndTitlesDoNotHideTheRtt(String text) {
        assertEquals(20, rtt(table(text).load("a, b", "m.csv"), 0, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"samples.csv", "dashboard.csv"})
    void twoSamplesGiveAMedianAndNothingElse(String name) {
        World world = table(resource(name)).load("fra, ams, waw", "m.csv");
        assertEquals(8.2, rtt(world, 0, 1), 1e-9);
        assertEquals(25.1, rtt(world, 1, 2), 1e-9);
        assertHas(world.sources().get("matrix"), "measured: median", "n = 2 per pair, over 1 min, starting 2026-03-02");
        assertFalse(world.sources().containsValue("assumed"));
        assertEquals(0, world.jitterShare());
        for (String key : new String[]{"jitter", "episodes", "loss"}) {
            assertHas(world.sources().get(key), "off: not measured");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "ts,from,to,rtt_ms~1772445600,a,b,8~1772445601,a,b,0~1772445602,a,b,900~1772445603,a,b,7|",
            "Zeit;Von;Nach;Latenz (ms)~02.03.2026 10:00;a;b;8,0~02.03.2026 10:01;a;b;~02.03.2026 10:02;a;b;900"
                    + "~02.03.2026 10:03;a;b;7|",
            "date,from,to,rtt_ms~2026-05-01,a,b,8~2026-05-02,A,B,0~2026-05-03,a,b,900~2026-05-04,a,b,7|",
            "time,link,rtt_ms~10:00,a -> b,8~10:01,a -> b,0~10:02,a -> b,900~10:03,a -> b,7|",
            "from,to,seq,rtt_ms~a,b,1,8~a,b,2,-1~a,b,3,900~a,b,4,7|",
            "from,to,n,rtt_ms~a,b,1,8~a,b,2,-1~a,b,3,900~a,b,4,7|columns: {time: n}",
            "Time,a_b_us,a_c_us~10:00,8000,~10:01,0,~10:02,,5~10:03,900000,~10:04,7000,|",
            "Time,a to b,a to b max,a to b loss %~10:00,8,9,50~10:01,900,999,25~10:02,7,9,0|",
            "Time,10.0.0.2~10:00,8~10:01,0~10:02,900~10:03,7|from: a, hosts: {10.0.0.2: b}",
            "Time,target,Value~10:00,b,0.008~10:01,b,0~10:02,b,0.9~10:03,b,0.007|from: a, unit: s",
            "Time,rtt~10:00,8~10:01,0~10:02,900~10:03,7|from: a, to: b"})
    void samplesGiveTheirMedianAndTheirLoss(String text, String options) {
        World world = table(text).load("a, b", "{file: m.csv" + (options == null ? "" : ", " + options) + "}");
        assertEquals(8, rtt(world, 0, 1), 1e-9);
        assertEquals(0.25, pingLoss(world, 0, 1), 1e-9);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "time,from,to,stat,rtt_ms~10:00,a,b,min,7~10:00,a,b,max,90|different values of 'stat'",
            "from,to,quantile,rtt_ms~a,b,0.5,7~a,b,0.9,9~a,b,0.99,90|different values of 'quantile'",
            "Time,x,y~10:00,8,9~10:01,8,9|Name the columns like 'a -> b'",
            "Time,rtt~10:00,8~10:01,9|from: SITE, to: SITE",
            "from to rtt~a b 8~a 9|no RTTs found"})
    void unclearSamplesAreRefusedWithTheFix(String text, String expected) {
        assertHas(table(text).refused("a, b", "m.csv"), expected);
    }

    @Test
    void bothTablesOfAPageAreRead() {
        World world = table(resource("two-tables.txt")).load("Paris, Amsterdam, Berlin, Warsaw", "m.csv");
        assertEquals(12, rtt(world, 0, 1));
        assertEquals(21, rtt(world, 0, 2));
        assertEquals(16, rtt(world, 2, 3));
    }

    @Test
    void eachTableHasItsOwnTitleAndUnit() {
        assertEquals(9, rtt(table("from,to,rtt_ms~a,b,8~~RTT in us~,a,b~c,9000,7000").load("a, b, c", "m.csv"), 0, 2));
        assertHas(table("from,to,rtt_us~a,b,8000~~,a,b~c,9000,7000").refused("a, b, c", "m.csv"),
                "m.csv:4: this table names no unit");
        assertHas(table("# RTT~,a,b~a,0,8~~# Packet loss~,c,d~a,1,2").refused("a, b", "m.csv"),
                "m.csv:6: 'Packet loss' does not look like an RTT");
    }

    @Test
    void theOnlyColumnWithAUnitOfTimeIsTheRtt() {
        assertEquals(11.4, rtt(table(resource("german.csv")).load("M\u00fcnchen, K\u00f6ln", "m.csv"), 0, 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"origen,destino,latencia,saltos~a,b,8.1 ms,0", "from to rtt_ms~a b 8.1",
            "Our pings~from   to   RTT (ms)~----   --   ---~a      b    8,1", "  a b~a 0 8.1~b 8.1 0",
            "time from to rtt~2026-03-02 10:00:00 a b 8.1 ms", "from,to,min/avg/max/mdev~a,b,7.9/8.1/9.4/0.1 ms",
            "from,to,rtt min/avg/max (us)~a,b,7900/8100/9400", "from to min/avg/max/mdev~a b 7.9/8.1/9.4/0.1"})
    void otherLayoutsAreRead(String text) {
        assertEquals(8.1, rtt(table(text).load("a, b", "m.csv"), 0, 1), 1e-9);
    }

    @Test
    void theTopologyFileNamesTheColumns() {
        Measurements files = table("Netz;Start;Ziel;Mittel;Spitze~vpn;a;b;8100;9000");
        assertHas(files.refused("a, b", "m.csv"), "columns: {from: NAME, to: NAME, rtt: NAME}");
        String options = "{file: m.csv, unit: us, columns: {from: Start, to: Ziel, rtt: Mittel}}";
        assertEquals(8.1, rtt(files.load("a, b", options), 0, 1), 1e-9);
        assertHas(files.refused("a, b", options.replace("Mittel", "Mitel")), "did you mean 'Mittel'?");
    }

    @Test
    void aFileOfTooManyLinesIsRefused() {
        assertHas(table("\n".repeat(1_000_001)).refused("a, b", "m.csv"), "more than 1000000 lines");
    }

    @ParameterizedTest
    @ValueSource(strings = {"From   To   Min   Max   Avg~=========~a>b>6.1>9.8>6.4~a>c>3.9>5.2>4.1~b>c>9.7>14>10.2",
            "Our sites~from to rtt_ms~---- -- ------~a>b>6.4~a>c>4.1~b>c>10.2~total 3 pairs",
            "from  to>rtt_ms~a>b>6.4~a>c>4.1~b>c>10.2", "from>to>rtt_ms~a  b  6.4~a  c  4.1~b  c  10.2",
            "from  to  rtt_ms~a  b  6.4~a>c>4.1~b>c>10.2", "   a   b   c~a>0>6.4>4.1~b>6.4>0>10.2~c>4.1>10.2>0",
            "From site   To site   RTT (ms)~a>b>6.4~a>c>4.1~b>c>10.2"})
    void spacesAndTabsMayBeMixed(String text) {
        World world = table(text.replace('>', '\t')).load("a, b, c", "m.csv");
        assertEquals(List.of(6.4, 4.1, 10.2), List.of(rtt(world, 0, 1), rtt(world, 0, 2), rtt(world, 1, 2)));
    }

    @Test
    void aHeaderThatDoesNotFitNamesTheSeparatorOfTheRows() {
        assertHas(table("from to~a\tb\t6.4\t1").refused("a, b", "m.csv"), "m.csv:2:", "separated by tabs");
        assertHas(table("from to rtt~a;b;6.4").refused("a, b", "m.csv"), "m.csv:2:", "separated by ';'");
    }

    @Test
    void twoDirectionsThatDisagreeAreAmbiguousWhereverTheyAreWritten() {
        Measurements files = table("from,to,rtt_ms~a,b,6~b,a,160~a,c,20~c,a,26~b,c,0.4~c,b,1.9");
        assertHas(files.doubt("a, b", "m.csv"), "m.csv:3:", "6 ms", "160 ms", "ambiguous");
        assertHas(files.doubt("a, c", "m.csv\nroundTrips: {a: {c: 6}, c: {a: 160}}"), "roundTrips.c.a:", "6 ms",
                "160 ms", "ambiguous");
        assertEquals(6,
                rtt(files.load("a, c", "m.csv\nroundTrips: {a: {c: 160}}\noneWay: {a: {c: 2}, c: {a: 4}}"), 0, 1));
        assertEquals(23, rtt(files.load("a, c", "m.csv"), 0, 1));
        assertEquals(1.15, rtt(files.load("b, c", "m.csv"), 0, 1), 1e-9);
        assertEquals(7, rtt(files.load("a, b", "m.csv\nroundTrips: {a: {b: 6}, b: {a: 8}}"), 0, 1));
    }
}
