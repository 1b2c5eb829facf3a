package dev.longhaul.results.safety.linearizability;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import java.util.List;
import java.util.Optional;

/**
 * What a check came to. OK: it is linearizable. UNKNOWN: time or memory did not suffice.
 *
 * @param operations that were to be put in order, pending ones included
 * @param keys how many objects they are about
 * @param contradiction why it is ILLEGAL
 * @param unanswered of which keys nothing is known, when UNKNOWN
 */
public record Linearization(Answer answer, int operations, int keys, Optional<Contradiction> contradiction,
        List<Unanswered> unanswered) {
    public Linearization {
        unanswered = List.copyOf(unanswered);
    }
}
