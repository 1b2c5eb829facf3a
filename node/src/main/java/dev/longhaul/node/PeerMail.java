package dev.longhaul.node;

import dev.longhaul.raft.ServerId;

/** What other members say to a node in the words of its protocol. Network thread. */
@FunctionalInterface
interface PeerMail {
    /** @throws BadFrame when it is none of them */
    void take(ServerId from, Frame frame);

    /** A member has opened a new connection to this node. */
    default void connected(ServerId from) {
    }
}
