package dev.longhaul.chaos.scheduler;

import dev.longhaul.chaos.plan.Step;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.verdict.Confidence;
import java.util.Set;

/** Something that a run has learned about a configuration, and that changes its {@link Agenda}. */
public sealed interface Result {
    /** A trial has ended. */
    record Trial(Step step, TrialCause cause, Outcome outcome, Set<Fact> facts) implements Result {
        /** A trial that went as planned. */
        public static Trial valid(Step step) {
            return new Trial(step, TrialCause.NONE, Outcome.OK, Set.of(Fact.INJECTED, Fact.PRECISE));
        }

        boolean has(Fact fact) {
            return facts.contains(fact);
        }
    }

    /** What decides whether a trial is repeated. */
    enum Fact {
        /** It tried to inject a fault. */
        INJECTED,
        /** It is valid, and its measurement error is small enough to use its timing. */
        PRECISE,
        /** Other clusters worked meanwhile. */
        SHARED_HOST,
        /** An election moved the leader out of the planned region just before the fault. */
        MISSED_REGION,
        /** Its fault hit a process that led. */
        HIT_LEADER,
        /** It was discarded for a busy host, but met the RTO nonetheless, and so covers its fault. */
        COVERS_FAULT,
        /** Longhaul's own load overwhelmed the cluster, and the next trials have a lighter one. */
        LOWERED_LOAD
    }

    /** A step needs no further attempt, although it has no trial in this run. */
    record Done(Step step) implements Result {}

    /** The leader could not be put where a step needs it. */
    record NotMoved(Step step) implements Result {}

    /** A step runs in place of a more urgent one, which takes its rank. */
    record Exchanged(Step urgent, Step taken) implements Result {}

    /** A valid trial has shown a safety violation, or has missed an objective. */
    record RuledOut() implements Result {}

    /** No further trial can run. */
    record Ended(Skip why) implements Result {}

    /** What the trials so far prove, in a run that goes on until it is confident. */
    record Judged(Confidence confidence) implements Result {}
}
