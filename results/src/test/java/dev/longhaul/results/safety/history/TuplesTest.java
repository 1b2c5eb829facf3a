package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys as {@code jepsen.independent} writes them, and versions as Jepsen's etcd tests do. */
class TuplesTest {
    @ParameterizedTest
    @ValueSource(strings = {"0", "\"x\"", ":x", "[1 2]", "1/3", "{:table 1}", "#uuid \"f81d\""})
    void aKeyIsOfAnyKindAndStandsInTheInvocationWhateverTheEndSays(String key) throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value [KEY 3], :process 0}
                {:type :ok, :f :write, :value 3, :process 0}
                {:type :invoke, :f :read, :value [KEY nil], :process 1}
                {:type :info, :f :read, :value :timed-out, :process 1}
                {:type :invoke, :f :read, :value [KEY nil], :process 2}
                {:type :ok, :f :read, :value [KEY 3], :process 2}
                """.replace("KEY", key));
        assertEquals(1, history.operations().stream().map(Op::key).distinct().count());
        assertEquals(3L, history.operations().get(0).argument());
        assertEquals(3L, history.operations().get(2).result());
    }

    @Test
    void aTableThatAllShareDoesNotHideTheKeysInIt() throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value [0 3], :process 0, :table "t"}
                {:type :invoke, :f :read, :value [1 nil], :process 1, :table "t"}
                """);
        assertEquals(List.of("0", "1"), history.operations().stream().map(Op::key).toList());
    }

    @Test
    void aNumberAndItsTextAreTwoKeys() throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :read, :value [1 nil], :process 0}
                {:type :invoke, :f :read, :value ["1" nil], :process 1}
                """);
        assertEquals(List.of("1", "\"1\""), history.operations().stream().map(Op::key).toList());
    }

    @Test
    void whereNothingIsReadACompareAndSetTellsTheKey() throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value [0 3], :process 0}
                {:type :ok, :f :write, :value [0 3], :process 0}
                {:type :invoke, :f :cas, :value [0 [3 4]], :process 0}
                {:type :ok, :f :cas, :value [0 [3 4]], :process 0}
                """);
        assertEquals(List.of("0", "0"), history.operations().stream().map(Op::key).toList());
        assertEquals(List.of(3L, 4L), history.operations().get(1).argument());
    }

    @Test
    void pairsThatARegisterHoldsAreNoKeys() throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value [0 3], :process 0}
                {:type :ok, :f :write, :value [0 3], :process 0}
                {:type :invoke, :f :read, :value nil, :process 1}
                {:type :ok, :f :read, :value [0 3], :process 1}
                """);
        assertEquals(List.of("", ""), history.operations().stream().map(Op::key).toList());
        assertEquals(List.of(0L, 3L), history.operations().get(1).result());
    }

    @Test
    void anOperationWithoutAKeyAmongOthersIsLeftOutIfItSaysNothingAndElseRefused() throws IOException {
        String keyed = """
                {:type :invoke, :f :read, :value [0 nil], :process 0}
                {:type :ok, :f :read, :value [0 3], :process 0}
                {:type :invoke, :f :read, :value nil, :process 1}
                """;
        assertEquals(1, Written.read(keyed + "{:type :info, :f :read, :value nil, :process 1}").operations().size());
        String refused = assertThrows(HistoryFormatException.class,
                () -> Written.read(keyed + "{:type :ok, :f :read, :value {0 3}, :process 1}")).getMessage();
        assertTrue(
                refused.contains(
                        ":3: this operation has no key, only the value nil. Add a key, as in [0 nil] on line 1"),
                refused);
    }

    /** The values of jepsen-io/etcd, register.clj: the version is learnt when the operation ends. */
    @Test
    void aVersionStandsBesideItsValue() throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value [0 [nil 3]], :process 0}
                {:type :ok, :f :write, :value [0 [1 3]], :process 0}
                {:type :invoke, :f :cas, :value [0 [nil [3 4]]], :process 0}
                {:type :info, :f :cas, :value [0 [nil [3 4]]], :process 0, :error :timeout}
                {:type :invoke, :f :read, :value [0 [nil nil]], :process 1}
                {:type :ok, :f :read, :value [0 [1 3]], :process 1}
                {:type :invoke, :f :read, :value [1 [nil nil]], :process 1}
                {:type :ok, :f :read, :value [1 [nil nil]], :process 1}
                """);
        assertEquals(new Versioned(1L, 3L), history.operations().get(0).argument());
        assertEquals(new Versioned(null, List.of(3L, 4L)), history.operations().get(1).argument());
        assertEquals(new Versioned(1L, 3L), history.operations().get(2).result());
        assertEquals(new Versioned(null, null), history.operations().get(3).result());
    }
}
