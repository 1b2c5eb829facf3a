package dev.longhaul.results.figure.cause;

import dev.longhaul.results.figure.statistics.Span;
import java.util.Optional;

/**
 * A part of an outage in which the cluster stayed in one state.
 *
 * @param leader in the states that have one
 * @param unfinished whether a heal or the end of the trial ended it
 */
record Stretch(State state, Span span, Reach reach, Optional<ClusterRecord.Tenure> leader, boolean unfinished) {
    /** What the cluster was doing, whatever its clients saw. */
    enum State {
        /** It waited for an operator's step. */
        ATTENDED,
        /** The record does not say who could reach whom. */
        OBSCURE,
        /** It had not yet recovered from a fault that was over. */
        HEALING,
        NO_QUORUM,
        /** It had a quorum, but no leader that reached one. */
        LEADERLESS,
        /** A node had won, and was not yet ready. */
        PROMOTING,
        /** It had a leader, or it is a system whose leader Longhaul cannot see. */
        LED
    }

    /** Returns this stretch as one phase. */
    Phase as(OutageCause cause) {
        return new Phase(cause, Phase.Stage.WHOLE, span.length(), unfinished, "", "");
    }

    Stretch until(long time) {
        return new Stretch(state, new Span(span.from(), time), reach, leader, unfinished && time == span.to());
    }

    Stretch from(long time) {
        return new Stretch(state, new Span(time, span.to()), reach, leader, unfinished);
    }
}
