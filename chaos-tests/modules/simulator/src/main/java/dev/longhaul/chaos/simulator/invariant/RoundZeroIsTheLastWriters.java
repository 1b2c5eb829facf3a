package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Ballot;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;
import dev.longhaul.raft.Bytes;
import java.util.Optional;

/** Nobody but who proposed the last value proposes the next one without asking for promises. */
final class RoundZeroIsTheLastWriters extends PaxosInvariant {
    @Override
    public String name() {
        return "round-0-is-the-last-writers";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        check(node, held);
    }

    @Override
    public void told(PaxosNode node, Message.State message) {
        check(node, message.held());
    }

    private void check(PaxosNode node, Held held) {
        Ballot ballot = held.accepted().ballot();
        hold(ballot.round() != 0 || held.value().origin().equals(Optional.of(ballot.node())), node,
                () -> "the round-0 ballot " + ballot + " does not belong to the node that wrote the previous value "
                        + held.value());
    }
}
