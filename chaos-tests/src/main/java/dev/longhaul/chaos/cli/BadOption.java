package dev.longhaul.chaos.cli;

import dev.longhaul.chaos.input.Choices;
import java.util.List;

/** An option's value that cannot be: the message names the option, the value and what would be right. */
final class BadOption extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BadOption(String option, String value, String cure) {
        super(option + " " + value + ": " + cure);
    }

    /** @param threads null: not given */
    static void refuseThreadsOnSpark(Integer threads) {
        if (threads != null) {
            throw new BadOption("--threads", threads.toString(),
                    "Spark controls parallelism. Remove --threads, and use"
                            + " --total-executor-cores of spark-submit instead.");
        }
    }

    /** A word that is none of the right ones. */
    static BadOption noneOf(String option, String value, List<String> right) {
        return new BadOption(option, value, Choices.unknown(value, right));
    }
}
