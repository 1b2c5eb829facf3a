package dev.longhaul.regions;

import java.util.Locale;

/** The part that a node of a topology takes in consensus. */
public enum NodeRole {
    /** Votes, stores the data, serves clients and can become leader. */
    VOTER,
    /** Stores the data, but never votes and never counts toward a quorum. etcd calls such a node a learner. */
    NON_VOTER,
    /** Votes and counts toward a quorum, but serves no clients. */
    WITNESS;

    /** Whether the node counts toward a quorum. */
    public boolean votes() {
        return this != NON_VOTER;
    }

    /** The role's name in messages, such as {@code non-voter}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
