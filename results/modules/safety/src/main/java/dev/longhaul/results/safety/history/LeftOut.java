package dev.longhaul.results.safety.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What stands in a file beside the operations that are to be checked.
 *
 * @param failed operations that certainly had no effect
 * @param others how many events other processes than clients have, such as the nemesis
 * @param lines how many lines tell no operation
 */
public record LeftOut(List<Op> failed, Map<String, Integer> others, int lines) {
    static final LeftOut NOTHING = new LeftOut(List.of(), Map.of(), 0);

    public LeftOut {
        failed = List.copyOf(failed);
        others = Map.copyOf(others);
    }

    /** For a person; empty where it is nothing. */
    public String text() {
        List<String> parts = new ArrayList<>();
        if (!failed.isEmpty()) {
            parts.add(counted(failed.size(), "failed operation"));
        }
        others.entrySet().stream().sorted(Map.Entry.comparingByKey())
                .forEach(other -> parts.add(counted(other.getValue(), "event") + " from process " + other.getKey()));
        if (lines > 0) {
            parts.add(counted(lines, "line") + " without an operation");
        }
        return String.join(", ", parts);
    }

    private static String counted(int count, String word) {
        return count + " " + word + (count == 1 ? "" : "s");
    }
}
