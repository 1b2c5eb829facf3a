package dev.longhaul.results.safety.answer;

import dev.longhaul.results.safety.answer.CheckResult.Answer;
import java.util.List;

/**
 * What a check came to in one trial of a cluster.
 *
 * @param trial empty for what happened between trials
 * @param examined as of the whole result, and so {@code undecided}
 * @param violations how many began in it
 */
public record TrialCheck(String cluster, String trial, Answer answer, long examined, long undecided,
        long violations) {
    /** Cluster and trial. */
    public List<String> name() {
        return List.of(cluster, trial);
    }
}
