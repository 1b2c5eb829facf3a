package dev.longhaul.raft;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * One Raft server: the only mutable root of this package, owned by one thread. It takes one input and says what the driver owes it in
 * return; see {@link Output} for what may leave when.
 *
 * <p>Each concern is one file over one {@link ServerState}: {@link Candidacy}, {@link Voting}, {@link Stickiness}, {@link CheckQuorum},
 * {@link Replication}, {@link Pacing}, {@link Following}, {@link Commitment}, {@link Snapshots}, {@link Transfer}, {@link Reads}, {@link PendingRequests},
 * {@link MembershipChange}, {@link Amnesia}; {@link Transitions} holds the changes of role.
 */
public final class RaftServer {
    private final ServerState state;
    private final Outbox out;
    private final PendingRequests requests;
    private final ReadRequests readRequests;
    private final Commitment commitment;
    private final Transitions transitions;
    private final Snapshots snapshots;
    private final Pacing pacing;
    private final Replication replication;
    private final Amnesia amnesia;
    private final Candidacy elections;
    private final Voting voting;
    private final Following following;
    private final CheckQuorum checkQuorum;
    private final Transfer transfer;
    private final Reads reads;
    private final MembershipChange membershipChange;
    private boolean started;

    /**
     * @param id this server; a member of {@code members}
     * @param members all voting servers, this one included
     * @param recovered what storage found; a server comes back as a follower, whatever it was
     * @param random of this server alone: one draw per reset of the election timer
     * @throws IllegalArgumentException if {@code id} is no member, or term and log of {@code recovered} contradict each other
     */
    public RaftServer(ServerId id, SortedSet<ServerId> members, Options options, Recovered recovered,
            RandomSource random) {
        this(new ServerState(id, Configuration.of(members), true, options, recovered), random);
    }

    /**
     * Of a cluster whose members may change.
     *
     * @param initial the members as long as the log has no others; this server may be none of them, and waits to be added then
     */
    public RaftServer(ServerId id, Configuration initial, Options options, Recovered recovered, RandomSource random) {
        this(new ServerState(id, initial, false, options, recovered), random);
    }

    private RaftServer(ServerState state, RandomSource random) {
        this.state = state;
        out = new Outbox(state);
        requests = new PendingRequests(state, out);
        commitment = new Commitment(state, out);
        readRequests = new ReadRequests(state, out, requests);
        transitions = new Transitions(state, out, requests, readRequests, random);
        snapshots = new Snapshots(state, out, transitions, commitment, requests);
        pacing = new Pacing(state, out, transitions);
        replication = new Replication(state, out, transitions, commitment, snapshots, pacing);
        amnesia = new Amnesia(state, out, transitions);
        elections = new Candidacy(state, out, transitions, replication, amnesia);
        voting = new Voting(state, out, transitions, new Stickiness(state), amnesia);
        following = new Following(state, out, transitions, commitment);
        checkQuorum = new CheckQuorum(state, transitions);
        transfer = new Transfer(state, out, requests, elections);
        membershipChange = new MembershipChange(state, out, requests, replication, transfer, transitions);
        reads = new Reads(state, out, transitions, replication, requests, readRequests);
    }

    /** Once, before any step: the first deadline, and the event of the first role. */
    public Output start(long nowNanos) {
        if (started) {
            throw new IllegalStateException("server " + state.id + " was already started");
        }
        started = true;
        state.now = nowNanos;
        state.lastContactAt = nowNanos;
        if (state.currentTerm > 0) {
            state.promisedUntil = nowNanos + state.options.electionTimeoutMin();
        }
        transitions.resetElectionTimer();
        out.event(new Event.RoleChanged(state.role().name(), state.currentTerm));
        amnesia.begin();
        return out.take(deadline());
    }

    /**
     * Takes one input. The core looks at the time itself: a leader's quorum check comes before the input, whatever it is, and its
     * heartbeats after it. An election begins only at {@link Input.DeadlineReached}, so that a driver that was held up can first hand
     * over the messages that waited, a leader's among them.
     *
     * @param nowNanos clamped so that it never decreases
     */
    public Output step(long nowNanos, Input input) {
        if (!started) {
            throw new IllegalStateException("server " + state.id + " was not started");
        }
        state.now = Math.max(state.now, nowNanos);
        checkQuorum.stepDownIfDue();
        take(input);
        if (state.leadership() != null) {
            replication.heartbeatIfDue();
            transfer.goOn();
            membershipChange.goOn();
        }
        commitment.handOut();
        return out.take(deadline());
    }

    /** An immutable copy of the state. */
    public ServerView view() {
        SortedMap<ServerId, Long> matchIndex = new TreeMap<>();
        if (state.leadership() != null) {
            for (Progress follower : state.leadership().followers()) {
                matchIndex.put(follower.server(), follower.matchIndex());
            }
        }
        return new ServerView(state.id, state.role().name(), state.currentTerm, state.votedFor, state.leader,
                state.commitIndex, state.lastApplied, state.log.lastIndex(), state.log.lastTerm(), matchIndex,
                state.membership.latest(), state.membership.latestIndex(), state.snapshot.lastIncludedIndex(),
                amnesia.abstention(), state.timeouts.min(), state.timeouts.max());
    }

