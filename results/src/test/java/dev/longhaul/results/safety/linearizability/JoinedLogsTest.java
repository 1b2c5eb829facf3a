package dev.longhaul.results.safety.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Written;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The logs of two clients, one behind the other in a file, whose times are written in two ways. */
class JoinedLogsTest {
    /** The four times of a test, 10, 20, 50 and 60 seconds after ten o'clock. */
    private static final Map<String, String> TIMES = Map.ofEntries(Map.entry("s", "17092872@"),
            Map.entry("s with parts", "17092872@.25"), Map.entry("ms", "17092872@000"),
            Map.entry("us", "17092872@000000"), Map.entry("ns", "17092872@000000000"),
            Map.entry("UTC", "\"2024-03-01T10:00:#Z\""), Map.entry("CET", "\"2024-03-01T11:00:#+01:00\""),
            Map.entry("no zone", "\"2024-03-01 10:00:#,000\""), Map.entry("another zone", "\"2024-03-01 11:00:#\""),
            Map.entry("time of day", "\"10:00:#\""), Map.entry("since the begin", "#000"),
            Map.entry("with a unit", "\"#000 ms\""), Map.entry("unreadable", "\"tick #\""), Map.entry("none", "null"));

    @ParameterizedTest
    @CsvSource({"ms, s", "s, ms", "ms, s with parts", "us, ns", "ns, ms", "UTC, ms", "s, UTC", "CET, ns", "UTC, CET",
            "no zone, UTC", "ms, no zone", "since the begin, since the begin", "time of day, time of day",
            "with a unit, with a unit"})
    void timesOfWhichItIsCertainWhatTheyCountAreBroughtIntoOneOrder(String reader, String writer) throws IOException {
        assertEquals(Answer.OK, answer(event(0, "invoke", "read", "null", reader, 50)
                + event(0, "ok", "read", "2", reader, 60) + event(1, "invoke", "write", "2", writer, 10)
                + event(1, "ok", "write", "2", writer, 20)));
        assertEquals(Answer.ILLEGAL, answer(event(1, "invoke", "write", "1", writer, 10)
                + event(1, "ok", "write", "1", writer, 10) + event(1, "invoke", "read", "null", writer, 60)
                + event(1, "ok", "read", "1", writer, 60) + event(0, "invoke", "write", "2", reader, 20)
                + event(0, "ok", "write", "2", reader, 50)));
    }

    @ParameterizedTest
    @CsvSource({"ms, since the begin", "since the begin, s", "UTC, time of day", "with a unit, ns",
            "UTC, another zone", "another zone, ms", "time of day, since the begin"})
    void othersAreRefusedWithALineOfEach(String one, String other) {
        refused(one, other, ":3: timestamp '", "' cannot be compared with '");
    }

    @ParameterizedTest
    @CsvSource({"ms, none, :3: this event has no timestamp", "none, UTC, :1: this event has no timestamp",
            "ms, unreadable, ':3: invalid timestamp ''tick 10'''",
            "none, unreadable, ':3: invalid timestamp ''tick 10'''",
            "unreadable, unreadable, ':1: invalid timestamp ''tick 50'''"})
    void soIsALogWithoutTimes(String one, String other, String message) {
        refused(one, other, message, ". The order of events is unknown. Record all timestamps in one format");
    }

    /** Its clients have clocks of their own, and the lines stand as they came. */
    @Test
    void theLogOfOneTestKeepsItsOrder() throws IOException {
        assertEquals(Answer.OK, answer(event(0, "invoke", "write", "1", "ms", 20)
                + event(1, "invoke", "read", "null", "since the begin", 10)
                + event(0, "ok", "write", "1", "ms", 50) + event(1, "ok", "read", "1", "since the begin", 20)));
    }

    /** To the lines, the read came after the write. */
    @Test
    void logsOfWhichOneBeginsBeforeTheOtherEndsOverlap() throws IOException {
        assertEquals(Answer.OK, answer("""
                {:process 0, :type :invoke, :f :write, :value 1, :time 0}
                {:process 0, :type :ok, :f :write, :value 1, :time 5}
                {:process 0, :type :invoke, :f :write, :value 2, :time 10}
                {:process 0, :type :ok, :f :write, :value 2, :time 60}
                {:process 1, :type :invoke, :f :read, :value nil, :time 20}
                {:process 1, :type :ok, :f :read, :value 1, :time 30}
                """));
    }

    @ParameterizedTest
    @CsvSource({"2024-03-01 10:00:, ' INFO worker - jepsen.util '", "10:00:, ' '", "17092872, ' '"})
    void theLinesOfLogsHaveTheirTimesBeforeThem(String time, String between) throws IOException {
        assertEquals(Answer.OK, answer("""
                50| 0 :invoke :read nil
                51| 0 :ok :read 2
                10| 1 :invoke :write 2
                11| 1 :ok :write 2
                """.replaceAll("(?m)^", time).replace("| ", between)));
    }

