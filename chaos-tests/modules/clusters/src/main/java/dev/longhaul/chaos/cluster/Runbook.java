package dev.longhaul.chaos.cluster;

import dev.longhaul.chaos.fault.FaultKind;
import dev.longhaul.results.record.ManualStep.Purpose;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a fault is brought about and taken away where Longhaul cannot do it itself, and what the system then needs of people.
 *
 * @param actions by what they are for, each list in its order
 */
public record Runbook(Map<Purpose, List<Action>> actions) {
    /**
     * Something to be done.
     *
     * @param text in words for people, without secrets: it stands in the run's record
     * @param command line for a shell; empty: somebody does it by hand
     * @param folder in which the shell begins
     */
    public record Action(String text, Optional<String> command, Path folder) {}

    /** Stands in the text of an action for the nodes, or the region, that are hit. */
    public static final String HIT = "{hit}";

    public Runbook {
        Map<Purpose, List<Action>> copy = new EnumMap<>(Purpose.class);
        actions.forEach((purpose, list) -> copy.put(purpose, List.copyOf(list)));
        actions = copy;
    }

    /** What is to be done for this; nothing where the system does it by itself. */
    public List<Action> of(Purpose purpose) {
        return actions.getOrDefault(purpose, List.of());
    }

    /** What a fault of this kind asks for, in words. */
    public static String words(FaultKind kind, Purpose purpose) {
        boolean begins = purpose == Purpose.FAULT;
        return switch (kind) {
            case KILL -> begins ? "kill " + HIT + " abruptly, as kill -9 does" : "restart " + HIT;
            case CUT_OFF -> begins
                    ? "partition " + HIT + " from all other nodes without stopping any process"
                    : "reconnect " + HIT + " to the other nodes";
            case REGION_LOSS -> begins
                    ? "shut down this region, including its network links: " + HIT
                    : "restore this region, including its network links: " + HIT;
            default -> throw new IllegalArgumentException("runbooks do not support the fault '" + kind.text() + "'");
        };
    }
}
