package dev.longhaul.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.regions.Exposure.Bin;
import dev.longhaul.regions.Exposure.Series;
import dev.longhaul.text.yaml.ProfileException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A topology's {@code recordings}: 1,000 s of three sites, with RTTs of 20, 30 and 40 ms. */
class RecordingsTest {
    private static final long MILLI = 1_000_000;
    private static final String ALL = "nodes: [a, b, c]\nrecordings: [a.rec, b.rec, c.rec]";

    @TempDir
    private Path folder;
    private final Map<String, String> files = new HashMap<>(Map.of(
            "a", "longhaul-recording 1 a\nhost 0 1000000\nlink 0 1000000 b 20.0\nlink 0 1000000 c 30.0\n",
            "b", "longhaul-recording 1 b\nhost 0 1000000\nlink 0 1000000 a 20.0\nlink 0 1000000 c 40.0\n",
            "c", "longhaul-recording 1 c\nhost 0 1000000\nlink 0 1000000 a 30.0\nlink 0 1000000 b 40.0\n"));

    private void add(String site, String line) {
        files.merge(site, line + "\n", String::concat);
    }

    /** Both ends of each link, such as "ab", record the silence. */
    private void silence(long start, long length, String... links) {
        for (String link : links) {
            add(link.substring(0, 1), "silence " + start + " " + (length - 50) + " " + length + " " + link.charAt(1));
            add(link.substring(1), "silence " + (start + 9) + " " + (length - 30) + " " + (length + 40) + " "
                    + link.charAt(0));
        }
    }

