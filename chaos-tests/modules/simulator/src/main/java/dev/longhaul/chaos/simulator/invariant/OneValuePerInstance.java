package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Value;
import dev.longhaul.raft.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** No two nodes ever hold different values as decided by one instance of a key. */
final class OneValuePerInstance extends PaxosInvariant {
    private final Map<Bytes, TreeMap<Long, Value>> decided = new HashMap<>();

    @Override
    public String name() {
        return "one-value-per-instance";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        long instance = held.instance() - 1;
        if (instance == 0 || held.instance() == before.instance()) {
            return;
        }
        TreeMap<Long, Value> known = decided.computeIfAbsent(key, first -> new TreeMap<>());
        Value other = known.putIfAbsent(instance, held.value());
        hold(other == null || other.equals(held.value()), node, () -> "instance " + instance + " of key " + key.utf8()
                + " decided two values: " + other + " and " + held.value());
        // what all have left behind comes no more
        known.headMap(node.leastInstance(key) - 1).clear();
    }
}
