package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the end of a compare-and-set says in Porcupine's log of an etcd register, by the reason that stands behind it. */
class EtcdLogTest {
    @ParameterizedTest
    @ValueSource(strings = {"[1 2]", "[1 2]\t:precondition-failed", "[1 2]\tCompare failed", "[1 2]\t:did-not-succeed"})
    void refusedForItsValueItIsAReadOfAnother(String end) throws IOException {
        assertEquals(false, ended(end).get(0).result());
    }

    @ParameterizedTest
    @ValueSource(strings = {":connection-refused", "[1 2]\t:connection-refused", "[1 2]\t:no-leader",
            "[1 2]\tjava.net.ConnectException: Connection refused"})
    void failedForAnotherReasonItSaysNothingOfTheValue(String end) throws IOException {
        assertEquals(List.of(), ended(end));
    }

    @ParameterizedTest
    @ValueSource(strings = {":timed-out", "[1 2]\t:timed-out", "[1 2]\t:timeout", "[1 2]\tRead timed out"})
    void timedOutItMayTakeEffectLater(String end) throws IOException {
        assertEquals(Op.NEVER, ended(end).get(0).returned());
    }

    private static List<Op> ended(String end) throws IOException {
        return Written
                .read("INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 0\t:fail\t:cas\t" + end + "\n")
                .operations();
    }
}
