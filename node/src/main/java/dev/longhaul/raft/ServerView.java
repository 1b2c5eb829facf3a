package dev.longhaul.raft;

import java.util.Optional;
import java.util.SortedMap;

/**
 * An immutable copy of a server's state, for invariants and status pages.
 *
 * @param matchIndex per follower, at a leader; else empty
 * @param configuration the members as this server knows them, committed or not
 * @param configurationIndex of the entry that has them; 0: none has
 * @param snapshotIndex the last entry that its latest snapshot stands for; 0: there is none
 * @param abstention why it votes for nobody; empty: it does vote
 * @param electionTimeoutMin the T_min that it goes by now, in nanoseconds
 * @param electionTimeoutMax its T_max
 */
public record ServerView(ServerId id, RoleName role, long currentTerm, Optional<ServerId> votedFor,
        Optional<ServerId> leader,
        long commitIndex, long lastApplied, long lastLogIndex, long lastLogTerm,
        SortedMap<ServerId, Long> matchIndex, Configuration configuration, long configurationIndex,
        long snapshotIndex, Optional<Abstention> abstention, long electionTimeoutMin, long electionTimeoutMax) {

    /** Whether nobody can take back the latest change of members. */
    public boolean isSettled() {
        return configurationIndex <= commitIndex;
    }
}
