package dev.longhaul.results.figure.election;

import dev.longhaul.results.figure.statistics.Span;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Two or more nodes in role Leader at once.
 *
 * @param from ns since the run's origin
 * @param to its end, or the end of what was observed
 * @param leaders all that took part, in order of node and term
 * @param sameTerm two of them in one term: a violation
 */
public record DualLeader(String cluster, long from, long to, List<NodeTerm> leaders, boolean sameTerm) {
    /** A leader of a term. */
    public record NodeTerm(int node, long term) {}

    public DualLeader {
        leaders = List.copyOf(leaders);
    }

    /** Length in ns. */
    public long length() {
        return to - from;
    }

    public Span span() {
        return new Span(from, to);
    }

    /** Returns whether it has any time in common with a period. */
    public boolean overlaps(long start, long end) {
        return start < to && end > from;
    }

    /** Returns the nodes that led, but not in the highest term. */
    public Set<Integer> old() {
        long newest = leaders.stream().mapToLong(NodeTerm::term).max().orElse(0);
        Set<Integer> old = new TreeSet<>();
        leaders.stream().filter(leader -> leader.term() < newest).forEach(leader -> old.add(leader.node()));
        leaders.stream().filter(leader -> leader.term() == newest).forEach(leader -> old.remove(leader.node()));
        return old;
    }
}
