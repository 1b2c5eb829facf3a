package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.Period.End;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds Patroni's periods without a primary. Its logs have no terms, so the names of the lock's owners join them. */
final class PatroniPeriods {
    /** A primary's last renewal is at most this long before its successor's promotion. */
    private static final long FAILOVER = 600 * Event.SECOND;
    /** The lines of one demotion are this close. */
    private static final long DEMOTION = 60 * Event.SECOND;

    /**
     * A node's promotion, or its note of a new owner.
     *
     * @param previous the owner that it knew before
     */
    private record Change(Place place, String previous, String owner) {}

    private final Members members;
    private final List<NodeLog> nodes;
    /** By the time at which each began. */
    private final Map<NodeLog, NavigableMap<Long, PatroniTenure>> tenures = new HashMap<>();
    private final Set<PatroniTenure> succeeded = new HashSet<>();

    PatroniPeriods(Members members, ProductLogs.Timers timers) {
        this.members = members;
        nodes = members.nodes;
        nodes.forEach(node -> tenures.put(node, tenures(node, timers)));
    }

    /** The node that an event shows as the owner of the lock; otherwise empty. */
    static String owner(NodeLog node, Event event) {
        if (event.is(Kind.WON, Kind.RENEWED)) {
            return nameOf(node);
        }
        return event.is(Kind.LEADER) ? event.peer() : "";
    }

    private static String nameOf(NodeLog node) {
        return node.ids.stream().findFirst().orElse(node.name);
    }

    private static NavigableMap<Long, PatroniTenure> tenures(NodeLog node, ProductLogs.Timers timers) {
        NavigableMap<Long, PatroniTenure> tenures = new TreeMap<>();
        Long start = null;
        for (int at = 0; at < node.events.size(); at++) {
            Event event = node.events.get(at);
            if (event.is(Kind.WON, Kind.RENEWED)) {
                if (start == null || event.is(Kind.WON) && !repeats(tenures.get(start), at)) {
                    start = event.time();
                }
                tenures.put(start, new PatroniTenure(node, at, timers));
            } else if (event.is(Kind.DCS_LOST) && (tenures.isEmpty()
                    || !node.showsRoles && event.time() - tenures.lastKey() > DEMOTION)) {
                // The log shows only the end of this tenure.
                tenures.put(event.time(), new PatroniTenure(node, at, timers));
            } else if (event.is(Kind.BREAK) || event.is(Kind.LEADER) && !node.ids.contains(event.peer())) {
                start = null;
            }
        }
        return tenures;
    }

    /** A slow promotion repeats its line. */
    private static boolean repeats(PatroniTenure tenure, int promotion) {
        return tenure.lastEvent().is(Kind.WON) && tenure.node().before(promotion, FAILOVER)
                .limit(promotion - tenure.last() - 1L).allMatch(between -> between.is(Kind.LEADER));
    }

    History history() {
        List<Period> periods = new ArrayList<>();
        String owner = "";
        for (Change change : changes()) {
            if (change.place.event().is(Kind.WON) || !change.owner.equals(owner) && isUnlogged(change)) {
                periods.add(elected(change));
            }
            owner = change.owner;
        }
        long led = nodes.stream().mapToLong(this::lastOwned).max().orElseThrow();
        List<PatroniTenure> unfinished = nodes.stream().flatMap(node -> tenures.get(node).values().stream())
                .filter(tenure -> !succeeded.contains(tenure) && tenure.loss().isPresent())
                .sorted(Comparator.comparingLong(tenure -> tenure.lastEvent().time())).toList();
        for (PatroniTenure tenure : unfinished) {
            boolean ongoing = tenure == unfinished.getLast() && isLeaderless(tenure, led);
            periods.add(withoutSuccessor(tenure, ongoing ? End.ONGOING : End.UNSEEN));
        }
        periods.sort(Comparator.comparingLong(Period::time));
        if (periods.isEmpty() || periods.getLast().is(Period.Outcome.ELECTED)) {
            freeLock(led).map(this::abandoned).ifPresent(periods::add);
        }
        return History.of(periods, nodes.stream().anyMatch(node -> node.showsRoles && seesOwner(node, led)));
    }

