package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.chaos.simulator.Part;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.Envelope;
import dev.longhaul.raft.Event;
import dev.longhaul.raft.HardState;
import dev.longhaul.raft.Input;
import dev.longhaul.raft.Message;
import dev.longhaul.raft.Output;
import dev.longhaul.raft.ServerId;
import java.util.List;

/**
 * Sections 5.2 and 5.4.1: who may have the vote, or the promise of it (thesis 9.6), gets it: in a later term, or one in which the voter has voted
 * for nobody else, with a log at least as up-to-date, unless the voter heard a leader within T_min (thesis 4.2.3). A vote withheld is as bad as two
 * given, but only by the time it costs; so is a promise that would not be kept. A promise withheld is told as an event, for it is counted.
 */
final class VotesAreGiven extends RaftInvariant {
    private final LeaderIsKept kept;

    /** @param kept to be told after this, for it must not know of the step yet */
    VotesAreGiven(LeaderIsKept kept) {
        super("votes-are-given", Part.OTHER_MESSAGE);
        this.kept = kept;
    }

    @Override
    public void stepped(Node node, Input input, Output output) {
        if (!(input instanceof Input.Received received)) {
            return;
        }
        Envelope envelope = received.envelope();
        if (envelope.message() instanceof Message.PreVote ask) {
            boolean may = mayHave(node, envelope.from(), ask.term(), ask.lastLogTerm(), ask.lastLogIndex());
            boolean promised = grantsVoteOrPreVote(output.send());
            hold(promised ? may : !may || kept.mayHoldAgainst(node, envelope), node,
                    () -> "the node wrongly " + (promised ? "granted" : "denied") + " a pre-vote to node "
                            + envelope.from() + " after " + ask);
            boolean told = output.events().contains(new Event.PreVoteRefused(envelope.from(), ask.term()));
            hold(told != promised, node, () -> "the node " + (told ? "granted" : "denied") + " " + ask + ", but "
                    + (told ? "emitted" : "did not emit") + " PreVoteRefused");
        } else if (envelope.message() instanceof Message.RequestVote request) {
            boolean due = mayHave(node, envelope.from(), request.term(), request.lastLogTerm(), request.lastLogIndex())
                    && !kept.mayHoldAgainst(node, envelope);
            hold(!due || grantsVoteOrPreVote(output.sendAfterWrite()), node,
                    () -> "the node wrongly denied its vote to node " + envelope.from() + " after " + request);
        }
    }

    private static boolean mayHave(Node node, ServerId candidate, long term, long lastLogTerm, long lastLogIndex) {
        HardState own = node.disk().hardState();
        boolean free = term > own.currentTerm()
                || term == own.currentTerm() && own.votedFor().map(candidate::equals).orElse(true);
        List<Entry> log = node.disk().log();
        long lastTerm = log.isEmpty() ? 0 : log.get(log.size() - 1).term();
        return free && (lastLogTerm > lastTerm || lastLogTerm == lastTerm && lastLogIndex >= log.size());
    }
}
