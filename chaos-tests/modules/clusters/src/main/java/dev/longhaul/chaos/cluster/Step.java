package dev.longhaul.chaos.cluster;

import dev.longhaul.results.record.ManualStep;
import java.util.Optional;

/** Something that somebody does to a cluster, beside what the system does by itself: by a command of the user's own, or by hand. */
public interface Step {
    /** What is done, in words for people, without secrets: it stands in the run's record. */
    String text();

    /** Who does it. */
    ManualStep.By by();

    /**
     * Does it, or has it done; returns when that is over, or its time is.
     *
     * @return empty if it was done; else why not, in a line without secrets
     */
    Optional<String> take() throws InterruptedException;
}
