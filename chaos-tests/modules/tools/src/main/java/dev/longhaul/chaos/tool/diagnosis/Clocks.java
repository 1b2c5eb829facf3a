package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.ArrayList;
import java.util.List;

/** Moves the nodes' events to one clock, by the changes of leader that several nodes logged. */
final class Clocks {
    /** Nodes learn of one change within this time. A smaller offset cannot be told from that delay. */
    static final long WINDOW = 3 * Event.SECOND;
    private static final int MOST_MARKS = 300;

    private Clocks() {
    }

    /** A term, or for Patroni the name of a new leader. */
    private record Mark(String key, long time) {}

    static void align(List<NodeLog> nodes, NodeLog reference) {
        List<Mark> known = marks(reference);
        nodes.stream().filter(node -> node != reference).forEach(node -> node.shift(offset(marks(node), known)));
    }

    private static List<Mark> marks(NodeLog node) {
        List<Mark> marks = new ArrayList<>();
        String previous = "";
        for (Event event : node.events) {
            String key = event.is(Kind.WON, Kind.LEADER, Kind.CANDIDATE) && event.term() > 0
                    ? Long.toString(event.term())
                    : PatroniPeriods.owner(node, event);
            if (!key.isEmpty() && !key.equals(previous)) {
                // The first leader in a log is no change.
                if (!previous.isEmpty()) {
                    marks.add(new Mark(key, event.time()));
                }
                previous = key;
            }
        }
        return marks.subList(Math.max(0, marks.size() - MOST_MARKS), marks.size());
    }

    /** Each pair of equal marks votes for an offset. One vote is not enough, because a node can learn late. */
    private static long offset(List<Mark> own, List<Mark> known) {
        long[] votes = own.stream().flatMapToLong(mark -> known.stream().filter(other -> other.key.equals(mark.key))
                .mapToLong(other -> other.time - mark.time)).sorted().toArray();
        long best = 0;
        int most = 1;
        int low = 0;
        for (int high = 0; high < votes.length; high++) {
            while (votes[high] - votes[low] > WINDOW) {
                low++;
            }
            long middle = votes[(low + high) / 2];
            if (high - low + 1 > most || high - low + 1 == most && Math.abs(middle) < Math.abs(best)) {
                most = high - low + 1;
                best = middle;
            }
        }
        return Math.abs(best) > WINDOW ? best : 0;
    }
}
