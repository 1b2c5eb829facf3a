package dev.longhaul.chaos.experiment;

import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;

/** A reason to skip planned trials: its type, and its text for people. */
record Skip(SkipCause cause, String text) {
    static final Skip HOST_BUSY = new Skip(SkipCause.HOST_BUSY, LeftOut.BUSY);
    static final Skip ABORTED = new Skip(SkipCause.ABORTED, "the time budget ran out during a trial");

    /** Returns a reason on which no code acts. */
    static Skip because(String text) {
        return new Skip(SkipCause.OTHER, text);
    }
}