    private World load(String keys) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey() + ".rec"), file.getValue());
        }
        return World.load(Files.writeString(folder.resolve("t.yaml"), "title: t\n" + keys).toString());
    }

    private static List<String> events(World world) {
        return world.exposure().recorded().stream().map(event -> event.kind() + " " + String.join("", event.sites())
                + " " + event.shortest() / MILLI + "-" + event.longest() / MILLI).toList();
    }

    private static List<String> places(World world) {
        return world.exposure().disturbances().stream()
                .map(one -> one.kind() + " " + String.join("", one.sites()) + " " + one.period() / 1000 / MILLI)
                .toList();
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    private void assertRefused(String keys, String error) {
        assertHas(assertThrows(ProfileException.class, () -> load(keys)).getMessage(), error);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, false", "UTF-16BE, true"})
    void aCopyThatWasAppendedToAnEarlierOneCountsOnce(String charset, boolean compressed) throws IOException {
        add("a", "stall 5000 900 1020");
        Exposure once = load(ALL).exposure();
        String early = files.get("a") + "\r\nlink 1000000 10";

        try (OutputStream file = Files.newOutputStream(folder.resolve("a.rec"));
                OutputStream out = compressed ? new GZIPOutputStream(file) : file) {
            out.write(("\uFEFF" + early + files.get("a") + "\n").getBytes(charset));
        }

        assertEquals(1, once.recorded().size());
        assertEquals(once, World.load(folder.resolve("t.yaml").toString()).exposure());
    }

    @Test
    void aQuietRecordingGivesRttsAndBoundsEveryRate() throws IOException {
        add("a", "link 1000000 10 b 900.0");
        World world = load(ALL);
        assertEquals(10 * MILLI, world.oneWay().get(new RegionPair("b", "a")));
        assertEquals(20 * MILLI, world.oneWay().get(new RegionPair("b", "c")));
        assertHas(world.sources().get("local"), "assumed");
        assertEquals(13, places(world).size());
        assertTrue(world.exposure().disturbances().stream()
                .allMatch(one -> one.measured() && one.bins().isEmpty() && one.period() == 1_000_000 * MILLI));
    }

    @Test
    void aDeadConnectionCountsOnceAndARecorderThatCannotSeeOneIsNamed() throws IOException {
        assertHas(load(ALL).sources().get(World.WARNINGS), "an older recorder ran");
        for (String site : files.keySet()) {
            files.keySet().forEach(peer -> add(site, "connection 100 0 " + peer));
        }
        add("a", "silence 5000 0 164 b\nsilence 5000 4847 10000 b");
        add("b", "silence 5020 4860 10030 a");

        assertFalse(load(ALL).sources().containsKey(World.WARNINGS));
        assertEquals(List.of("LINK_SILENCE ab 4860-10000"), events(load(ALL)));
    }

    /** Release 4da79282 recorded these files on loopback. A relay held a-c for 1.5 s, and b was stopped for 0.8 s. */
    @Test
    void releasedRecordingsKeepTheirFigures() {
        World world = World.load("src/test/resources/recordings/sites.yaml");
        assertEquals(List.of("LINK_SILENCE ac 0-1523", "PAUSE a 90-112", "SILENCE b 0-121", "PAUSE b 798-815",
                "DISK_STALL c 58-184", "DISK_STALL a 89-215", "DISK_STALL b 89-215"), events(world));
        assertEquals(List.of("SILENCE abc 18", "SILENCE a 18", "SILENCE b 18", "SILENCE c 18", "LINK_SILENCE ab 18",
                "LINK_SILENCE ac 18", "LINK_SILENCE bc 18", "PAUSE a 19", "DISK_STALL a 19", "PAUSE b 19",
                "DISK_STALL b 19", "PAUSE c 19", "DISK_STALL c 19"), places(world));
        assertEquals(534_500, world.oneWay().get(new RegionPair("a", "b")));
        assertEquals(1_395_000, world.oneWay().get(new RegionPair("a", "c")));
        assertEquals(360_750, world.oneWay().get(new RegionPair("b", "c")));
    }

    /** Release 51251dbc recorded these files on loopback. A relay held a-c for 1.5 s, and b was stopped for 0.8 s. */
    @Test
    void releasedRecordingsInFormat2KeepTheirFigures() {
        World world = World.load("src/test/resources/recordings/format-2/sites.yaml");
        assertEquals(List.of("LINK_SILENCE ac 0-1524", "PAUSE b 795-826"), events(world));
        assertEquals(List.of("SILENCE abc 21", "SILENCE a 21", "SILENCE b 21", "SILENCE c 21", "LINK_SILENCE ab 21",
                "LINK_SILENCE ac 21", "LINK_SILENCE bc 21", "PAUSE a 22", "DISK_STALL a 22", "PAUSE b 22",
                "DISK_STALL b 22", "PAUSE c 22", "DISK_STALL c 22"), places(world));
        assertEquals(List.of(92_500L, 265_250L, 85_750L), Stream.of(new RegionPair("a", "b"), new RegionPair("a", "c"),
                new RegionPair("b", "c")).map(world.oneWay()::get).toList());
    }

    @Test
    void eachSilenceCountsOnceAtItsWidestPlace() throws IOException {
        silence(10_000, 1000, "ab", "ac");
        silence(20_000, 2000, "ab", "ac", "bc");
        silence(30_000, 3000, "bc");
        silence(40_000, 1000, "ab", "ac");
        add("b", "pause 50000 701 725");
        add("c", "stall 60000 400 525");
        World world = load(ALL);
        assertEquals(List.of("SILENCE a 970-1000", "SILENCE abc 1970-2000", "LINK_SILENCE bc 2970-3000",
                "SILENCE a 970-1000", "PAUSE b 701-725", "DISK_STALL c 400-525"), events(world));
        List<Series> series = world.exposure().disturbances();
        assertEquals(List.of(new Bin(970 * MILLI, 1000 * MILLI, 2)), series.get(1).bins());
        assertEquals(List.of(new Bin(700 * MILLI, 730 * MILLI, 1)),
                series.get(places(world).indexOf("PAUSE b 1000")).bins());
    }

    @Test
    void aSiteIsSilentOnlyWhileAllItsLinksAre() throws IOException {
        silence(10_000, 9000, "ab");
        silence(12_000, 1000, "ac");
        silence(30_000, 2000, "ab");
        silence(31_500, 2000, "ac");
        assertEquals(List.of("LINK_SILENCE ab 8970-9000", "SILENCE a 970-1000", "LINK_SILENCE ab 1970-2000",
                "LINK_SILENCE ac 1970-2000", "SILENCE a 390-580"), events(load(ALL)));
    }

    @Test
    void aSilenceInOneDirectionKeepsItsLength() throws IOException {
        add("a", "silence 10000 4900 5000 b");
        add("b", "silence 10500 0 300 a");
        assertEquals(List.of("LINK_SILENCE ab 4900-5000"), events(load(ALL)));
    }

    @Test
    void twoSitesWithSeveralNodesHaveOnlyTotalOutages() throws IOException {
        silence(10_000, 1000, "ab");
        World world = load("nodes: [a, a, b]\nrecordings: [a.rec, b.rec, c.rec]");
        assertEquals(List.of("SILENCE ab 1000", "PAUSE a 1000", "DISK_STALL a 1000", "PAUSE b 1000",
                "DISK_STALL b 1000"), places(world));
        assertEquals(List.of("SILENCE ab 970-1000"), events(world));
        assertHas(world.sources().get(World.WARNINGS), "c.rec is not used");
    }

    @Test
    void theOtherSitesSeeTheSilencesOfASiteWhoseFileIsMissing() throws IOException {
        silence(10_000, 1000, "ac", "bc");
        String keys = "nodes: [a, b, c]\nrecordings: [a.rec, b.rec]";
        assertRefused(keys, "no recording of c is listed, so it can have no pauses and disk stalls, or many");
        assertRefused(keys, "add 'unrecorded: [c]'");
        assertRefused(keys + "\nunrecorded: [d]", "no node is in 'd'");
        World world = load(keys + "\nunrecorded: [c]");
        assertEquals(List.of("SILENCE c 950-1000"), events(world));
        assertFalse(places(world).contains("PAUSE c 1000"));
        assertHas(world.sources().get(World.WARNINGS), "no recording of c is listed");
    }

    @Test
    void oneFileCannotShowATotalOutage() throws IOException {
        silence(10_000, 1000, "ab", "ac");
        String keys = "nodes: [a, b, c]\nrecordings: [a.rec]\nroundTrips: {b: {c: 40}}\nsource: assumed";
        assertRefused(keys, "no recording covers the link between b and c, so it can have no silences, or many");
        World world = load(keys + "\nunrecorded: [b, c]");
        assertEquals(List.of("SILENCE a 950-1000"), events(world));
        assertHas(world.sources().get(World.WARNINGS), "no recording covers the link between b and c");
    }

    @Test
    void silencesCountOnlyWhileAllRecordersRan() throws IOException {
        files.replaceAll((site, text) -> site.equals("c")
                ? text.replace("1000000", "400000")
                : text.replace("1000000 c", "400000 c"));
        silence(100_000, 1000, "ab");
        silence(500_000, 2000, "ab");
        World world = load(ALL);
        assertEquals(List.of("LINK_SILENCE ab 970-1000"), events(world));
        assertTrue(places(world).containsAll(List.of("SILENCE a 400", "PAUSE a 1000", "PAUSE c 400")));
        assertHas(world.sources().get(World.WARNINGS), "only for the 6.7 min in which all recorders ran");
    }

    @Test
    void aTornLastLineIsIgnored() throws IOException {
        files.merge("a", "pause 5000 100 12", String::concat);
        assertEquals(List.of(), events(load(ALL)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "'' | a.rec: the recording is empty",
            "longhaul-recording 1 a; | a.rec: the recording is empty",
            "from,to,rtt; | a.rec:1: the file is not a recording",
            "longhaul-recording 3 a; | a.rec:1: this version of Longhaul cannot read",
            "longhaul-recording 1 a;host 0 9;pause 1 5;host 9 9; | a.rec:3: the recording is damaged",
            "longhaul-recording 1 a;pause 1 9 5; | a.rec:2: the recording is damaged",
            "longhaul-recording 1 a;pause 1 5 99999999999999999999; | a.rec:2: the recording is damaged",
            "longhaul-recording 1 a;host 0 9;longhaul-recording 1 b; | a.rec:3: a recording of another site than a",
            "longhaul-recording 1 b;host 0 9; | are both recordings of b"})
    void aBadFileIsNamed(String text, String error) {
        files.put("a", text.replace(';', '\n'));
        assertRefused(ALL, error);
    }

    @Test
    void aTopologyThatDoesNotFitItsRecordingsIsRefused() {
        assertRefused("nodes: [a, b, c]\nrecordings: [a.rec, d.rec]", "no file 'd.rec'");
        assertRefused("nodes: [x, y]\nrecordings: [a.rec]", "the recordings are of a");
        assertRefused("nodes: [a, b, c]\nrecordings: [a.rec]", "no RTT between b and c in a.rec");
    }
}
