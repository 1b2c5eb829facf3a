package dev.longhaul.chaos.tool.diagnosis;

import java.util.Locale;

/** Why a leader was replaced. */
public enum Cause {
    DISK("the leader's fsync blocked"),
    PAUSE("the leader's process stood still"),
    NETWORK("the leader ran, but heard from no quorum"),
    DCS("the primary could not renew its lock in the DCS"),
    FOLLOWER("a follower without pre-vote deposed a healthy leader"),
    RESTART("the leader's process ended without a handover"),
    PLANNED("the leader was told to hand over or to stop"),
    UNKNOWN("the logs do not show the cause");

    private final String meaning;

    Cause(String meaning) {
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }

    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the leader was only out of reach for a while, so that a longer timeout may have kept it. */
    public boolean isDisturbance() {
        return compareTo(DCS) <= 0;
    }
}
