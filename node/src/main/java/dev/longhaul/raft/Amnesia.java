package dev.longhaul.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A server that began without data, by the command of a first member, cannot know by itself whether the cluster is new or its disk was lost, and with it
 * votes and entries that others count on. Until it knows ({@link Recovered#UNSURE}) it votes for nobody, acknowledges nothing and writes nothing.
 *
 * <p>Either the cluster is new: every other voter has just said that it has nothing either. A majority would not do, for those who are silent may have
 * what was committed. The question is a pre-vote for an empty log, which earlier versions answer, too.
 *
 * <p>Or there is a leader. It is asked what a follower's read asks (thesis 6.4), twice:
 * <ol>
 * <li>The first answer proves that a majority without this server follows the leader after the loss. Nobody can win a later term by a vote that was forgotten
 * here, but who stood before the loss: the question waits until that one has given up. From the answer on this server follows ({@link Recovered#FOLLOWS}).
 * <li>When its log begins to fill the leader has learnt that it was gone, and counts no acknowledgement of before the loss any more. What was committed
 * by such ends before the second answer: with that much of the log this server votes again.
 * </ol>
 */
final class Amnesia {
    /** In the place of a time. */
    private static final long NEVER = Long.MIN_VALUE;
    /**
     * So many questions back a server gets until all are asked again: answers of an old term end none, and a link that doubles messages would double them
     * for ever.
     */
    private static final int MOST_ASKED_BACK = 8;
    /** The answer to an older question to the leader is not waited for any more. */
    private static final int MOST_OPEN = 64;

    private final ServerState state;
    private final Outbox out;
    private final Transitions transitions;
    /** When others have last said that they have nothing; {@link #NEVER}: they have something. */
    private final Map<ServerId, Long> emptyAt = new TreeMap<>();
    private final Map<ServerId, Integer> askedBack = new TreeMap<>();
    /** What the others are asked about: no voter has been seen in it. */
    private long nextTerm = 1;
    private long askLeaderAt;
    /**
     * Numbers of the questions that the leader has not answered yet: their times, as with {@link ReadRequests}. Any of them may be answered, for from far away
     * each answer comes after the next question.
     */
    private final Deque<Long> questions = new ArrayDeque<>();

    Amnesia(ServerState state, Outbox out, Transitions transitions) {
        this.state = state;
        this.out = out;
        this.transitions = transitions;
    }

    /** At the start. */
    void begin() {
        askLeaderAt = state.now + state.options.electionTimeoutMax();
        if (state.isUnsure()) {
            askAll();
        }
    }

    private void askAll() {
        askedBack.clear();
        for (ServerId peer : state.peers) {
            ask(peer);
        }
    }

    private void ask(ServerId peer) {
        out.send(peer, new Message.PreVote(nextTerm, 0, 0));
    }

    /** To be called before it stands: it may, if the cluster is new; else it asks again. */
    void electionIsDue() {
        if (state.isUnsure() && !isOverInNewCluster()) {
            askAll();
        }
    }

    /** Whoever has nothing gets its pre-vote, and may be up only now. Two that refuse each other must not ask back for ever. */
    void preVote(ServerId candidate, Message.PreVote request, boolean refused) {
        boolean voteGranted = !refused && request.lastLogIndex() == 0;
        if (!voteGranted) {
            out.event(new Event.PreVoteRefused(candidate, request.term()));
        }
        out.send(candidate, new Message.PreVoteReply(voteGranted ? request.term() : state.currentTerm, request.term(),
                voteGranted));
        if (request.lastLogIndex() > 0) {
            emptyAt.put(candidate, NEVER);
        } else if (voteGranted && !isEmpty(candidate)
                && askedBack.merge(candidate, 1, Integer::sum) <= MOST_ASKED_BACK) {
            ask(candidate);
        }
    }

    void preVoteReply(ServerId voter, Message.PreVoteReply reply) {
        if (!reply.voteGranted()) {
            emptyAt.put(voter, NEVER);
            if (reply.term() >= nextTerm) {
                // it may have voted in that term, and have nothing all the same
                nextTerm = reply.term() + 1;
                askAll();
            }
        } else if (reply.requestTerm() == nextTerm) {
            emptyAt.put(voter, state.now);
        }
    }

    /** Whether a request for a vote can be judged. */
    boolean isOver(ServerId candidate, Message.RequestVote request) {
        if (state.isUnsure() && request.lastLogIndex() > 0) {
            emptyAt.put(candidate, NEVER);
        }
        return !state.isUnsure() || isOverInNewCluster();
    }

    private boolean isEmpty(ServerId server) {
        long at = emptyAt.getOrDefault(server, NEVER);
        return at != NEVER && state.now - at <= 2 * state.options.electionTimeoutMax();
    }

    /** Nobody who has shown data may be left either: members may have joined of whom this server was not told. */
    private boolean isOverInNewCluster() {
        for (ServerId peer : state.peers) {
            if (state.isVoter(peer) && !isEmpty(peer)) {
                return false;
            }
        }
        if (emptyAt.containsValue(NEVER)) {
            return false;
        }
        state.votesFrom = 0;
        transitions.observeTerm(nextTerm - 1);
        if (state.currentTerm > 0) {
            // it may have voted in this term already
            state.votedFor = Optional.of(state.id);
        }
        return true;
    }

    /** Why this server does not vote, if it does not. */
    Optional<Abstention> abstention() {
        if (!state.isBlank()) {
            return Optional.empty();
        }
        SortedSet<ServerId> withData = new TreeSet<>();
        emptyAt.forEach((server, at) -> {
            if (at == NEVER) {
                withData.add(server);
            }
        });
        SortedSet<ServerId> silent = new TreeSet<>();
        for (ServerId peer : state.peers) {
            if (state.isVoter(peer) && !withData.contains(peer) && !isEmpty(peer)) {
                silent.add(peer);
            }
        }
        boolean known = state.votesFrom < Recovered.FOLLOWS;
        return Optional.of(new Abstention(known ? OptionalLong.of(state.votesFrom) : OptionalLong.empty(), withData,
                silent));
    }

    /** A leader is there: it is known from now on, but has no answer. */
    void appendEntries(ServerId leader, Message.AppendEntries request) {
        emptyAt.put(leader, NEVER);
        if (request.term() >= state.currentTerm) {
            transitions.becomeFollower(request.term(), Optional.of(leader));
            state.heardFromLeaderAt = state.now;
            transitions.contacted();
        }
    }

    /** To be called when the leader was heard. */
    void askLeaderIfDue() {
        boolean isDue = state.isUnsure() || state.votesFrom == Recovered.FOLLOWS && state.log.lastIndex() > 0;
        if (isDue && state.now >= askLeaderAt && state.leader.isPresent()) {
            askLeaderAt = state.now + state.options.electionTimeoutMin();
            questions.addLast(state.now);
            if (questions.size() > MOST_OPEN) {
                questions.removeFirst();
            }
            out.send(state.leader.get(), new Message.ReadIndex(state.currentTerm, state.now));
        }
    }

    void readIndexReply(Message.ReadIndexReply reply) {
        if (questions.contains(reply.number()) && reply.term() == state.currentTerm) {
            questions.clear();
            askLeaderAt = state.now;
            state.votesFrom = state.isUnsure() ? Recovered.FOLLOWS : reply.readIndex();
        }
    }
}
