package dev.longhaul.results.record;

import java.util.Locale;

/**
 * What a trial does to the cluster. Result files use a constant's name in lower case as the key of its trials.
 *
 * <p>Reports count, list and check the trials of every kind. The methods here say which further figures apply.
 */
public enum TrialKind {
    /** All nodes were down and are started; measured from the last one up. */
    COLD_START("cold start"),
    /** The leader is killed. */
    KILL("leader kill"),
    /** The leader is cut off from all others, both ways; one trial feeds TimeToLeader and SplitBrain. */
    CUT_OFF("leader partition"),
    /** One-way: the leader hears nothing but is heard. */
    DEAF("inbound partition"),
    /** One-way: the leader is heard by nobody but hears. */
    MUTE("outbound partition"),
    /** The leader's process stands still; it goes on when another one leads. */
    PAUSE("leader pause"),
    /** The leader's machine ends: of what was not synced any beginning may stay. */
    POWER_CUT("power loss"),
    /** The leader's region is cut off and all its nodes are killed. */
    REGION_LOSS("region loss"),
    /** All connections of the leader are closed, and new ones refused. */
    REFUSE("refused connections"),
    /** Leader and one other are cut from each other; a third still talks to both. */
    BRIDGE("bridge partition"),
    /** No fault: the world's own latency, jitter and slow episodes. */
    QUIET("steady state"),
    /** No fault: open-loop writes from a client in each region, the leader placed beforehand. */
    WRITES("write latency"),
    /** Faults of a schedule, one or several, under load. */
    SCHEDULE("schedule"),
    /** A secret is replaced and a token revoked while every region uses them at its own node, one of them cut off or none. */
    WITHDRAWAL("revocation"),
    /** The leader is partitioned for a chosen length, to measure the recovery after the heal. */
    RECOVERY("recovery"),
    /** A follower returns after it has missed more than the log holds, so that it needs a snapshot. */
    CATCH_UP("catch-up"),
    /** A follower is lost with its data, and an empty node takes its place. */
    REPLACE("node replacement"),
    /** All nodes are lost with their data, and a backup is restored into an empty cluster. */
    RESTORE("restore"),
    /** Each named operation runs alone at a low rate. */
    OPERATIONS("operation latency"),
    /** The load rises in steps until the cluster cannot sustain it. */
    THROUGHPUT("throughput"),
    /** Brief disturbances of several sizes show at which size elections start. */
    TOLERANCE("tolerance"),
    /** A follower, a supporting process or a region of a descriptor fails, which no leader failure has covered. */
    ROLE_FAULT("role fault"),
    /** Many clients read at once for a few seconds, as after a mass restart. */
    BURST("burst");

    private final String label;

    TrialKind(String label) {
        this.label = label;
    }

    /** Returns the name that the console and the reports use, for example "leader kill". */
    public String label() {
        return label;
    }

    /** Returns whether the measured window is normal operation, so that any election in it is spurious. */
    public boolean isUndisturbed() {
        return this == QUIET || this == WRITES;
    }

    /** Returns whether such a trial transfers a fill, and has a {@link TransferRecord}. */
    public boolean movesData() {
        return this == CATCH_UP || this == REPLACE || this == RESTORE;
    }

    /** Returns whether such a trial measures an application's operations, without a fault. */
    public boolean measuresApplication() {
        return this == OPERATIONS || this == THROUGHPUT;
    }

    /** Returns whether such a trial holds one fault until writes resume, or until its time limit. */
    public boolean awaitsWrites() {
        return takesTheLeader() || this == ROLE_FAULT;
    }

    /** Whether it takes the leader away for certain, so that there is a time to the next one. */
    public boolean takesTheLeader() {
        return nature().takesTheLeader();
    }

    /** What the fault does that it is named after; {@link FaultNature#OTHER} if it is named after none. */
    public FaultNature nature() {
        return FaultNature.of(name().toLowerCase(Locale.ROOT));
    }
}
