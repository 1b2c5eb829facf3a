package dev.longhaul.results.record;

import java.util.Locale;

/**
 * Something that was done to a cluster by somebody, or by a command in their place, beside what the system does by itself.
 *
 * @param t when it was begun; by hand: when somebody was told to do it
 * @param step what was done, in words for people
 * @param end when it was done, or given up
 * @param done whether it was
 * @param procedure the title of the schedule with operator steps that it belongs to; empty if there is none
 * @param result how such a step ended, in a few words; may be empty
 */
public record ManualStep(long t, String cluster, String trial, String step, Purpose purpose, By by, long end,
        boolean done, String procedure, String result) implements RunLine {

    /** A step outside a procedure. */
    public ManualStep(long t, String cluster, String trial, String step, Purpose purpose, By by, long end,
            boolean done) {
        this(t, cluster, trial, step, purpose, by, end, done, "", "");
    }
    /** What it was for. */
    public enum Purpose {
        /** To bring a fault about: the trial's affair, which no system asks for. */
        FAULT,
        /** To take the fault away again: the trial's affair, too. */
        HEALING,
        /** So that somebody is served again after a fault. */
        RECOVERY,
        /** So that all is as before, once the fault is over. */
        RETURN,
        /** Maintenance of a healthy cluster. */
        PLANNED,
        /** A wait in a procedure. */
        WAITING
    }

    /** Who did it. */
    public enum By {
        COMMAND,
        HAND
    }

    /** Whether the system needs it, so that whoever runs it has to do it. */
    public boolean needed() {
        return !inProcedure() && (purpose == Purpose.RECOVERY || purpose == Purpose.RETURN);
    }

    /** Whether its name says that it unseals a node. A user's runbook can name such a step too. */
    public boolean unseals() {
        return step.toLowerCase(Locale.ROOT).startsWith("unseal");
    }

    public boolean inProcedure() {
        return !procedure.isEmpty();
    }
}
