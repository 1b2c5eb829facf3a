package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.record.ManualStep;
import java.util.Optional;

/**
 * Why an outage or a slow period began.
 *
 * @param trial the trial of the fault, heal or step; otherwise the latest trial that had begun
 * @param t when the fault, heal or step began; otherwise when the outage did
 */
public record Cause(Type type, String trial, long t, Optional<ManualStep> step) {
    /** The possible causes. */
    public enum Type {
        FAULT,
        HEAL,
        /** An operator step of a procedure. */
        STEP,
        /** A fault cut the client's region off. */
        ISOLATION,
        /** The host was overloaded, or Longhaul was reading its writes back at full speed. */
        HOST,
        /** The probes had just started, and the trial was still waiting for the cluster to serve. */
        START,
        UNKNOWN
    }

    Cause(Type type, String trial, long t) {
        this(type, trial, t, Optional.empty());
    }

    /** Returns whether the cause is something that a trial did to the cluster, and that connected clients noticed. */
    public boolean planned() {
        return type == Type.FAULT || type == Type.HEAL || type == Type.STEP;
    }
}
