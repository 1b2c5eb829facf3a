package dev.longhaul.chaos.scheduler;

import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;

/** A reason to skip planned trials: its type, and its text for people. */
public record Skip(SkipCause cause, String text) {
    public static final Skip HOST_BUSY = new Skip(SkipCause.HOST_BUSY, LeftOut.BUSY);
    public static final Skip NO_TIME = new Skip(SkipCause.NO_TIME, "no time left");
    public static final Skip ABORTED = new Skip(SkipCause.ABORTED, "the time budget ran out during a trial");
    public static final Skip RULED_OUT = new Skip(SkipCause.RULED_OUT, "the candidate was ruled out");

    /** Returns a reason on which no code acts. */
    public static Skip because(String text) {
        return new Skip(SkipCause.OTHER, text);
    }
}