    /** Where no field says that it is a time, a date says so itself. */
    @ParameterizedTest
    @CsvSource({"ts_ns, #0000000", "timeMs, #0", "monotonic, #", "at, '\"2024-03-01T10:00:#Z\"'", "unix, 17092872#"})
    void aTimeIsFoundUnderTheNamesThatClientsGiveIt(String name, String time) throws IOException {
        String joined = event(0, "invoke", "read", "null", "none", 50) + event(0, "ok", "read", "2", "none", 55)
                + event(1, "invoke", "write", "2", "none", 10) + event(1, "ok", "write", "2", "none", 20);
        StringBuilder named = new StringBuilder();
        int line = 0;
        for (String event : joined.split("\n")) {
            named.append(event.replace("\"time\":null", "\"" + name + "\":"
                    + time.replace("#", List.of("50", "55", "10", "20").get(line++)))).append('\n');
        }
        assertEquals(Answer.OK, answer(named.toString()));
    }

    @Test
    void aTimeOfDayGoesOnAfterMidnight() throws IOException {
        assertEquals(Answer.OK, answer("""
                00:00:01.5 0 :invoke :read nil
                00:00:02.5 0 :ok :read 2
                23:59:58.5 1 :invoke :write 2
                23:59:59.5 1 :ok :write 2
                """));
        assertEquals(Answer.OK, answer("""
                08:00:00 0 :invoke :write 2
                13:00:00 0 :ok :write 2
                21:00:00 0 :invoke :read nil
                21:00:01 0 :ok :read 2
                """));
    }

    @Test
    void aClientKeepsItsOrderInASecondThatItHasForItself() throws IOException {
        assertEquals(Answer.ILLEGAL, answer(event(1, "invoke", "write", "1", "s", 30)
                + event(1, "ok", "write", "1", "s", 30) + event(1, "invoke", "write", "2", "s", 30)
                + event(1, "ok", "write", "2", "s", 30) + event(1, "invoke", "read", "null", "s", 30)
                + event(1, "ok", "read", "1", "s", 30) + event(0, "invoke", "read", "null", "s", 10)
                + event(0, "ok", "read", "null", "s", 20)));
    }

    @ParameterizedTest
    @CsvSource({"s, s, :time goes backward", "UTC, since the begin, cannot be compared with"})
    void clientsThatAllCallThemselves0AreNotOne(String one, String other, String message) {
        String refused = assertThrows(HistoryFormatException.class, () -> answer(
                event(0, "invoke", "write", "1", one, 50) + event(0, "ok", "write", "1", one, 60)
                        + event(0, "invoke", "write", "2", other, 10) + event(0, "ok", "write", "2", other, 20)))
                .getMessage();
        assertTrue(refused.contains(message), refused);
    }

    /** A latency tells them apart, and whether there are fractions. */
    @ParameterizedTest
    @CsvSource({"50000, 60000, 10000000000, 20000000000", "10000, 20000, 50.25, 60.5"})
    void relativeTimesInDifferentUnitsAreRefused(String one, String two, String three, String four) {
        String refused = assertThrows(HistoryFormatException.class, () -> answer(String.format("""
                {:process 0, :type :invoke, :f :read, :value nil, :time %s}
                {:process 0, :type :ok, :f :read, :value 2, :time %s}
                {:process 1, :type :invoke, :f :write, :value 2, :time %s}
                {:process 1, :type :ok, :f :write, :value 2, :time %s}
                """, one, two, three, four))).getMessage();
        assertTrue(refused.contains("cannot be compared with"), refused);
    }

    private static void refused(String one, String other, String... parts) {
        String refused = assertThrows(HistoryFormatException.class, () -> answer(
                event(0, "invoke", "read", "null", one, 50) + event(0, "ok", "read", "2", one, 60)
                        + event(1, "invoke", "write", "2", other, 10) + event(1, "ok", "write", "2", other, 20)))
                .getMessage();
        for (String part : parts) {
            assertTrue(refused.contains(part), refused);
        }
    }

    private static String event(int process, String type, String function, String value, String clock, int second) {
        return "{\"process\":" + process + ",\"type\":\"" + type + "\",\"f\":\"" + function + "\",\"value\":" + value
                + ",\"time\":"
                + TIMES.get(clock).replace("@", "" + second).replace("#", second == 60 ? "59" : "" + second)
                + "}\n";
    }

    private static Answer answer(String text) throws IOException {
        History history = Written.read(text);
        return Linearizability.check(history, Model.guess(history), Limits.USUAL).answer();
    }
}
