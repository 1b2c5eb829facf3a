package dev.longhaul.chaos.product.log;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * How well a descriptor fits one node's log: kept while that is read, for whoever has to mend the descriptor. Lines themselves may have secrets, and are
 * not kept.
 */
public final class LogDiary {
    /** What a rule has met last, the worst first. */
    public enum Finding {
        /** No line. */
        NOTHING,
        /** A line without a stamp that can be read. */
        NO_STAMP,
        /** A stamp that is nowhere near the present. */
        OTHER_TIME,
        /** A line without a number where the term is to be. */
        NO_TERM,
        /** What it is for. */
        FINE
    }

    /**
     * All that was read.
     *
     * @param parted how many lines could be taken apart
     * @param worded how many of those had a message
     * @param shape of the first one
     * @param role number of the rule to which the node owes its present role; -1 for none
     */
    public record Page(long lines, long parted, long worded, String shape, int role, Map<Integer, Finding> rules) {
        public Finding of(int rule) {
            return rules.getOrDefault(rule, Finding.NOTHING);
        }
    }

    private final Map<Integer, Finding> rules = new TreeMap<>();
    private long lines;
    private long parted;
    private long worded;
    private String shape = "";
    private int role = -1;

    synchronized void line() {
        lines++;
    }

    /** @param madeOf asked for the first line alone */
    synchronized void parted(Supplier<String> madeOf, String message) {
        parted++;
        worded += message.isEmpty() ? 0 : 1;
        shape = shape.isEmpty() ? madeOf.get() : shape;
    }

    /** @param givesRole whether the node has a role by it from now on */
    synchronized void met(int rule, Finding finding, boolean givesRole) {
        rules.put(rule, finding);
        role = givesRole ? rule : role;
    }

    public synchronized Page page() {
        return new Page(lines, parted, worded, shape, role, Map.copyOf(rules));
    }
}
