package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import java.util.List;

/**
 * Figure 2: each request has one answer, which goes to its sender and says which request it answers; nothing else is an answer. A request for a vote
 * goes without one if a leader is held to, and the term of the request is not adopted either (thesis 4.2.3).
 */
final class OneAnswerEach extends RaftInvariant {
    private final Commits commits;

    OneAnswerEach(Commits commits) {
        super("one-answer-each", Part.ENTRIES, Part.OTHER_MESSAGE, Part.SENDS);
        this.commits = commits;
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        Envelope request = input instanceof Input.Received received ? received.envelope() : null;
        int answers = answers(node, request, output.send()) + answers(node, request, output.sendAfterWrite());
        boolean due = request != null && isRequest(request.message())
                && (!(request.message() instanceof Message.RequestVote vote)
                        || vote.term() <= commits.term(node, output));
        if (answers > 1 || due && answers == 0) {
            throw violated(node, "the node sent " + answers + " responses to " + request + " instead of one");
        }
    }

    private int answers(Node node, Envelope request, List<Envelope> envelopes) {
        int answers = 0;
        for (int i = 0; i < envelopes.size(); i++) {
            Envelope envelope = envelopes.get(i);
            if (isAnswer(envelope.message())) {
                answers++;
                if (request == null || !envelope.to().equals(request.from())
                        || !fits(request.message(), envelope.message())) {
                    throw violated(node, "the node sent the response " + envelope
                            + ", which does not match the request " + request);
                }
            }
        }
        return answers;
    }

    private static boolean isRequest(Message message) {
        return message instanceof Message.AppendEntries || message instanceof Message.PreVote
                || message instanceof Message.RequestVote || message instanceof Message.InstallSnapshot;
    }

    private static boolean isAnswer(Message message) {
        return message instanceof Message.AppendEntriesReply || message instanceof Message.PreVoteReply
                || message instanceof Message.RequestVoteReply || message instanceof Message.InstallSnapshotReply;
    }

    private static boolean fits(Message request, Message answer) {
        if (request instanceof Message.AppendEntries append) {
            return answer instanceof Message.AppendEntriesReply reply && reply.sentAt() == append.sentAt();
        } else if (request instanceof Message.PreVote) {
            return answer instanceof Message.PreVoteReply reply && reply.requestTerm() == request.term();
        } else if (request instanceof Message.InstallSnapshot part) {
            return answer instanceof Message.InstallSnapshotReply reply
                    && reply.lastIncludedIndex() == part.chunk().snapshot().lastIncludedIndex();
        }
        return request instanceof Message.RequestVote && answer instanceof Message.RequestVoteReply;
    }
}
