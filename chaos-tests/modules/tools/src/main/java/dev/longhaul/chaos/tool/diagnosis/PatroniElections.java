package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Finds Patroni's promotions. Its logs have no terms, so the names of the lock's owners join the nodes. */
final class PatroniElections {
    /** Patroni's least ttl. */
    private static final long LEAST_PAUSE = 20 * Event.SECOND;
    /** A primary's last renewal is at most this long before its successor's promotion. */
    private static final long FAILOVER = 600 * Event.SECOND;

    private final List<NodeLog> nodes;
    private final long loop;
    private final long slowestLoop;
    /** The index of each tenure's last event as the owner, by the time at which the tenure began. */
    private final Map<NodeLog, NavigableMap<Long, Integer>> tenures = new HashMap<>();

    PatroniElections(List<NodeLog> nodes, ProductLogs.Timers timers) {
        this.nodes = nodes;
        loop = timers.heartbeat();
        slowestLoop = Math.max(LEAST_PAUSE, timers.timeout()) + Event.SECOND;
        nodes.forEach(node -> tenures.put(node, tenures(node)));
    }

    /** The node that an event shows as the owner of the lock; otherwise empty. */
    static String owner(NodeLog node, Event event) {
        if (event.is(Kind.WON, Kind.RENEWED)) {
            return node.ids.stream().findFirst().orElse(node.name);
        }
        return event.is(Kind.LEADER) ? event.peer() : "";
    }

    private static NavigableMap<Long, Integer> tenures(NodeLog node) {
        NavigableMap<Long, Integer> tenures = new TreeMap<>();
        Long start = null;
        for (int at = 0; at < node.events.size(); at++) {
            Event event = node.events.get(at);
            if (event.is(Kind.WON, Kind.RENEWED)) {
                // A slow promotion repeats its line.
                boolean repeated = start != null && node.events.get(tenures.get(start)).is(Kind.WON)
                        && node.before(at, FAILOVER).limit(at - tenures.get(start) - 1L)
                                .allMatch(between -> between.is(Kind.LEADER));
                start = start == null || event.is(Kind.WON) && !repeated ? Long.valueOf(event.time()) : start;
                tenures.put(start, at);
            } else if (event.is(Kind.BREAK) || event.is(Kind.LEADER) && !node.ids.contains(event.peer())) {
                start = null;
            }
        }
        return tenures;
    }

    List<Election> elections() {
        List<Election> elections = new ArrayList<>();
        for (NodeLog node : nodes) {
            String previous = "";
            for (Event event : node.events) {
                if (event.is(Kind.WON) && tenures.get(node).containsKey(event.time())) {
                    elections.add(election(node, event.time(), previous));
                }
                // The line before a promotion may already name the node itself.
                String owner = event.is(Kind.LEADER) && node.ids.contains(event.peer()) ? "" : owner(node, event);
                previous = owner.isEmpty() ? previous : owner;
            }
        }
        elections.sort(Comparator.comparingLong(Election::time));
        return elections;
    }

    private Election election(NodeLog winner, long time, String name) {
        Optional<NodeLog> old = nodes.stream().filter(node -> node.ids.contains(name)).findFirst();
        Finding finding = old.flatMap(node -> Optional.ofNullable(tenures.get(node).lowerEntry(time))
                .map(Map.Entry::getValue).filter(last -> precedes(node.events.get(last).time(), time))
                // With one handover in the logs, the clocks cannot be aligned, but there is nothing to confuse it with.
                .or(() -> tenures.get(node).values().stream().filter(any -> isOnlyHandover(node, winner)).findFirst())
                .map(last -> ending(node, last))).orElse(Finding.UNKNOWN);
        return new Election(time, 0, name, old.isEmpty() && !name.isEmpty(), finding);
    }

    private static boolean precedes(long renewal, long promotion) {
        return renewal < promotion + Clocks.WINDOW && renewal > promotion - FAILOVER;
    }

    private boolean isOnlyHandover(NodeLog old, NodeLog winner) {
        return old != winner && tenures.get(old).size() == 1 && tenures.get(winner).size() == 1
                && tenures.values().stream().mapToInt(Map::size).sum() == 2;
    }

    /** Reads on from the last renewal, until the node learns that the lock is no longer its own. */
    private Finding ending(NodeLog node, int last) {
        for (int at = last + 1; at < node.events.size(); at++) {
            Event event = node.events.get(at);
            long silence = event.time() - node.events.get(at - 1).time();
            if (event.is(Kind.START, Kind.TRANSFER)) {
                return Finding.of(event.is(Kind.START) ? Cause.RESTART : Cause.PLANNED);
            }
            if (silence > slowestLoop && logsEachLoop(node, last)) {
                return afterSilence(node, at, silence);
            }
            if (event.is(Kind.DCS_LOST)) {
                return silence > slowestLoop ? Finding.UNKNOWN : new Finding(Cause.DCS, 0, outage(node, last, at));
            }
            if (event.is(Kind.BREAK, Kind.WON) || event.is(Kind.LEADER) && !node.ids.contains(event.peer())) {
                break;
            }
        }
        return Finding.UNKNOWN;
    }

    /** With deduplicate_heartbeat_logs, a healthy primary is silent too. */
    private boolean logsEachLoop(NodeLog node, int last) {
        return node.events.get(last).is(Kind.RENEWED)
                && node.before(last, slowestLoop).anyMatch(event -> event.is(Kind.RENEWED, Kind.WON));
    }

    /** A resumed primary reads the lock and demotes itself. A request that hung would end with an error instead. */
    private Finding afterSilence(NodeLog node, int at, long silence) {
        int next = node.next(at, Kind.START, Kind.STEPPED_DOWN);
        if (!node.events.get(at).is(Kind.LEADER) || next == node.events.size()
                || node.events.get(next).time() - node.events.get(at).time() > Clocks.WINDOW) {
            return Finding.UNKNOWN;
        }
        return node.events.get(next).is(Kind.START)
                ? Finding.of(Cause.RESTART)
                : new Finding(Cause.PAUSE, Math.max(0, silence - loop), silence);
    }

    /** A last renewal can be logged well into the outage, so this counts from the one before. */
    private long outage(NodeLog node, int last, int lost) {
        long start = node.before(last, slowestLoop).filter(event -> event.is(Kind.RENEWED)).findFirst()
                .orElse(node.events.get(last)).time();
        return node.events.subList(lost, node.events.size()).stream().takeWhile(event -> !event.is(Kind.BREAK))
                .filter(event -> event.is(Kind.WON) || event.is(Kind.LEADER) && !node.ids.contains(event.peer()))
                .findFirst().map(event -> event.time() - start).orElse(0L);
    }
}
