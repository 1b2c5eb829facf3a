package dev.longhaul.results.safety.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunReader;
import dev.longhaul.results.safety.Safety;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.Op;
import dev.longhaul.results.safety.history.Op.Function;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class UniqueWritesTest {
    /** The memory limit stands in for a time limit, which would depend on the host. */
    @Test
    void decidesTheHistoryOfASlowLeaderWithoutASearch() throws IOException {
        Run run = RunReader.read(Path.of("src/test/resources/stored-runs/products"));
        Safety safety = Safety.of(run, new Limits(Duration.ofMinutes(10), 1 << 20), (check, nanos) -> {});
        assertEquals(Answer.OK, safety.answer());
    }

    @Test
    void agreesWithTheNaiveSearch() {
        int legal = 0;
        for (int seed = 0; seed < 50_000; seed++) {
            List<Op> history = history(new Random(seed));
            boolean expected = NaiveChecker.linearizable(Register.PLAIN, history);
            assertEquals(expected, UniqueWrites.findsOrder(history, Register.PLAIN), history::toString);
            legal += expected ? 1 : 0;
        }
        assertTrue(legal > 10_000 && legal < 40_000, legal + " legal histories");
    }

    /** Few instants make ties common. A read may also return the initial value, or one that was never written. */
    private static List<Op> history(Random random) {
        int writes = 1 + random.nextInt(4);
        int count = writes + 1 + random.nextInt(3);
        List<Op> history = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long call = random.nextInt(8);
            long end = random.nextInt(6) == 0 ? Op.NEVER : call + random.nextInt(5);
            long read = random.nextInt(20) == 0 ? writes : random.nextInt(writes + 1) - 1;
            Object result = read < 0 ? null : read;
            history.add(i < writes
                    ? new Op(i, Function.WRITE, "", (long) i, Op.UNKNOWN, call, end, i)
                    : new Op(i, Function.READ, "", null, end == Op.NEVER ? Op.UNKNOWN : result, call, end, i));
        }
        return history;
    }
}
