package dev.longhaul.chaos.simulator.invariant;

import dev.longhaul.chaos.simulator.Node;
import dev.longhaul.raft.Configuration;
import dev.longhaul.raft.Entry;
import dev.longhaul.raft.ServerId;
import java.util.List;
import java.util.function.Predicate;

/** Majorities of clusters whose members change. */
final class Voters {
    private Voters() {
    }

    static boolean majority(Configuration configuration, Predicate<ServerId> holds) {
        long holding = configuration.members().keySet().stream().filter(configuration::votes).filter(holds).count();
        return holding > configuration.voters() / 2;
    }

    /** Whether a majority of these voters has an entry of this node on stable storage. */
    static boolean hold(Configuration configuration, Node node, Entry entry) {
        return majority(configuration, voter -> {
            List<Entry> log = node.all().get(voter.value()).disk().durableLog();
            return log.size() >= entry.index() && log.get((int) entry.index() - 1).equals(entry);
        });
    }

    /** By which a node goes whose log begins with these entries. */
    static Configuration latest(Node node, List<Entry> log, int entries) {
        for (int i = entries - 1; i >= 0; i--) {
            if (log.get(i).kind() == Entry.Kind.CONFIGURATION) {
                return Configuration.of(log.get(i).command());
            }
        }
        return node.initialConfiguration();
    }
}
