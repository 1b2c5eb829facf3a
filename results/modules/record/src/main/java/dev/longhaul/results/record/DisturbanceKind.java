package dev.longhaul.results.record;

import java.util.Locale;

/** A brief disturbance that a healthy cluster should ride out. Its size is a length, or for loss a share. */
public enum DisturbanceKind {
    /** No packet passes any link of the leader. */
    SILENCE("leader silence"),
    PAUSE("leader pause"),
    DISK_STALL("leader disk stall"),
    /** No packet passes any link of one follower. */
    FOLLOWER_SILENCE("follower silence"),
    /** The leader's links lose packets in each direction. */
    LOSS("packet loss"),
    /** No packet passes between the leader's site and one other site, whose clients still count. */
    LINK_SILENCE("link silence");

    /** The size of a total loss. Sizes are whole numbers, so a share is stored in parts per million. */
    public static final long ALL_PACKETS = 1_000_000;

    private final String label;

    DisturbanceKind(String label) {
        this.label = label;
    }

    /** Returns whether this leaves the leader running, and connected to a quorum. */
    public boolean sparesLeader() {
        return this == FOLLOWER_SILENCE || this == LINK_SILENCE;
    }

    public String label() {
        return label;
    }

    /** Returns the name in {@code -Ddisturbances}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
