package dev.longhaul.results.safety.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.history.Written;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verdicts over histories that people record with clients of their own. An operation is written as {@code process function begun -> ended}. */
class OwnRecordingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"key", "k", "register", "object", "item", "row", "table", "path"})
    void theObjectHasAFieldOfItsOwn(String name) throws IOException {
        String history = """
                {"process":0,"type":"invoke","f":"write","value":1,"NAME":"x"}
                {"process":0,"type":"ok","f":"write","value":1,"NAME":"x"}
                {"process":0,"type":"invoke","f":"write","value":2,"NAME":"y"}
                {"process":0,"type":"ok","f":"write","value":2,"NAME":"y"}
                {"process":1,"type":"invoke","f":"read","value":null,"NAME":"x"}
                {"process":1,"type":"ok","f":"read","value":1,"NAME":"x"}
                """.replace("NAME", name);
        assertEquals(Answer.OK, answer(history));
        assertEquals(Answer.ILLEGAL, answer(history.replace("\"y\"", "\"x\"")));
    }

    /** Only {@code :key} is Porcupine's, to whose tests nil is no value. */
    @Test
    void aReadOfNilFindsTheKeyAbsentWhateverTheFieldIsCalled() throws IOException {
        assertEquals(Answer.ILLEGAL, answer("""
                {:process 0, :type :invoke, :f :write, :value 1, :register "x"}
                {:process 0, :type :ok, :f :write, :value 1, :register "x"}
                {:process 1, :type :invoke, :f :read, :value nil, :register "x"}
                {:process 1, :type :ok, :f :read, :value nil, :register "x"}
                """));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"[\"x\",1] | [\"y\",2] | \"x\" | [\"x\",1]",
            "[\"x\",1] | [\"y\",2] | \"x\" | 1", "[\"x\",1] | [\"y\",2] | [\"x\"] | 1",
            "{\"x\":1} | {\"y\":2} | \"x\" | {\"x\":1}", "{\"x\":1} | {\"y\":2} | {\"x\":null} | {\"x\":1}"})
    void orItStandsInTheValueAndAReadBeginsWithIt(String one, String other, String begun, String read)
            throws IOException {
        String writes = operation(0, "write", one, one) + operation(0, "write", other, other);
        assertEquals(Answer.OK, answer(writes + operation(1, "read", begun, read)));
        assertEquals(Answer.ILLEGAL, answer(writes + operation(1, "read", begun, read.replace('1', '2'))));
    }

    /** An answer, a revision, the value before, or one status for all. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"\"a\" | \"OK\" | \"b\" | \"OK\"", "\"a\" | 5 | \"b\" | 6",
            "\"a\" | null | \"b\" | \"a\"", "1 | 200 | 2 | 200", "1 | {\"revision\":5} | 2 | {\"revision\":6}"})
    void whatAWriteEndsWithMayBeAnAnswer(String one, String answer, String other, String otherAnswer)
            throws IOException {
        String writes = operation(0, "put", one, answer) + operation(0, "put", other, otherAnswer);
        assertEquals(Answer.OK, answer(writes + operation(1, "get", "null", other)));
        assertEquals(Answer.ILLEGAL, answer(writes + operation(1, "get", "null", one)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"add | 5 | 5 | 5 | 10 | 10 | 5", "append | 7 | 1 | 8 | 2 | [7,8] | [8,7]",
            "append | 7 | [7] | 8 | [7,8] | [7,8] | [7]", "append | \"a\" | null | \"b\" | null | \"ab\" | \"ba\""})
    void soMayASumALengthOrAWholeList(String function, String one, String answer, String other, String otherAnswer,
            String right, String wrong) throws IOException {
        String changes = operation(0, function, one, answer) + operation(0, function, other, otherAnswer);
        assertEquals(Answer.OK, answer(changes + operation(1, "read", "null", right)));
        assertEquals(Answer.ILLEGAL, answer(changes + operation(1, "read", "null", wrong)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1,2]", "1", "\"OK\"", "true", "null"})
    void aCompareAndSetThatEndedWellWasDone(String answer) throws IOException {
        String changes = operation(0, "write", "1", "1") + operation(1, "cas", "[1,2]", answer);
        assertEquals(Answer.OK, answer(changes + operation(0, "read", "null", "2")));
        assertEquals(Answer.ILLEGAL, answer(changes + operation(0, "read", "null", "1")));
    }

    @Test
    void aLockThatWasNotGivenIsNotHeld() throws IOException {
        String first = operation(0, "acquire", "null", "true");
        assertEquals(Answer.OK, answer(first + operation(1, "acquire", "null", "false")));
        assertEquals(Answer.ILLEGAL, answer(first + operation(1, "acquire", "null", "true")));
    }

    @Test
    void severalLocksHaveNamesThatProcessesShare() throws IOException {
        String locks = operation(0, "acquire", "\"a\"", "null") + operation(1, "acquire", "\"b\"", "null");
        String released = operation(0, "release", "\"a\"", "null");
        String taken = operation(1, "acquire", "\"a\"", "null");
        assertEquals(Answer.OK, answer(locks + released + taken));
        assertEquals(Answer.ILLEGAL, answer(locks + taken));
    }

    @Test
    void aWriteThatEndedWellAndFalseIsRefused() {
        String refused = assertThrows(HistoryFormatException.class,
                () -> answer(operation(0, "write", "1", "false"))).getMessage();
        assertTrue(refused.contains(":2: the :write completed with :ok, but its value is false. Use :ok for"),
                refused);
    }

    private static String operation(int process, String function, String begun, String ended) {
        String event = "{\"process\":" + process + ",\"type\":\"%s\",\"f\":\"" + function + "\",\"value\":%s}%n";
        return String.format(event, "invoke", begun) + String.format(event, "ok", ended);
    }

    private static Answer answer(String text) throws IOException {
        History history = Written.read(text);
        return Linearizability.check(history, Model.guess(history), Limits.USUAL).answer();
    }
}