    private List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        for (NodeLog node : nodes) {
            String previous = "";
            for (int at = 0; at < node.events.size(); at++) {
                Event event = node.events.get(at);
                // The line before a promotion may already name the node itself.
                String owner = event.is(Kind.LEADER) && node.ids.contains(event.peer()) ? "" : owner(node, event);
                boolean promoted = event.is(Kind.WON) && tenures.get(node).containsKey(event.time());
                if (promoted || event.is(Kind.LEADER) && !owner.isEmpty() && !owner.equals(previous)) {
                    changes.add(new Change(new Place(node, at), previous, owner));
                }
                previous = owner.isEmpty() ? previous : owner;
            }
        }
        changes.sort(Comparator.comparingLong(change -> change.place.time()));
        return changes;
    }

    /** Whether a node noted a new owner whose own log is missing for that time. */
    private boolean isUnlogged(Change note) {
        return !note.previous.isEmpty() && nodes.stream().filter(node -> node.ids.contains(note.owner))
                .allMatch(node -> node.first > note.place.time() + FAILOVER);
    }

    private Period elected(Change change) {
        long time = change.place.time();
        // A log that begins with the promotion names no previous owner. It is then the node that renewed the lock last.
        Optional<PatroniTenure> tenure = nodes.stream()
                .filter(node -> change.previous.isEmpty() || node.ids.contains(change.previous))
                .flatMap(old -> tenureBefore(old, change).stream())
                .filter(own -> !change.previous.isEmpty() || !succeeded.contains(own))
                .max(Comparator.comparingLong(own -> own.lastEvent().time()));
        String oldLeader = tenure.map(own -> nameOf(own.node())).orElse(change.previous);
        tenure.ifPresent(succeeded::add);
        Finding finding = tenure.map(PatroniTenure::finding).orElse(Finding.UNKNOWN);
        // With one handover in the logs, the two clocks may differ by any amount.
        Optional<PatroniTenure> timed = tenure.filter(own -> precedes(own, time));
        long start = Math.min(time, timed.flatMap(own -> own.lostBy(finding)).orElse(time));
        // A node can note a new owner long after the promotion.
        long shortest = change.place.event().is(Kind.WON) ? time - start : 0;
        Bounds length = timed.flatMap(own -> own.ledAt(finding.cause()))
                .map(led -> Bounds.between(shortest, time - led))
                .orElse(Bounds.atLeast(shortest));
        End end = End.elected(time, 0);
        return new Period(start, length, end, oldLeader, members.missing(change.previous, start, end, finding),
                finding);
    }

    private Optional<PatroniTenure> tenureBefore(NodeLog old, Change change) {
        long time = change.place.time();
        if (change.place.event().is(Kind.WON) && isOnlyHandover(old, change.place.node())) {
            return Optional.of(tenures.get(old).firstEntry().getValue());
        }
        return Optional.ofNullable(tenures.get(old).lowerEntry(time)).map(Map.Entry::getValue)
                // The lock can stay free for any time after a loss.
                .filter(tenure -> precedes(tenure, time) || !succeeded.contains(tenure) && isFreeSince(tenure, change));
    }

    private static boolean isFreeSince(PatroniTenure tenure, Change change) {
        long from = tenure.lastEvent().time() + FAILOVER;
        return from < change.place.time() && change.place.node().between(from, change.place.time() - DEMOTION).stream()
                .allMatch(event -> owner(change.place.node(), event).isEmpty());
    }

    private static boolean precedes(PatroniTenure tenure, long promotion) {
        long renewal = tenure.lastEvent().time();
        return renewal < promotion + Clocks.WINDOW && renewal > promotion - FAILOVER;
    }

    /** With one handover in the logs, the clocks cannot be aligned, but there is nothing to confuse it with. */
    private boolean isOnlyHandover(NodeLog old, NodeLog winner) {
        return old != winner && old.all(Kind.WON).findAny().isEmpty() && tenures.get(old).size() == 1
                && tenures.get(winner).size() == 1
                && tenures.values().stream().mapToInt(Map::size).sum() == 2;
    }

    private Period withoutSuccessor(PatroniTenure tenure, End end) {
        Finding finding = tenure.finding();
        long start = tenure.lostBy(finding).orElseThrow();
        return new Period(start, end == End.ONGOING ? untilTheEnd(start) : Bounds.NONE, end, nameOf(tenure.node()),
                members.missing("", start, end, finding), finding);
    }

    /** A primary that vanished without a line. */
    private Period abandoned(Place free) {
        String owner = free.before(Long.MAX_VALUE / 2).map(event -> owner(free.node(), event))
                .filter(name -> !name.isEmpty()).findFirst().orElse("");
        return new Period(free.time(), untilTheEnd(free.time()), End.ONGOING, owner,
                members.missing(owner, free.time(), End.ONGOING, Finding.UNKNOWN), Finding.UNKNOWN);
    }

    private Bounds untilTheEnd(long start) {
        return Bounds.atLeast(nodes.stream().mapToLong(node -> node.last).max().orElseThrow() - start);
    }

    /** When a node last led, or saw a leader that has no log. */
    private long lastOwned(NodeLog node) {
        return node.events.reversed().stream().filter(event -> event.is(Kind.WON, Kind.RENEWED)
                || event.is(Kind.LEADER) && members.absent.contains(event.peer())).findFirst().map(Event::time)
                .orElse(Long.MIN_VALUE);
    }

    private boolean isLeaderless(PatroniTenure tenure, long led) {
        if (led > tenure.lastEvent().time() + Clocks.WINDOW) {
            return false;
        }
        boolean promotionWouldShow = members.haveLogs() && nodes.stream()
                .anyMatch(node -> node != tenure.node() && node.last >= tenure.loss().orElseThrow().time());
        return promotionWouldShow || freeLock(led).isPresent();
    }

    /** The first of the lines with which a log ends that say that nobody holds the lock. */
    private Optional<Place> freeLock(long led) {
        List<Place> free = new ArrayList<>();
        for (NodeLog node : nodes) {
            int at = node.events.size() - 1;
            while (at >= 0 && owner(node, node.events.get(at)).isEmpty()) {
                at--;
            }
            int first = node.next(at, Kind.LEADER);
            if (first < node.events.size() && node.events.get(first).time() > led) {
                free.add(new Place(node, first));
            }
        }
        return free.stream().min(Comparator.comparingLong(Place::time));
    }

    private static boolean seesOwner(NodeLog node, long led) {
        return node.last >= led && node.latest(Long.MAX_VALUE, Kind.WON, Kind.RENEWED, Kind.LEADER, Kind.DCS_ERROR)
                .filter(event -> !owner(node, event).isEmpty()).isPresent();
    }
}
