package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientProcessesTest {
    @ParameterizedTest
    @ValueSource(strings = {"\"0\"", ":c0", "c0", "139872345678", "[\"n1\" 0]", "#uuid \"f81d4fae\"",
            ":node-1.client-2"})
    void aProcessWithAnyNameThatReadsOrWritesIsAClient(String process) throws IOException {
        History history = Written.read("""
                {:process NAME, :type :invoke, :f :write, :value 1}
                {:process NAME, :type :ok, :f :write, :value 1}
                """.replace("NAME", process));
        assertEquals(1, history.operations().size());
    }

    @Test
    void namesAreKeptApartFromNumbers() throws IOException {
        History history = Written.read("""
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process "0", :type :invoke, :f :write, :value 2}
                {:process :c1, :type :invoke, :f :write, :value 3}
                """);
        assertEquals(List.of(0, 1, 2), history.operations().stream().map(Op::process).toList());
        assertEquals(Map.of(1, "\"0\"", 2, ":c1"), history.names());
    }

    @Test
    void theNemesisAndOtherPartsOfATestAreCountedBeside() throws IOException {
        History history = Written.read("""
                {:process :nemesis, :type :info, :f :start, :value {:file "wal", :key 3}}
                {:process "nemesis", :type :invoke, :f :write, :value 1}
                {:process :admin, :type :invoke, :f :reconfigure, :value 3}
                """);
        assertEquals(List.of(), history.operations());
        assertEquals("1 event from process \"nemesis\", 1 event from process :admin, 1 event from process :nemesis",
                history.leftOut().text());
    }

    @Test
    void aNameThatEndsWhatItNeverBeganIsNotPassedOver() {
        String refused = assertThrows(HistoryFormatException.class, () -> Written.read("""
                1:0 :invoke :write 3
                2:0 :ok :write 3
                """)).getMessage();
        assertTrue(refused.contains(":2: process 2:0 completes :write, which it never invoked"), refused);
    }

    @Test
    void aKeyThatTheNemesisTellsOfMakesNoKeysOfOperations() throws IOException {
        History history = Written.read("""
                {:process :nemesis, :type :info, :f :corrupt, :key "wal", :value {:key 3}}
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                """);
        assertEquals(HistoryFormat.JEPSEN, history.format());
        assertEquals(List.of(""), history.operations().stream().map(Op::key).toList());
    }

    @Test
    void anInfoThatEndsNothingIsARemark() throws IOException {
        History history = Written.read("""
                {:process 0, :type :info, :f :log, :value "hello"}
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                """);
        assertEquals(1, history.operations().size());
    }
}
