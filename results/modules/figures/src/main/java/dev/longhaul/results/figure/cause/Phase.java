package dev.longhaul.results.figure.cause;

/**
 * A part of an outage with one cause.
 *
 * @param untilHeal whether only the heal or the end of the trial ended it, so that {@code nanos} is a lower bound
 * @param site that of the lost voters, of the failed or overloaded leader, of the replica, or of the clients without a
 *            route; may be empty
 * @param process the supporting process or Compose service that had no quorum, failed over or waited; empty for a
 *            descriptor's own nodes
 */
public record Phase(OutageCause cause, Stage stage, long nanos, boolean untilHeal, String site, String process) {
    /** The part of its cause that a phase covers. */
    public enum Stage {
        /** The cause has no parts, or the record does not show them. */
        WHOLE,
        /** Until the first node stood for election. */
        DETECTION,
        /** From then until one had won. */
        VOTE,
        /** From then until the winner was ready to serve. */
        PROMOTION,
        /** From then until a request got through, which took no longer than the probes can resolve. */
        RESUMPTION,
        /** The fault was over, and clients still waited. */
        AFTER_HEAL
    }

    static Phase unknown(long nanos) {
        return new Phase(OutageCause.UNKNOWN, Stage.WHOLE, nanos, false, "", "");
    }

    public boolean known() {
        return cause != OutageCause.UNKNOWN;
    }

    Phase at(String where, String what) {
        return new Phase(cause, stage, nanos, untilHeal, where, what);
    }

    Phase in(Stage part) {
        return new Phase(cause, part, nanos, untilHeal, site, process);
    }

    /** Returns this phase, prolonged by the next one. */
    Phase through(Phase next) {
        return new Phase(cause, stage, nanos + next.nanos, untilHeal || next.untilHeal, site, process);
    }
}
