package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Proposal;
import dev.longhaul.raft.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Nothing counts as decided before a majority has accepted it, under one ballot. */
final class DecidedByAMajority extends PaxosInvariant {
    private final Map<Bytes, TreeMap<Long, Map<Proposal, Set<Integer>>>> accepted = new HashMap<>();
    /** The last instance of each key that anybody holds as decided. */
    private final Map<Bytes, Long> decided = new HashMap<>();

    @Override
    public String name() {
        return "decided-by-a-majority";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        TreeMap<Long, Map<Proposal, Set<Integer>>> known = accepted.computeIfAbsent(key, first -> new TreeMap<>());
        long last = held.instance() - 1;
        if (last > decided.getOrDefault(key, 0L)) {
            decided.put(key, last);
            // whoever decides may accept and decide in one step, so that its own acceptance is never stored
            boolean isByMajority = node.majority() == 1 || known.getOrDefault(last, Map.of()).entrySet().stream()
                    .anyMatch(one -> one.getKey().value().equals(held.value())
                            && one.getValue().size() + (one.getValue().contains(node.id()) ? 0 : 1) >= node.majority());
            hold(isByMajority, node, () -> "instance " + last + " of key " + key.utf8() + " decided " + held.value()
                    + " without a quorum; the accepted proposals were " + known.get(last));
            known.headMap(held.instance()).clear();
        }
        if (!held.accepted().isNone()) {
            known.computeIfAbsent(held.instance(), first -> new HashMap<>())
                    .computeIfAbsent(held.accepted(), first -> new HashSet<>()).add(node.id());
        }
    }
}
