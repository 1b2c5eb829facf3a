package dev.longhaul.results.safety.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.FirstValues;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.Written;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients of other tests record for a value that is not there, for an answer, a request, or a first value. */
class ClientsOwnWordsTest {
    /** One line for both events of an operation: process, function, value at the begin, value at the end. */
    private static History history(String operations) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line : operations.lines().toList()) {
            String[] parts = line.strip().split(" +", 4);
            for (int end = 0; end < 2; end++) {
                text.append("{:process ").append(parts[0]).append(", :type ").append(end == 0 ? ":invoke" : ":ok")
                        .append(", :f :").append(parts[1]);
                if (!parts[2 + end].equals("-")) {
                    text.append(", :value ").append(parts[2 + end]);
                }
                text.append("}\n");
            }
        }
        return Written.read(text.toString());
    }

    private static Answer answer(History history, Model model) throws IOException {
        return Linearizability.check(history, model, Limits.ofTime(Duration.ofSeconds(10))).answer();
    }

    private static Answer answer(String operations) throws IOException {
        History history = history(operations);
        return answer(history, Model.guess(history));
    }

    @ParameterizedTest
    @CsvSource({"b, OK", "a, ILLEGAL"})
    void processesAndFunctionsMayBeCalledClientsAndOps(String read, Answer answer) throws IOException {
        History history = Written.read("""
                {"id":16,"client":3,"type":"invoke","op":"put","key":"k1","value":"a","t":1}
                {"id":16,"client":3,"type":"ok","op":"put","key":"k1","value":"a","t":2}
                {"id":17,"client":3,"type":"invoke","op":"put","key":"k1","value":"b","t":3}
                {"id":17,"client":3,"type":"ok","op":"put","key":"k1","value":"b","t":4}
                {"id":18,"client":4,"type":"invoke","op":"get","key":"k1","t":5}
                {"id":18,"client":4,"type":"ok","op":"get","key":"k1","value":"READ","t":6}
                """.replace("READ", read));
        assertEquals(answer, answer(history, Model.guess(history)));
    }

    @ParameterizedTest
    @CsvSource({"nil, ILLEGAL", "2, OK", "1, ILLEGAL"})
    void nilIsNoValueWhereValuesAreDeleted(String read, Answer answer) throws IOException {
        String operations = """
                0 write 1 1
                0 delete nil nil
                1 read nil nil
                0 write 2 2
                1 read nil\s""";
        assertEquals(answer, answer(operations + read));
    }

    @Test
    void theWordForNothingIsFoundAgainAfterADelete() throws IOException {
        History history = history("""
                0 write "x" "x"
                0 delete nil nil
                1 read nil "none"
                """);
        Model model = Model.guess(history);
        assertEquals(Answer.ILLEGAL, answer(history, model));
        assertEquals(Answer.OK, answer(history, model.beginningWith("none").orElseThrow()));
        History both = history("""
                1 read nil 42
                0 write 1 1
                0 delete nil nil
                1 read nil nil
                1 read nil 42
                """);
        assertEquals(Answer.ILLEGAL, answer(both, Model.guess(both).beginningWith(42L).orElseThrow()),
                "nil is its word for nothing, and 42 was a value");
    }

    @Test
    void revisionsThatNoReadFindsAreAnswers() throws IOException {
        assertEquals(Answer.OK, answer("""
                0 write 7 41
                1 read nil 7
                0 write 8 42
                1 read nil 8
                """));
        assertEquals(Answer.ILLEGAL, answer("""
                0 write 7 41
                1 read nil 7
                0 write 8 42
                1 read nil 8
                1 read nil 7
                """));
    }

    @Test
    void idsOfRequestsHoldNoLock() throws IOException {
        assertEquals(Answer.OK, answer("""
                0 acquire "u-1" {:fence 7}
                0 release "u-2" {:fence 0}
                1 acquire "u-3" {:fence 8}
                1 release "u-4" {:fence 0}
                """));
        assertEquals(Answer.ILLEGAL, answer("""
                0 acquire "u-1" {:fence 7}
                1 acquire "u-3" {:fence 8}
                """));
        assertEquals(Answer.ILLEGAL, answer("""
                0 acquire "u-1" {:fence 7}
                1 release "u-2" {:fence 0}
                """), "another one's lock");
    }

    @ParameterizedTest
    @CsvSource({"2, ILLEGAL", "3, OK"})
    void operationsOfTransactionsMayBeCalledReadsAndWrites(String read, Answer answer) throws IOException {
        assertEquals(answer, answer("""
                0 write [[:w,9,2]] [[:w,9,2]]
                0 write [[:w,9,3]] [[:w,9,3]]
                1 read [[:r,9,nil]] [[:r,9,READ]]
                """.replace("READ", read)));
    }

    @ParameterizedTest
    @CsvSource({"2, OK", "1, ILLEGAL"})
    void toAddNothingInParticularIsToAddOne(String sum, Answer answer) throws IOException {
        assertEquals(answer, answer("""
                0 add - -
                0 add - -
                1 read nil\s""" + sum));
    }

    @Test
    void aCompareAndSetMayHaveItsKeyBeforeBothValues() throws IOException {
        String operations = """
                0 write ["a","x"] ["a","x"]
                1 read ["a",nil] ["a","x"]
                0 cas ["a","x","y"] ["a","x","y"]
                1 read ["a",nil] ["a",\"""";
        assertEquals(Answer.OK, answer(operations + "y\"]"));
        assertEquals(Answer.ILLEGAL, answer(operations + "x\"]"));
    }

    @Test
    void eachKeyOfAStoreWithDataMayBeginWithAValueOfItsOwn() throws IOException {
        String operations = """
                1 read ["a",nil] ["a","old-a"]
                0 read ["b",nil] ["b","old-b"]
                0 write ["a","x"] ["a","x"]
                1 read ["a",nil] ["a",\"""";
        History fine = history(operations + "x\"]");
        assertEquals(Answer.ILLEGAL, answer(fine, Model.guess(fine)));
        assertEquals(Answer.OK, answer(FirstValues.written(fine), Model.guess(fine)));
        History lost = history(operations + "old-a\"]");
        assertEquals(Answer.ILLEGAL, answer(FirstValues.written(lost), Model.guess(lost)));
    }
}
