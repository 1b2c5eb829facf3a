package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChronologyTest {
    @Test
    void theLogsOfTwoClientsThatWereJoinedAreReadInTheOrderOfTheirTimes() throws IOException {
        assertEquals(List.of(1, 5, 3), lines("""
                {:process 2, :type :invoke, :f :write, :value 1, :time 1}
                {:process 2, :type :ok, :f :write, :value 1, :time 2}
                {:process 2, :type :invoke, :f :read, :value nil, :time 50}
                {:process 2, :type :ok, :f :read, :value 1, :time 60}
                {:process 3, :type :invoke, :f :write, :value 2, :time 10}
                {:process 3, :type :ok, :f :write, :value 2, :time 20}
                """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"time | 2024-03-01T10:00:0%dZ", "time | 2024-03-01 10:00:0%d,250",
            "time | 2024-03-01T10:00:0%d.25+01:00", "time | 10:00:0%d", "time | 170000000%d",
            "timestamp | 170000000%d.5"})
    void timesAreReadAsClientsWriteThem(String name, String time) throws IOException {
        String event = "{\"process\":%d,\"type\":\"%s\",\"f\":\"write\",\"value\":1,\"" + name + "\":\"" + time
                + "\"}%n";
        assertEquals(List.of(3, 1), lines(String.format(event, 0, "invoke", 5) + String.format(event, 0, "ok", 6)
                + String.format(event, 1, "invoke", 1) + String.format(event, 1, "ok", 2)));
    }

    @Test
    void eventsOfJoinedLogsAtTheSameTimeAreConcurrent() throws IOException {
        List<Op> operations = Written.read("""
                {:process 1, :type :invoke, :f :read, :value nil, :time 20}
                {:process 1, :type :ok, :f :read, :value 1, :time 30}
                {:process 2, :type :invoke, :f :write, :value 1, :time 10}
                {:process 2, :type :ok, :f :write, :value 1, :time 20}
                """).operations();
        assertEquals(operations.get(0).returned(), operations.get(1).invoked());
    }

    /** Jepsen takes the time of an event before it writes the line. */
    @Test
    void aHistoryOfOneTestKeepsItsOrderThoughTimesInItGoBackALittle() throws IOException {
        assertEquals(List.of(1, 2, 3), lines("""
                {:type :invoke, :f :write, :value 4, :process 3, :time 33227098364, :index 430}
                {:type :invoke, :f :cas, :value [4 4], :process 4, :time 33227086620, :index 431}
                {:type :invoke, :f :cas, :value [0 1], :process 0, :time 33227072155, :index 432}
                {:type :ok, :f :write, :value 4, :process 3, :time 33601208721, :index 433}
                """));
    }

    @Test
    void aHistoryThatStandsUpsideDownIsReadInTheOrderOfItsIndex() throws IOException {
        assertEquals(List.of(4, 2), lines("""
                {:process 1, :type :ok, :f :read, :value 1, :time 4, :index 3}
                {:process 1, :type :invoke, :f :read, :value nil, :time 3, :index 2}
                {:process 0, :type :ok, :f :write, :value 1, :time 2, :index 1}
                {:process 0, :type :invoke, :f :write, :value 1, :time 1, :index 0}
                """));
    }

    @Test
    void twoHistoriesInOneFileAreRefusedWithTheLineWhereTheSecondBegins() {
        String refused = assertThrows(HistoryFormatException.class, () -> Written.read("""
                {:process 0, :type :invoke, :f :write, :value 1, :time 1, :index 0}
                {:process 0, :type :ok, :f :write, :value 1, :time 2, :index 1}
                {:process 0, :type :invoke, :f :read, :value nil, :time 1, :index 0}
                {:process 0, :type :ok, :f :read, :value 2, :time 2, :index 1}
                """)).getMessage();
        assertTrue(refused.contains(":3: :time goes backward"), refused);
    }

    @Test
    void joinedLogsWithoutTimesAreRefusedWhereTheirIndexBeginsAgain() {
        String refused = assertThrows(HistoryFormatException.class, () -> Written.read("""
                {:process 0, :type :invoke, :f :write, :value 1, :index 0}
                {:process 0, :type :ok, :f :write, :value 1, :index 1}
                {:process 1, :type :invoke, :f :read, :value nil, :index 0}
                """)).getMessage();
        assertTrue(refused.contains(":3: duplicate :index 0"), refused);
    }

    @Test
    void joinedLogsAreOrderedByDatesOfOtherCountriesAndRefusedWhereATimeCannotBeRead() throws IOException {
        String joined = """
                {:process 0, :type :invoke, :f :read, :value nil, :time "01.03.2024 10:00:06"}
                {:process 0, :type :ok, :f :read, :value 2, :time "01.03.2024 10:00:07"}
                {:process 1, :type :invoke, :f :write, :value 2, :time "01.03.2024 10:00:03"}
                {:process 1, :type :ok, :f :write, :value 2, :time "01.03.2024 10:00:04"}
                """;
        assertEquals(List.of(3, 1), lines(joined));
        String refused = assertThrows(HistoryFormatException.class,
                () -> Written.read(joined.replace("01.03.2024 ", "Fri, "))).getMessage();
        assertTrue(refused.contains(":1: invalid timestamp 'Fri, 10:00:06'"), refused);
    }

    @Test
    void soAreJoinedLogsOfWhichSomeEventsHaveNoTime() {
        String refused = assertThrows(HistoryFormatException.class, () -> Written.read("""
                {:process 0, :type :invoke, :f :read, :value nil, :time 50}
                {:process 0, :type :ok, :f :read, :value 2}
                {:process 1, :type :invoke, :f :write, :value 2, :time 10}
                {:process 1, :type :ok, :f :write, :value 2}
                """)).getMessage();
        assertTrue(refused.contains(":3: :time goes backward, and some events have no :time"), refused);
    }

    private static List<Integer> lines(String text) throws IOException {
        return Written.read(text).operations().stream().map(Op::line).toList();
    }
}
