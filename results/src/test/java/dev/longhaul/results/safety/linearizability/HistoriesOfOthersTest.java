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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verdicts over what Jepsen, Knossos and people who use them write. */
class HistoriesOfOthersTest {
    /** knossos.history/complete gives an invocation the value of its :ok completion. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {":write | 3 | 4 | 4 | OK", ":write | 3 | 4 | 3 | ILLEGAL",
            ":write | nil | 4 | 4 | OK", ":write | 3 | nil | 3 | OK", ":write | 3 | true | 3 | OK",
            ":write | 3 | true | 4 | ILLEGAL", ":write | true | false | false | OK",
            ":cas | [nil 3] | [nil 4] | 4 | OK", ":cas | [nil 3] | [nil 4] | 3 | ILLEGAL",
            ":cas | [nil 3] | true | 3 | OK"})
    void theValueWithWhichAnOperationEndedCounts(String function, String begun, String ended, String read,
            Answer answer)
            throws IOException {
        assertEquals(answer, answer(String.format("""
                {:process 0, :type :invoke, :f %s, :value %s}
                {:process 0, :type :ok, :f %1$s, :value %s}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value %s}
                """, function, begun, ended, read)));
    }

    /** The server's version stands in ends alone, so a write that timed out left nobody knows what. */
    @Test
    void whatNobodyCanKnowOfAWriteWithoutAnEndGetsNoVerdict() {
        refused("""
                {:process 0, :type :invoke, :f :write, :value "a"}
                {:process 0, :type :info, :f :write, :value "a", :error :timeout}
                {:process 1, :type :invoke, :f :write, :value "b"}
                {:process 1, :type :ok, :f :write, :value {:value "b", :version 2}}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value {:value "a", :version 1}}
                """, ":1: 'write \"a\"' never completed");
    }

    /** The comments of Jepsen's CockroachDB tests, a bank, pairs of a name and a value, and clients that answer in texts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"3 | #{3} | a set, but writes store a number, as on line 1",
            "3 | {0 3} | a map, but", "3 | [\"id\" 3] | a list, but",
            "3 | \"3\" | compare them as strings with --model key-value", "3 | \"x\" | a string, but writes",
            "3 | 3.0 | from the written value 3. The history was not checked", ":a | \"a\" | from the written value :a",
            "3 | 3.5 | a decimal number, but", "[1 2] | 2 | a number, but writes store a list"})
    void readsOfAnotherShapeThanWritesAreNoRegister(String written, String read, String message) {
        refused(written(written, read), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1/3 | 1/3 | OK", "1/3 | 1/4 | ILLEGAL", "#{1 2} | #{2 1} | OK",
            "\\a | \\b | ILLEGAL",
            "18446744073709551615 | 18446744073709551614 | ILLEGAL", "0x7f8f | 32655 | OK", "##NaN | ##NaN | OK",
            "{:a 1, :b 2} | {:b 2, :a 1} | OK", "1.5M | 1.50M | OK", "(1 2) | [1 2] | OK", "[1 2] | [2 1] | ILLEGAL"})
    void whateverClojurePrintsIsAValueLikeAnyOther(String written, String read, Answer answer) throws IOException {
        assertEquals(answer, answer(written(written, read)));
    }

    /** jepsen-io/etcd, register.clj, VersionedRegister. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"[0 [2 4]] | OK", "[0 [1 3]] | ILLEGAL", "[0 [2 3]] | ILLEGAL",
            "[0 [3 4]] | ILLEGAL",
            "[0 [nil 4]] | OK", "[1 [nil nil]] | OK"})
    void aVersionedRegisterIsReadWithTheVersionOfItsLastChange(String read, Answer answer) throws IOException {
        assertEquals(answer, answer("""
                {:process 0, :type :invoke, :f :write, :value [0 [nil 3]]}
                {:process 0, :type :ok, :f :write, :value [0 [1 3]]}
                {:process 0, :type :invoke, :f :cas, :value [0 [nil [3 4]]]}
                {:process 0, :type :ok, :f :cas, :value [0 [2 [3 4]]]}
                {:process 1, :type :invoke, :f :read, :value [KEY [nil nil]]}
                {:process 1, :type :ok, :f :read, :value READ}
                """.replace("KEY", read.substring(1, 2)).replace("READ", read)));
    }

    /** data/cas-register/bad/immediate-failure.edn of jepsen-io/knossos is such a history. */
    @Test
    void aReadOfWhatAFailedWriteWroteNamesThatWrite() throws IOException {
        assertEquals(List.of("8 was written by process 201, whose write was reported as failed (line 2)"),
                provenance("""
                        {:process 1, :type :invoke, :f :read, :value nil}
                        {:process 201, :type :invoke, :f :write, :value 8}
                        {:process 201, :type :fail, :f :write, :value 8, :error [:temporarily-unavailable nil]}
                        {:process 1, :type :ok, :f :read, :value 8}
                        """));
    }

