package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Held;
import dev.longhaul.raft.Bytes;

/** Who has accepted a ballot has promised it as well. */
final class AcceptedIsPromised extends PaxosInvariant {
    @Override
    public String name() {
        return "accepted-is-promised";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        hold(held.promised().compareTo(held.accepted().ballot()) >= 0, node, held::toString);
    }
}
