package dev.longhaul.results.safety.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamedKeysTest {
    @ParameterizedTest
    @CsvSource({":k,:v", ":key,:value", "\"key\",\"val\""})
    void aMapThatNamesKeyAndValueTellsBoth(String key, String value) throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value {KEY 1 VALUE 3}, :process 0}
                {:type :ok, :f :write, :value {KEY 1 VALUE 3}, :process 0}
                {:type :invoke, :f :write, :value {KEY 2 VALUE 4}, :process 0}
                {:type :ok, :f :write, :value nil, :process 0}
                {:type :invoke, :f :read, :value {KEY 1}, :process 1}
                {:type :ok, :f :read, :value {KEY 1 VALUE 3}, :process 1}
                {:type :invoke, :f :read, :value {KEY 2 VALUE nil}, :process 1}
                {:type :ok, :f :read, :value 4, :process 1}
                """.replace("KEY", key).replace("VALUE", value));
        assertEquals(List.of("1", "2", "1", "2"), history.operations().stream().map(Op::key).toList());
        assertEquals(List.of(3L, 4L), history.operations().subList(0, 2).stream().map(Op::argument).toList());
        assertEquals(List.of(3L, 4L), history.operations().subList(2, 4).stream().map(Op::result).toList());
    }

    @Test
    void aRegisterThatHoldsSuchMapsIsReadWithoutOne() throws IOException {
        History history = Written.read("""
                {:type :invoke, :f :write, :value {:k 1 :v 3}, :process 0}
                {:type :ok, :f :write, :value {:k 1 :v 3}, :process 0}
                {:type :invoke, :f :read, :value nil, :process 1}
                {:type :ok, :f :read, :value {:k 1 :v 3}, :process 1}
                """);
        assertEquals(List.of("", ""), history.operations().stream().map(Op::key).toList());
        assertEquals(Map.of(new Keyword("k"), 1L, new Keyword("v"), 3L), history.operations().get(1).result());
    }
}
