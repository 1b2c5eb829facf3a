package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.cause.Explanation;
import java.util.Optional;

/**
 * What the trials of one configuration say about one possible finding.
 *
 * @param name the last part of the finding's id
 * @param trials how many trials could have shown the problem
 * @param worst the longest time that an objective limits, in nanoseconds, or 0
 * @param cause of the problem, if that is an outage
 */
record Check(String name, int trials, long worst, long limit, Optional<Problem> problem, Optional<Explanation> cause) {
    /** @param remedy empty if the cure of the cause is all that there is to say */
    record Problem(String title, String evidence, String remedy) {}

    static Check of(String name, long trials) {
        return new Check(name, (int) trials, 0, 0, Optional.empty(), Optional.empty());
    }

    Check against(long longest, long objective) {
        return new Check(name, trials, longest, objective, problem, cause);
    }

    Check found(String title, String evidence, String remedy) {
        return new Check(name, trials, worst, limit, Optional.of(new Problem(title, evidence, remedy)), cause);
    }

    Check because(Optional<Explanation> outage) {
        return new Check(name, trials, worst, limit, problem, outage);
    }
}