    /** The members as this server knows them, committed or not. */
    public Configuration configuration() {
        return state.membership.latest();
    }

    /** Whether a follower is being sent the latest snapshot, and answers: a later one would have to be sent from its beginning. */
    public boolean isSendingSnapshot() {
        Leadership leadership = state.leadership();
        return leadership != null && leadership.isSendingSnapshot(state.now, 10 * state.options.electionTimeoutMax());
    }

    /**
     * An optional hint from the driver: messages are lost only when a connection breaks. A repeated answer to a
     * snapshot part then means a duplicate, not a gap. Resending would cause more duplicates, and double the transfer.
     */
    public void assumeStreams() {
        snapshots.assumeStreams();
    }

    /**
     * An optional hint from the driver: a server has connected again. A snapshot transfer that backed off while the
     * server was down resumes within two election timeouts, instead of up to 64.
     */
    public void reconnected(ServerId server) {
        Progress follower = state.leadership() == null ? null : state.leadership().progress(server);
        if (follower != null && follower.transfer() != null) {
            follower.transfer().forgetLosses();
        }
    }

    private void take(Input input) {
        if (input instanceof Input.Received received) {
            receive(received.envelope());
        } else if (input instanceof Input.Persisted persisted) {
            persisted(persisted.sequence());
        } else if (input instanceof Input.Applied applied) {
            requests.applied(applied.index());
            readRequests.applied();
        } else if (input instanceof Input.Propose propose) {
            append(propose.request(), Entry.Kind.COMMAND, propose.command());
        } else if (input instanceof Input.Read read) {
            read(read);
        } else if (input instanceof Input.SnapshotTaken taken) {
            snapshots.taken(taken.snapshot(), taken.keepFrom());
        } else if (input instanceof Input.TransferLeadership wanted) {
            transfer.begin(wanted.request(), wanted.target());
        } else if (input instanceof Input.ChangeMembership change) {
            membershipChange.begin(change.request(), change.server(), change.wanted());
        } else if (input instanceof Input.DeadlineReached) {
            elections.standIfDue();
        } else {
            throw new AssertionError("unhandled " + input);
        }
    }

    /**
     * Mail for others is not opened, nor that of strangers where the members are fixed. Elsewhere a server may have been added, and not be known here
     * yet, but need this server's vote (thesis 4.1).
     */
    private void receive(Envelope envelope) {
        ServerId from = envelope.from();
        if (state.closed && !state.isPeer(from) || !envelope.to().equals(state.id)) {
            return;
        }
        Message message = envelope.message();
        if (message instanceof Message.AppendEntries request) {
            if (state.isUnsure()) {
                amnesia.appendEntries(from, request);
            } else {
                following.appendEntries(from, request);
            }
            amnesia.askLeaderIfDue();
            reads.askAgainIfLost();
        } else if (message instanceof Message.AppendEntriesReply reply) {
            replication.appendEntriesReply(from, reply);
            reads.answerProven();
        } else if (message instanceof Message.PreVote request) {
            voting.preVote(from, request);
        } else if (message instanceof Message.PreVoteReply reply) {
            elections.preVoteReply(from, reply);
        } else if (message instanceof Message.RequestVote request) {
            voting.requestVote(from, request);
        } else if (message instanceof Message.RequestVoteReply reply) {
            elections.requestVoteReply(from, reply);
        } else if (message instanceof Message.InstallSnapshot request) {
            snapshots.installSnapshot(from, request);
            readRequests.applied();
        } else if (message instanceof Message.InstallSnapshotReply reply) {
            replication.installSnapshotReply(from, reply);
        } else if (message instanceof Message.TimeoutNow order) {
            transfer.timeoutNow(from, order);
        } else if (message instanceof Message.Pace pace) {
            pacing.pace(from, pace);
        } else if (message instanceof Message.ReadIndex question) {
            reads.readIndex(from, question);
        } else if (message instanceof Message.ReadIndexReply reply) {
            reads.readIndexReply(reply);
            amnesia.readIndexReply(reply);
        } else {
            throw new AssertionError("unhandled " + message);
        }
    }

    private void persisted(long sequence) {
        state.durability.persisted(sequence);
        elections.persisted();
        if (state.leadership() != null) {
            commitment.countReplicas(state.leadership());
        }
    }

    private void read(Input.Read read) {
        if (read.kind() == ReadKind.LOG) {
            append(read.request(), Entry.Kind.NO_OP, Bytes.EMPTY);
        } else {
            reads.begin(read.request(), read.kind());
        }
    }

    private void append(RequestId request, Entry.Kind kind, Bytes command) {
        Leadership leadership = state.leadership();
        if (leadership == null || leadership.handover() != null || state.isWitness()) {
            requests.refuse(request);
        } else {
            requests.await(replication.append(leadership, kind, command), request);
        }
    }

    private long deadline() {
        Leadership leadership = state.leadership();
        if (leadership == null) {
            return state.electionDeadline;
        }
        long due = Math.min(leadership.heartbeatAt(), checkQuorum.deadline(leadership));
        return leadership.handover() == null ? due : Math.min(due, leadership.handover().until());
    }
}
