package dev.longhaul.regions;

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
}
