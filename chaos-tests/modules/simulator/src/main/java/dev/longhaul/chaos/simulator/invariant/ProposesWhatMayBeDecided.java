package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.PaxosInvariant;
import dev.longhaul.chaos.simulator.PaxosNode;
import dev.longhaul.paxos.Ballot;
import dev.longhaul.paxos.Held;
import dev.longhaul.paxos.Proposal;
import dev.longhaul.raft.Bytes;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Who has asked for promises proposes what a majority of those who gave them had accepted last, and something of its own only where they had accepted
 * nothing: else it may be decided already.
 */
final class ProposesWhatMayBeDecided extends PaxosInvariant {
    /** What each node had accepted when it promised a ballot, by instance. */
    private final Map<Bytes, TreeMap<Long, Map<Ballot, Map<Integer, Proposal>>>> promises = new HashMap<>();

    @Override
    public String name() {
        return "proposes-what-may-be-decided";
    }

    @Override
    public void stored(PaxosNode node, Bytes key, Held before, Held held) {
        TreeMap<Long, Map<Ballot, Map<Integer, Proposal>>> known = promises.computeIfAbsent(key,
                first -> new TreeMap<>());
        Ballot promised = held.promised();
        Ballot accepted = held.accepted().ballot();
        boolean isNew = held.instance() > before.instance() || !promised.equals(before.promised());
        if (promised.round() > 0 && isNew && !accepted.equals(promised)) {
            known.computeIfAbsent(held.instance(), first -> new HashMap<>())
                    .computeIfAbsent(promised, first -> new HashMap<>()).put(node.id(), held.accepted());
        }
        boolean isProposed = accepted.round() > 0 && accepted.node().value() == node.id()
                && !accepted.equals(before.accepted().ballot());
        if (isProposed && node.majority() > 1) {
            Collection<Proposal> those = known.getOrDefault(held.instance(), Map.of())
                    .getOrDefault(accepted, Map.of()).values();
            hold(isFree(those, node.majority()) || isLast(held.accepted(), those, node.majority()), node,
                    () -> "the node proposed " + held.accepted() + " although the promises reported these accepted"
                            + " proposals: " + those);
        }
        if (held.instance() > before.instance()) {
            // what all have left behind comes no more
            known.headMap(node.leastInstance(key)).clear();
        }
    }

    private static boolean isFree(Collection<Proposal> those, int majority) {
        return those.stream().filter(Proposal::isNone).count() >= majority;
    }

    private static boolean isLast(Proposal proposed, Collection<Proposal> those, int majority) {
        return those.stream().filter(one -> !one.isNone() && one.value().equals(proposed.value()))
                .anyMatch(last -> those.stream().filter(one -> one.ballot().compareTo(last.ballot()) <= 0)
                        .count() >= majority);
    }
}
