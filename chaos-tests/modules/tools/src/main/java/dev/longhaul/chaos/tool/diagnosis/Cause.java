package dev.longhaul.chaos.tool.diagnosis;

/** Why a cluster lost its leader. Causes with one key differ in their remedy. */
public enum Cause {
    DISK("disk", "the leader's fsync blocked"),
    PAUSE("pause", "the leader's process stood still"),
    NETWORK("network", "the leader ran, but heard from no quorum"),
    SILENCE("unknown", "links failed or nodes stood still"),
    DCS("dcs", "the primary could not renew its lock in the DCS"),
    ISOLATED("dcs", "the primary reached neither the DCS nor all nodes"),
    FOLLOWER("follower", "a follower without pre-vote deposed a healthy leader"),
    UNKNOWN("unknown", "the logs do not show the cause"),
    DISK_ERROR("disk", "the leader could not write to its disk"),
    SETUP("setup", "a new leader failed to start serving"),
    QUORUM("quorum", "too many other nodes were down or stood still"),
    RESTART("restart", "the leader's process ended without a handover"),
    ENDED("unknown", "the primary was stopped or crashed"),
    PLANNED("planned", "the leader was told to hand over, stop or leave");

    private final String key;
    private final String meaning;

    Cause(String key, String meaning) {
        this.key = key;
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }

    public String key() {
        return key;
    }

    public boolean isKnown() {
        return !key.equals(UNKNOWN.key);
    }

    /** Whether the leader was only out of reach for a while, so that a longer timeout may have kept it. */
    public boolean isDisturbance() {
        return compareTo(ISOLATED) <= 0;
    }

    /** Whether the logs show nothing that made an election necessary. */
    public boolean isSpurious() {
        return compareTo(UNKNOWN) <= 0;
    }
}
