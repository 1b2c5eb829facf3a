package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import java.util.List;

/**
 * Figure 2: what servers say of themselves is so. Each message names the sender's term (section 5.1), but for pre-votes (thesis 9.6): a question, and
 * an answer that grants it, name the one after the asker's. A candidate names the end of its log, a leader the term of the entry before those that it
 * sends, and these are those of its log.
 */
final class MessagesAreTrue extends RaftInvariant {
    private final Commits commits;

    MessagesAreTrue(Commits commits) {
        super("messages-are-true", Part.SENDS);
        this.commits = commits;
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (!output.send().isEmpty() || !output.sendAfterWrite().isEmpty()) {
            long term = commits.term(node, output);
            tells(node, output, term, output.send());
            tells(node, output, term, output.sendAfterWrite());
        }
    }

    private void tells(Node node, Output output, long term, List<Envelope> envelopes) {
        for (int i = 0; i < envelopes.size(); i++) {
            Message message = envelopes.get(i).message();
            boolean holds = message.term() == dueTerm(message, term);
            if (message instanceof Message.PreVote ask) {
                holds &= ends(node, ask.lastLogIndex(), ask.lastLogTerm());
            } else if (message instanceof Message.RequestVote request) {
                holds &= ends(node, request.lastLogIndex(), request.lastLogTerm());
            } else if (message instanceof Message.AppendEntries append) {
                holds &= has(node, output, append);
            }
            if (!holds) {
                throw violated(node,
                        "the node sent " + message + ", which is inconsistent with its term " + term + " or its log of "
                                + node.disk().log().size() + " entries");
            }
        }
    }

    private static long dueTerm(Message message, long term) {
        if (message instanceof Message.PreVote) {
            return term + 1;
        }
        return message instanceof Message.PreVoteReply reply && reply.voteGranted() ? reply.requestTerm() : term;
    }

    /** A step in which a server stands writes no entries. */
    private static boolean ends(Node node, long index, long term) {
        List<Entry> log = node.disk().log();
        return index == log.size() && term == (index == 0 ? 0 : log.get((int) index - 1).term());
    }

    /** A step of a leader appends to what its disk holds. */
    private static boolean has(Node node, Output output, Message.AppendEntries append) {
        List<Entry> log = node.disk().log();
        List<Entry> more = appended(output);
        long index = append.prevLogIndex();
        boolean has = index <= log.size() + more.size()
                && append.prevLogTerm() == (index == 0 ? 0 : at(log, more, index).term());
        for (int i = 0; has && i < append.entries().size(); i++) {
            index++;
            has = index <= log.size() + more.size() && at(log, more, index).equals(append.entries().get(i));
        }
        return has;
    }

    private static Entry at(List<Entry> log, List<Entry> more, long index) {
        return index <= log.size() ? log.get((int) index - 1) : more.get((int) index - log.size() - 1);
    }
}
