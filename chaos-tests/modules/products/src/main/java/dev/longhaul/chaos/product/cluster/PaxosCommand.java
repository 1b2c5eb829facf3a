package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.paxos.Options.OnConflict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The command of Longhaul's own node on Paxos, as far as it matters in virtual time. */
final class PaxosCommand {
    /** What only a real node has to know. */
    private static final Set<String> PLACES = Set.of("--peers", "--listen", "--rest", "--data-dir");
    private static final Map<String, OnConflict> CONFLICTS = Map.of("hand-on", OnConflict.HAND_ON, "race",
            OnConflict.RACE);

    private PaxosCommand() {
    }

    /**
     * What the node does about conflicts; empty if it does not run Paxos, or has a setting that a simulated node does not have.
     *
     * @param command its number and flags
     */
    static Optional<OnConflict> conflicts(List<Template> command) {
        Map<String, String> flags = new TreeMap<>();
        command.stream().skip(1).map(word -> word.text().split("=", 2))
                .forEach(word -> flags.put(word[0], word.length == 1 ? "" : word[1]));
        flags.keySet().removeAll(PLACES);
        boolean runsPaxos = "paxos".equals(flags.remove("--protocol"));
        OnConflict conflicts = CONFLICTS.get(Optional.ofNullable(flags.remove("--conflicts")).orElse("hand-on"));
        return runsPaxos && flags.isEmpty() ? Optional.ofNullable(conflicts) : Optional.empty();
    }
}
