package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One history in the files in which people have it. */
class SpellingTest {
    private static final String EDN = """
            {:process 0, :type :invoke, :f :write, :value "\u00fc"}
            {:process 0, :type :ok, :f :write, :value "\u00fc"}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value "\u00fc"}
            """;

    /** The columns of jepsen.util/prn-op behind what consoles and logs of different years put before them. */
    @ParameterizedTest
    @ValueSource(strings = {"", "INFO [2024-03-01 10:00:01,100] jepsen worker 0 - jepsen.util ",
            "2024-03-01 10:00:01,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ", "INFO  jepsen.core - ",
            "07:00:57.636 [jepsen worker 0] INFO  jepsen.util - ", "control  | INFO [2024-03-01] w - jepsen.util "})
    void theLinesInWhichJepsenTellsOperationsAreReadBehindAnyPrefix(String prefix) throws IOException {
        History history = Written.read("""
                0\t:invoke\t:write\t"\u00fc"
                0\t:ok\t:write\t"\u00fc"
                :nemesis\t:info\t:start\tnil
                1 :invoke :read nil
                1 :ok :read "\u00fc"
                """.replaceAll("(?m)^", prefix).replaceAll(" +$", ""));
        assertSameHistory(history);
    }

    @Test
    void aLogKeepsItsTracesAndResultsToItself() throws IOException {
        History history = Written.read("""
                2024-03-01 10:00:01,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t3
                2024-03-01 10:00:01,101{GMT}\tWARN\t[jepsen worker 0] jepsen.core: Process 0 crashed
                java.net.SocketTimeoutException: Read timed out
                \tat java.net.SocketInputStream.socketRead0(Native Method)
                2024-03-01 10:00:01,103{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:info\t:write\t3\tRead timed out
                {:linear {:valid? false, :op {:process 1, :type :ok, :f :read, :value 4}}}
                """);
        assertEquals(1, history.operations().size());
        assertTrue(history.operations().get(0).pending());
        assertEquals("4 lines without an operation", history.leftOut().text());
    }