    @Test
    void soDoesAListWithAnElementWhoseAppendFailed() throws IOException {
        assertEquals(List.of("\"2\" was written by process 1, whose append was reported as failed (line 3)"),
                provenance("""
                        {:process 0, :type :invoke, :f :append, :value 1}
                        {:process 0, :type :ok, :f :append, :value 1}
                        {:process 1, :type :invoke, :f :append, :value 2}
                        {:process 1, :type :fail, :f :append, :value 2}
                        {:process 2, :type :invoke, :f :read, :value nil}
                        {:process 2, :type :ok, :f :read, :value [1 2]}
                        """));
    }

    @Test
    void aFirstValueThatNobodyWroteIsToldWithTheOptionThatNamesIt() throws IOException {
        String first = """
                {:process 0, :type :invoke, :f :cas, :value [42 7]}
                {:process 0, :type :ok, :f :cas, :value [42 7]}
                """;
        assertEquals(List.of("no operation wrote 42; if that was the initial value, pass --initial '42'"),
                provenance(first));
        assertEquals(List.of("no operation wrote 2"), provenance(written("1", "2")), "1 was there before");
        History history = Written.read(first);
        assertEquals(Answer.OK, Linearizability.check(history,
                Model.guess(history).beginningWith(42L).orElseThrow(), Limits.USUAL).answer());
    }

    /** To Elle a read of nil found what was there at first: an empty list. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {":append | [1] | OK", ":append | nil | ILLEGAL", ":w | 1 | OK",
            ":w | nil | ILLEGAL"})
    void aTransactionThatReadNilFoundNothing(String function, String read, Answer answer) throws IOException {
        assertEquals(answer, answer("""
                {:process 0, :type :invoke, :f :txn, :value [[FUNCTION 5 1]]}
                {:process 0, :type :ok, :f :txn, :value [[FUNCTION 5 1]]}
                {:process 1, :type :invoke, :f :txn, :value [[:r 5 nil]]}
                {:process 1, :type :ok, :f :txn, :value [[:r 5 READ]]}
                """.replace("FUNCTION", function).replace("READ", read)));
    }

    private static String written(String written, String read) {
        return """
                {:process 0, :type :invoke, :f :write, :value WRITTEN}
                {:process 0, :type :ok, :f :write, :value WRITTEN}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value READ}
                """.replace("WRITTEN", written).replace("READ", read);
    }

    private static Linearization check(String text) throws IOException {
        History history = Written.read(text);
        return Linearizability.check(history, Model.guess(history), Limits.USUAL);
    }

    private static Answer answer(String text) throws IOException {
        return check(text).answer();
    }

    private static List<String> provenance(String text) throws IOException {
        return Provenance.lines(Written.read(text), check(text).contradiction().orElseThrow());
    }

    private static void refused(String text, String message) {
        String refused = assertThrows(HistoryFormatException.class, () -> answer(text)).getMessage();
        assertTrue(refused.contains(message), refused);
    }
}
