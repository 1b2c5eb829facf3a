package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether a history is linearizable. The explanation costs further searches, so it is sought only on request. */
public final class Decision {
    private final List<KeySearch> keys;

    /** @param keys whose searches have ended, in the order in which they began */
    Decision(List<KeySearch> keys) {
        this.keys = keys;
    }

    /** ILLEGAL if any key is, and otherwise UNKNOWN if any search reached a limit. */
    public Answer answer() {
        if (keys.stream().anyMatch(KeySearch::illegal)) {
            return Answer.ILLEGAL;
        }
        boolean ordered = keys.stream().allMatch(key -> key.outcome() == Search.Outcome.LINEARIZABLE);
        return ordered ? Answer.OK : Answer.UNKNOWN;
    }

    /** How many operations of an illegal key the longest valid order covers; 0 if no key is illegal. */
    public int reached() {
        return keys.stream().filter(KeySearch::illegal).mapToInt(KeySearch::reached).min().orElse(0);
    }

    /** The keys whose search reached a limit. */
    public List<Unanswered> unanswered() {
        List<Unanswered> unanswered = new ArrayList<>();
        for (KeySearch key : keys) {
            boolean memory = key.outcome() == Search.Outcome.MEMORY;
            if (memory || key.outcome() == Search.Outcome.TIME) {
                unanswered.add(new Unanswered(key.key(), memory, key.reached(), key.completed()));
            }
        }
        return unanswered;
    }

    /** Explains the first illegal key, within a limit of steps. Empty unless the answer is ILLEGAL. */
    public Optional<Contradiction> explain() {
        if (answer() != Answer.ILLEGAL) {
            return Optional.empty();
        }
        return keys.stream().map(Decision::finished).filter(KeySearch::illegal).findFirst()
                .map(key -> new Explanation(key).contradiction());
    }

    /** A faster thread may have stopped this search. That race must not choose the key that is explained. */
    private static KeySearch finished(KeySearch key) {
        if (key.outcome() != Search.Outcome.SETTLED) {
            return key;
        }
        KeySearch again = new KeySearch(key.key(), key.operations(), key.model(), SearchBudget.forExplanation());
        again.run();
        return again;
    }

    int keys() {
        return keys.size();
    }
}