    @Test
    void anOperationThatIsBrokenOverTwoLinesIsRefused() {
        assertTrue(assertThrows(HistoryFormatException.class,
                () -> Written.read("0\t:invoke\t:write\t3\n0\n\t:ok\t:write\t3\n")).getMessage()
                .contains(":3: missing process ID before :ok"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {":c0 :okk :write 3 | invalid :type :okk",
            ":c0 :ok :write | invalid operation line"})
    void aMistakeIsToldWithItsLineHoweverFarThatIsIndented(String line, String message) {
        for (String indent : List.of("", "    ", "\t\t\t", " ".repeat(90))) {
            String refused = assertThrows(HistoryFormatException.class, () -> Written.read(
                    ":c0 :invoke :write 3\n" + indent + line + "\n1 :invoke :read nil\n1 :ok :read 3\n")).getMessage();
            assertTrue(refused.contains(":2: " + message), refused);
        }
        assertTrue(assertThrows(HistoryFormatException.class,
                () -> Written.read("   0 invoke :write 3\n0 :ok :write 3\n")).getMessage()
                .contains(":1: not a Jepsen log line"));
    }

    @Test
    void theNumbersOfLinesAreNoProcesses() throws IOException {
        assertSameHistory(Written.read("""
                1\t0\t:invoke\t:write\t"\u00fc"
                2\t0\t:ok\t:write\t"\u00fc"
                3\t:nemesis\t:info\t:start\tnil
                4\t1\t:invoke\t:read\tnil
                5\t1\t:ok\t:read\t"\u00fc"
                """));
    }

    @Test
    void twoOperationsOnOneLineAreRefused() {
        assertTrue(assertThrows(HistoryFormatException.class,
                () -> Written.read("0\t:invoke\t:write\t3\n0\t:ok\t:write\t3 1\t:invoke\t:read\tnil\n")).getMessage()
                .contains(":2: two operations"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", ",\n"})
    void jsonIsReadLineByLineAndAsOneArray(String between) throws IOException {
        String events = String.join(between, "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":\"\u00fc\"}",
                "{\"process\":0.0,\"type\":\"ok\",\"f\":\"write\",\"value\":\"\u00fc\"}",
                "{\"process\":1,\"type\":\"INVOKE\",\"f\":\"read\",\"value\":null}",
                "{\"process\":1,\"type\":\":ok\",\"f\":\"read\",\"value\":\"\u00fc\",\"took\":NaN}");
        assertSameHistory(Written.read(between.equals("\n") ? events : "[" + events + "]"));
    }

    /** Go writes the names of fields so; and a cluster that a nemesis tells of makes no run of it. */
    @Test
    void jsonHasItsNamesInAnyCase() throws IOException {
        assertSameHistory(Written.read("""
                {"Process":"nemesis","Type":"info","F":"start","Value":{"cluster":"c1","op":"cut"}}
                {"Process":0,"Type":"invoke","F":"write","Value":"\u00fc"}
                {"Process":0,"Type":"ok","F":"write","Value":"\u00fc"}
                {"Process":1,"Type":"invoke","F":"read","Value":null}
                {"Process":1,"Type":"ok","F":"read","Value":"\u00fc"}
                """));
    }

    @Test
    void operationsOfPorcupineAreRefusedWithWhatIsRead() {
        String refused = assertThrows(HistoryFormatException.class, () -> Written.read(
                "{\"ClientId\":1,\"Input\":{\"Key\":\"a\"},\"Call\":1,\"Output\":{},\"Return\":2}\n")).getMessage();
        assertTrue(refused.contains(":1: Porcupine operations in JSON"), refused);
        assertTrue(refused.contains("{\"process\":0,\"type\":\"invoke\""), refused);
    }

    @Test
    void brokenJsonIsToldWithItsPlaceInWordsOfOurOwn() {
        String refused = assertThrows(HistoryFormatException.class,
                () -> Written.read("{\"process\":0,\"type\":\"invoke\"}\n{\"process\":0,,}\n")).getMessage();
        assertTrue(refused.contains(":2: invalid JSON at column 14. "), refused);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsReadOver(String charset) throws IOException {
        assertSameHistory(Written.read(("\uFEFF" + EDN).getBytes(Charset.forName(charset))));
    }

    @Test
    void utf16WithoutAMarkIsRefusedWithTheCause() {
        String refused = assertThrows(HistoryFormatException.class,
                () -> Written.read(EDN.getBytes(StandardCharsets.UTF_16LE))).getMessage();
        assertTrue(refused.contains("UTF-16 without a byte-order mark"), refused);
    }

    @Test
    void anEncodingThatLooksLikeOthersIsRefusedWithTheLine() {
        String refused = assertThrows(HistoryFormatException.class,
                () -> Written.read(("; first\n" + EDN).getBytes(StandardCharsets.ISO_8859_1))).getMessage();
        assertTrue(refused.contains(":2: invalid UTF-8 text. "), refused);
    }

    @Test
    void whatIsPackedIsToldByItsBytesAndNotByItsName() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(EDN.getBytes(StandardCharsets.UTF_8));
        }
        assertSameHistory(Written.read(packed.toByteArray()));
        byte[] half = java.util.Arrays.copyOf(packed.toByteArray(), packed.size() / 2);
        assertTrue(assertThrows(HistoryFormatException.class, () -> Written.read(half)).getMessage()
                .contains("truncated or corrupt"));
    }

    @Test
    void aStoreOfJepsensIsRefusedWithTheFileThatStandsBesideIt() {
        assertTrue(assertThrows(HistoryFormatException.class, () -> Written.read("JEPSEN\0\0\0\1")).getMessage()
                .contains("history.edn from the same directory"));
    }

    @Test
    void lineEndsOfAllSystemsAreLineEnds() throws IOException {
        String lines = "0\t:invoke\t:write\t\"\u00fc\"\n0\t:ok\t:write\t\"\u00fc\"\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t\"\u00fc\"\n";
        assertSameHistory(Written.read(lines.replace("\n", "\r\n")));
        assertSameHistory(Written.read(lines.replace('\n', '\r')));
    }

    private static void assertSameHistory(History history) {
        assertEquals(HistoryFormat.JEPSEN, history.format() == HistoryFormat.PORCUPINE_ETCD
                ? HistoryFormat.JEPSEN
                : history.format());
        assertEquals(List.of("write \"\u00fc\"", "read -> \"\u00fc\""),
                history.operations().stream().map(Op::text).toList());
        assertEquals(List.of(2L, 4L), history.operations().stream().map(Op::returned).toList());
    }
}
