package dev.longhaul.results.safety.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionTest {
    @Test
    void theExplainedKeyDoesNotDependOnWhichThreadEndsFirst() {
        for (int faster = 0; faster < 2; faster++) {
            SearchBudget budget = new SearchBudget(Limits.USUAL);
            List<KeySearch> keys = List.of(lostWrite("a", budget), lostWrite("b", budget));
            keys.get(faster).run();
            keys.get(1 - faster).run();

            assertEquals("a", new Decision(keys).explain().orElseThrow().key());
        }
    }

    private static KeySearch lostWrite(String key, SearchBudget budget) {
        return new KeySearch(key, List.of(new Op(0, Function.WRITE, key, 3L, Op.UNKNOWN, 1, 2, 1),
                new Op(1, Function.READ, key, null, null, 3, 4, 2)), Register.PLAIN, budget);
    }
}
