package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.LogPatterns.Product;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The events of one node, or of one piece of its log. */
final class NodeLog {
    private static final long CAMPAIGN = 30 * Event.SECOND;

    final Product product;
    /** The host in its prefix, or else its file. */
    final String name;
    /** What the other nodes may call it. */
    final Set<String> ids = new LinkedHashSet<>();
    final List<Event> events = new ArrayList<>();
    /** The same with those of setups, which no rule about elections expects between two events. */
    final List<Event> withSetups = new ArrayList<>();
    long first;
    long last;
    /** Whether the log has level info or finer, at which the products log their roles. */
    boolean showsRoles;

    private final boolean prefixed;
    private final Set<String> peers = new HashSet<>();
    /** The names by which the node has called itself. Its alias is none. */
    private final Set<String> selves = new HashSet<>();
    private String self = "";
    private long timedOut;
    private long campaign;

    NodeLog(Product product, String name, boolean prefixed, long time) {
        this.product = product;
        this.name = name;
        this.prefixed = prefixed;
        first = time;
        last = time;
    }

    /** Returns false if one node cannot have logged this event after the earlier ones. */
    boolean add(Event event, String id, String alias) {
        // A pod can get its old address again. At level warn, nothing is logged between two timeouts.
        boolean renamedBack = !prefixed && !id.equals(self) && selves.contains(id);
        boolean timedOutTwice = showsRoles && event.is(Kind.TIMED_OUT) && event.time() - timedOut < CAMPAIGN;
        if (!id.isEmpty()) {
            self = id;
            selves.add(id);
        }
        showsRoles |= event.is(Kind.WON, Kind.LEADER, Kind.FOLLOWER, Kind.CANDIDATE, Kind.RENEWED, Kind.ACTIVE);
        Stream.of(id, alias).filter(text -> !text.isEmpty()).forEach(ids::add);
        peers.add(event.peer());
        if (event.is(Kind.TIMED_OUT, Kind.FOLLOWER, Kind.WON, Kind.START)) {
            timedOut = event.is(Kind.TIMED_OUT) ? event.time() : 0;
        }
        if (event.is(Kind.CANDIDATE)) {
            campaign = event.term();
        }
        events.add(event.is(Kind.WON) && event.term() == 0
                ? new Event(Kind.WON, event.time(), event.error(), campaign, 0, "")
                : event);
        dropRepeats(1);
        dropRepeats(2);
        return !renamedBack && !timedOutTwice;
    }

    /** Keeps the first and the last two of a run of equal events, or of equal pairs, such as Patroni's in each loop. */
    private void dropRepeats(int period) {
        int size = events.size();
        if (size >= 4 * period && IntStream.range(size - 3 * period, size)
                .allMatch(at -> events.get(at).repeats(events.get(at - period)))) {
            events.subList(size - 3 * period, size - 2 * period).clear();
        }
    }

    /** Joins the pieces of each node, and drops what they repeat. */
    static List<NodeLog> join(List<NodeLog> pieces) {
        List<NodeLog> nodes = new ArrayList<>();
        for (NodeLog piece : pieces.stream().sorted(Comparator.comparingLong(one -> one.first)).toList()) {
            nodes.stream().filter(piece::isSameNode).findFirst()
                    .or(() -> nodes.stream().filter(piece::sharesWin).findFirst())
                    .ifPresentOrElse(node -> node.append(piece), () -> nodes.add(piece));
        }
        return nodes;
    }

    private boolean isSameNode(NodeLog other) {
        return ids.isEmpty() || other.ids.isEmpty() || prefixed && other.prefixed
                ? name.equals(other.name)
                : !Collections.disjoint(ids, other.ids);
    }

    private boolean sharesWin(NodeLog other) {
        return first <= other.last
                && all(Kind.WON).limit(1).anyMatch(win -> win.term() > 0 && other.events.contains(win));
    }

    private void append(NodeLog piece) {
        long end = last;
        boolean overlaps = piece.first <= end && (piece.events.isEmpty() || piece.events.get(0).time() > end
                || piece.events.stream().limit(10).anyMatch(events::contains));
        List<Event> atEnd = events.stream().filter(event -> overlaps && event.time() == end).toList();
        if (!overlaps && piece.first < end) {
            events.add(new Event(Kind.BREAK, end, 0, 0, 0, ""));
        }
        piece.events.stream().filter(event -> !overlaps || event.time() >= end && !atEnd.contains(event))
                .forEach(events::add);
        piece.events.clear();
        ids.addAll(piece.ids);
        peers.addAll(piece.peers);
        showsRoles |= piece.showsRoles;
        last = Math.max(last, piece.last);
    }

    /** Whether this is certainly another node. In JSON, hashicorp/raft does not log a node's own address. */
    boolean isNot(String id) {
        return !ids.contains(id) && (!self.isEmpty() || peers.contains(id));
    }

    void shift(long offset) {
        events.replaceAll(event -> new Event(event.kind(), event.time() + offset, event.error(), event.term(),
                event.length(), event.peer()));
        first += offset;
        last += offset;
    }

    /** Leaves the events of setups only in {@link #withSetups}. */
    void separateSetups() {
        withSetups.addAll(events);
        events.removeIf(event -> event.is(Kind.SETUP, Kind.SETUP_FAILED, Kind.SERVING));
    }

    Stream<Event> all(Kind kind) {
        return events.stream().filter(event -> event.kind() == kind);
    }

    /** Returns the index of the next event of these kinds, or the number of events. */
    int next(int after, Kind... kinds) {
        int at = after + 1;
        while (at < events.size() && !events.get(at).is(kinds)) {
            at++;
        }
        return Math.min(at, events.size());
    }

    /** Returns the index of the previous event of these kinds, or the floor if there is none above it. */
    int previous(int before, int floor, Kind... kinds) {
        int at = before - 1;
        while (at > floor && !events.get(at).is(kinds)) {
            at--;
        }
        return at;
    }

    /** The number of events up to a time. */
    private int countUpTo(long time) {
        int low = 0;
        int high = events.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (events.get(middle).time() <= time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    Optional<Event> latest(long upTo, Kind... kinds) {
        int at = previous(countUpTo(upTo), -1, kinds);
        return at < 0 ? Optional.empty() : Optional.of(events.get(at));
    }

    Optional<Event> earliest(long after, Kind... kinds) {
        int at = next(countUpTo(after) - 1, kinds);
        return at == events.size() ? Optional.empty() : Optional.of(events.get(at));
    }

    List<Event> between(long after, long upTo) {
        int from = countUpTo(after);
        return events.subList(from, Math.max(from, countUpTo(upTo)));
    }

    /** Whether the node had been told to stop or to leave, and has not run since. */
    boolean isStoppedAt(long time) {
        return latest(time, Kind.STOPPING, Kind.START, Kind.WON, Kind.CAMPAIGN, Kind.TIMED_OUT)
                .filter(event -> event.is(Kind.STOPPING)).isPresent();
    }

    /** The events before one, latest first, within a time and the same process. */
    Stream<Event> before(int index, long within) {
        return near(index, within, IntStream.iterate(index - 1, at -> at >= 0, at -> at - 1));
    }

    /** The events after one, within a time and the same process. */
    Stream<Event> after(int index, long within) {
        return near(index, within, IntStream.range(index + 1, events.size()));
    }

    private Stream<Event> near(int index, long within, IntStream indexes) {
        Event origin = events.get(index);
        return indexes.mapToObj(events::get).takeWhile(event -> !event.is(Kind.START, Kind.BREAK)
                && Math.abs(event.time() - origin.time()) <= within + Math.max(event.error(), origin.error()));
    }
}
