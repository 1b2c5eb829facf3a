package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Something that a node logged near a period, and that gives no cause by itself. Times are in nanoseconds.
 *
 * @param length 0 if it has none
 */
public record Fact(String node, What what, long time, long length) {
    private static final long NEAR = 60 * Event.SECOND;
    private static final int MOST = 4;

    /** What happened. The more telling kinds come first. */
    public enum What {
        /** Patroni logged none of its loops. */
        SILENT,
        WRITE_FAILED,
        SLOW_SYNC,
        LATE_HEARTBEAT,
        LOG_ENDED,
        STOPPING,
        STARTED,
        TRANSFER,
        QUORUM_LOST,
        NO_CONTACT,
        DCS_ERROR,
        LOCK_LOST,
        PEER_DOWN,
        DEPOSED,
        STEPPED_DOWN,
        LEADER_LOST
    }

    /** Returns the most telling facts, each the nearest of its kind, in the order of time. */
    static List<Fact> near(List<NodeLog> nodes, Period period, long previous, ProductLogs.Timers timers) {
        List<Fact> all = new ArrayList<>();
        long from = Math.max(previous, period.start() - NEAR);
        // An old leader that stood still logs what it noticed only after its successor's win.
        long to = Math.min(period.start() + NEAR, period.time() + NEAR / 3);
        long last = nodes.stream().mapToLong(node -> node.last).max().orElseThrow();
        for (NodeLog node : nodes) {
            for (Event event : node.between(from, to)) {
                what(event).ifPresent(what -> all.add(new Fact(node.name, what, event.time(),
                        event.is(Kind.DCS_LOST) ? 0 : event.length())));
                silenceBefore(node, event, timers).ifPresent(all::add);
            }
            if (node.last > from && node.last <= period.time() && last - node.last > NEAR) {
                all.add(new Fact(node.name, What.LOG_ENDED, node.last, 0));
            }
        }
        all.sort(Comparator.comparingLong(fact -> Math.abs(fact.time - period.start())));
        Set<What> seen = new HashSet<>();
        all.removeIf(fact -> !seen.add(fact.what));
        return all.stream().sorted(Comparator.comparing(Fact::what)).limit(MOST)
                .sorted(Comparator.comparingLong(Fact::time)).toList();
    }

    private static Optional<Fact> silenceBefore(NodeLog node, Event event, ProductLogs.Timers timers) {
        if (!event.is(Kind.DCS_ERROR, Kind.DCS_LOST)) {
            return Optional.empty();
        }
        return node.between(Long.MIN_VALUE, event.time() - 1).reversed().stream().findFirst()
                .filter(previous -> previous.kind() != event.kind()
                        && event.time() - previous.time() > timers.timeout())
                .map(previous -> new Fact(node.name, What.SILENT, previous.time(), event.time() - previous.time()));
    }

    private static Optional<What> what(Event event) {
        return Optional.ofNullable(switch (event.kind()) {
            case WRITE_FAILED -> What.WRITE_FAILED;
            case SLOW_SYNC -> What.SLOW_SYNC;
            case LATE_HEARTBEAT -> What.LATE_HEARTBEAT;
            case STOPPING -> What.STOPPING;
            case START -> What.STARTED;
            case TRANSFER -> What.TRANSFER;
            case QUORUM_LOST -> What.QUORUM_LOST;
            case NO_CONTACT -> What.NO_CONTACT;
            case DCS_ERROR -> What.DCS_ERROR;
            case DCS_LOST -> What.LOCK_LOST;
            case PEER_DOWN -> What.PEER_DOWN;
            case DEPOSED -> What.DEPOSED;
            case STEPPED_DOWN -> What.STEPPED_DOWN;
            case LOST, TIMED_OUT -> What.LEADER_LOST;
            default -> null;
        });
    }
}
