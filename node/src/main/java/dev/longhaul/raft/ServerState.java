package dev.longhaul.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The state of Figure 2, plain fields on one thread, shared by the files that each look after one concern. */
final class ServerState {
    final ServerId id;
    /** Whether it hears only members: of a cluster whose members are fixed. */
    final boolean closed;
    final Membership membership;
    /** The other members, learners too, ascending. */
    ServerId[] peers;
    /** Number of voting members. */
    int voters;
    /** Whether this server is one of them, and may lead. */
    boolean votes;
    boolean mayLead;
    final Options options;
    final ElectionTimeouts timeouts;

    /** Time of the present step. */
    long now;

    long currentTerm;
    Optional<ServerId> votedFor;
    final Log log;
    final Durability durability;
    /** The latest on stable storage here. */
    Snapshot snapshot;

    private RoleState role = new RoleState.Follower();
    /** Of the role, where it has one: asked for several times in each step. */
    private Leadership leadership;
    /** The leader of {@link #leaderTerm} as far as known; a leader knows itself. */
    Optional<ServerId> leader = Optional.empty();
    long leaderTerm;
    /** When the last message of {@link #leader} arrived; means nothing without one. */
    long heardFromLeaderAt;
    /** Of leases: until then this server holds to {@link #promisedTo}, whatever else it learns; see {@link Stickiness}. */
    long promisedUntil = Long.MIN_VALUE;
    /** Null when it does not know to whom, after a restart. */
    ServerId promisedTo;
    /** Since it last heard a leader this server has refused its vote to a shorter log. */
    boolean hasMoreThanACandidate;
    /** How far the log must go before this server votes or stands; see {@link Recovered}. */
    long votesFrom;
    /** When a leader was last heard, or a vote given; before that, the start. */
    long lastContactAt;
    /** Start an election at or after this time; means nothing at a leader. */
    long electionDeadline;

    long commitIndex;
    /** Last index handed to the state machine. */
    long handedToApply;
    /** Last index that the state machine has reported as applied. */
    long lastApplied;

    ServerState(ServerId id, Configuration initial, boolean closed, Options options, Recovered recovered) {
        if (closed && !initial.members().containsKey(id)) {
            throw new IllegalArgumentException(
                    "server " + id + " is not one of the members " + initial.members().keySet());
        }
        this.id = id;
        this.closed = closed;
        this.membership = new Membership(initial, recovered.snapshot(), recovered.log());
        membershipChanged();
        this.options = options;
        this.timeouts = new ElectionTimeouts(options);
        this.currentTerm = recovered.hardState().currentTerm();
        this.votesFrom = recovered.votesFrom();
        this.votedFor = recovered.hardState().votedFor();
        this.snapshot = recovered.snapshot();
        this.log = new Log(snapshot, recovered.log());
        // what is in a snapshot was committed and applied (jraft issue 1092)
        this.commitIndex = snapshot.lastIncludedIndex();
        this.handedToApply = snapshot.lastIncludedIndex();
        this.lastApplied = snapshot.lastIncludedIndex();
        this.durability = new Durability(log.lastIndex());
        if (log.lastTerm() > currentTerm) {
            throw new IllegalArgumentException("the recovered log ends in term " + log.lastTerm()
                    + ", later than the recovered term " + currentTerm + "; the log and the term do not belong"
                    + " to the same server");
        }
    }

    /** To be called when {@link #membership} has changed. */
    void membershipChanged() {
        List<ServerId> others = new ArrayList<>(membership.latest().members().keySet());
        others.remove(id);
        peers = others.toArray(ServerId[]::new);
        voters = membership.latest().voters();
        votes = isVoter(id);
        mayLead = membership.latest().mayLead(id);
        if (leadership() != null) {
            leadership().reconfigure(this, log.lastIndex());
        }
    }

    /** Whether this server still lacks what it may once have acknowledged. */
    boolean isBlank() {
        return log.lastIndex() < votesFrom;
    }

    /** Whether this server does not even know whether there is anything that it lacks; see {@link Amnesia}. */
    boolean isUnsure() {
        return votesFrom == Recovered.UNSURE;
    }

    boolean isVoter(ServerId server) {
        return membership.latest().votes(server);
    }

    boolean isPeer(ServerId server) {
        for (ServerId peer : peers) {
            if (peer.equals(server)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this server leads only where nobody else can win, since it alone has the whole log, and until another has it. */
    boolean isWitness() {
        return !mayLead && (votes || membership.isWitnessUntilCommitted(id, commitIndex));
    }

    RoleState role() {
        return role;
    }

    void role(RoleState next) {
        role = next;
        leadership = next instanceof RoleState.Leader leader ? leader.leadership() : null;
    }

    /** This server's leadership, or null when it does not lead. */
    Leadership leadership() {
        return leadership;
    }
}
