package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Ballot;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Message;
import dev.longhaul.paxos.Value;
import dev.longhaul.raft.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Under one ballot of an instance there is one value. */
final class OneValuePerBallot extends PaxosInvariant {
    private final Map<Bytes, TreeMap<Long, Map<Ballot, Value>>> proposed = new HashMap<>();

    @Override
    public String name() {
        return "one-value-per-ballot";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        check(node, key, held);
        // what all have left behind comes no more
        if (held.instance() > before.instance() && proposed.containsKey(key)) {
            proposed.get(key).headMap(node.leastInstance(key)).clear();
        }
    }

    @Override
    public void told(PaxosNode node, Message.State message) {
        check(node, message.key(), message.held());
    }

    private void check(PaxosNode node, Bytes key, Held held) {
        Ballot ballot = held.accepted().ballot();
        if (ballot.isNone()) {
            return;
        }
        Value value = held.accepted().value();
        Value other = proposed.computeIfAbsent(key, first -> new TreeMap<>())
                .computeIfAbsent(held.instance(), first -> new HashMap<>()).putIfAbsent(ballot, value);
        hold(other == null || other.equals(value), node, () -> "ballot " + ballot + " of instance " + held.instance()
                + " of key " + key.utf8() + " has two values: " + other + " and " + value);
    }
}
