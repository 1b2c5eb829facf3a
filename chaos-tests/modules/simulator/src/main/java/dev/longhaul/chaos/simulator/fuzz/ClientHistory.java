package dev.longhaul.chaos.simulator.fuzz;

import dev.longhaul.chaos.simulator.Violation;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.safety.answer.CheckResult.Answer;
import dev.longhaul.results.safety.history.History;
import dev.longhaul.results.safety.history.HistoryFormatException;
import dev.longhaul.results.safety.linearizability.ContradictionText;
import dev.longhaul.results.safety.linearizability.Limits;
import dev.longhaul.results.safety.linearizability.Linearizability;
import dev.longhaul.results.safety.linearizability.Linearization;
import dev.longhaul.results.safety.linearizability.Model;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** What the clients of a case were answered: the invariants that are checked when all is over. */
final class ClientHistory {
    static final String LINEARIZABLE = "linearizable";
    static final String UNIQUE_VERSIONS = "unique-versions";
    /** Hundreds of operations take milliseconds and little memory, which ends first: so it ends at the same place on every machine. */
    private static final Limits LIMITS = new Limits(Duration.ofSeconds(60), 16 << 20);

    private record KeyVersion(String key, long version) {}

    private ClientHistory() {
    }

    /**
     * @param now nanoseconds since the simulation's start
     * @return whether it is known: false if the search became too large
     * @throws Violation if no order of the operations explains all answers, or two writes have the same version
     */
    static boolean check(List<Operation> operations, long now) {
        try {
            History history = History.of("answers", operations, IntStream.range(0, operations.size()).toArray());
            Linearization found = Linearizability.check(history, Model.guess(history), LIMITS);
            found.contradiction().ifPresent(contradiction -> {
                throw new Violation(LINEARIZABLE, now, 0, ContradictionText.lines(contradiction, true).get(0));
            });
            checkVersions(operations, now);
            return found.answer() != Answer.UNKNOWN;
        } catch (HistoryFormatException notOurs) {
            throw new IllegalStateException(notOurs);
        }
    }

    /** The linearizability check compares values, but compare-and-set relies on versions. */
    private static void checkVersions(List<Operation> operations, long now) {
        Set<KeyVersion> written = new HashSet<>();
        for (Operation operation : operations) {
            if (operation.writes() && operation.outcome() == Operation.Outcome.OK && operation.version() > 0
                    && !written.add(new KeyVersion(operation.key(), operation.version()))) {
                throw new Violation(UNIQUE_VERSIONS, now, operation.node(), "two writes of key " + operation.key()
                        + " were acknowledged with version " + operation.version());
            }
        }
    }
}
