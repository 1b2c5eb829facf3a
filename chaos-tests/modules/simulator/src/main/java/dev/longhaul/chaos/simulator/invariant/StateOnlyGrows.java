package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Held;
import dev.longhaul.raft.Bytes;

/** No promise, acceptance or decision is ever taken back, nor an operation that a value has had. */
final class StateOnlyGrows extends PaxosInvariant {
    @Override
    public String name() {
        return "state-only-grows";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        hold(Growth.covers(held, before), node, () -> "the state of key " + key.utf8() + " went backward from " + before
                + " to " + held);
    }
}
