package dev.longhaul.chaos.scheduler;

import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RunHeader.LeftOut;
import dev.longhaul.results.record.SkipCause;

/** A reason to skip planned trials: its type, and its text for people. */
public record Skip(SkipCause cause, Reason reason) {
    public static final Skip HOST_BUSY = new Skip(SkipCause.HOST_BUSY, LeftOut.BUSY);
    public static final Skip NO_TIME = new Skip(SkipCause.NO_TIME, "no time left");
    public static final Skip ABORTED = new Skip(SkipCause.ABORTED, "the time budget ran out during a trial");
    public static final Skip RULED_OUT = new Skip(SkipCause.RULED_OUT, "the candidate was ruled out");

    /** @param ownWords must quote no product and no exception */
    public Skip(SkipCause cause, String ownWords) {
        this(cause, Reason.own(ownWords));
    }

    /** Returns a reason on which no code acts. */
    public static Skip because(Reason reason) {
        return new Skip(SkipCause.OTHER, reason);
    }

    /** The same for a text that quotes no product and no exception. */
    public static Skip because(String ownWords) {
        return because(Reason.own(ownWords));
    }

    public String text() {
        return reason.text();
    }
}
