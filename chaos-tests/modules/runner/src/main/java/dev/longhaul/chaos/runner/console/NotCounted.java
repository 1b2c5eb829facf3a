package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a trial does not count, in a few words: the run directory has all that was measured. */
public final class NotCounted {
    private NotCounted() {
    }

    /** @param trial that is not valid */
    public static String told(TrialRecord trial) {
        return "discarded: " + links(trial).orElseGet(() -> other(trial));
    }

    /** Why a valid trial tells no time to a leader. */
    public static String inexact(TrialRecord trial) {
        return "timing discarded: " + links(trial).orElse("the fault took too long to inject, or processes stalled");
    }

    /** The link that was furthest from what it should be. */
    private static Optional<String> links(TrialRecord trial) {
        return error(trial).map(error -> error > 0
                ? "the host was busy, and link latency was up to " + Console.time(error) + " above target"
                : "link latency was up to " + Console.time(-error) + " below target");
    }

    /** Returns whether the host's load delayed the trial's links or starved its nodes. */
    static boolean isOfTheMachine(TrialRecord trial) {
        return trial.cause().starved() || error(trial).filter(error -> error > 0).isPresent();
    }

    private static Optional<Long> error(TrialRecord trial) {
        return Stream.concat(trial.before().stream(), trial.after().stream())
                .filter(pair -> !pair.ok() && pair.measured() >= 0).map(pair -> pair.measured() - pair.configured())
                .max(Comparator.comparing(Math::abs));
    }

    /** The first reason; a pair of nodes that did not answer is one of several that say the same. */
    private static String other(TrialRecord trial) {
        return trial.cause() == TrialCause.PROBE_FAILED
                ? "some nodes did not respond to latency probes"
                : trial.reason().split("; ", 2)[0];
    }
}
