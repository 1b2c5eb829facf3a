package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the nodes of a Raft cluster by term, and finds where each leader's tenure ends in its own log. */
final class RaftElections {
    /** A transfer that takes longer has failed. */
    private static final long TRANSFER = 10 * Event.SECOND;
    private static final long CAMPAIGN = 120 * Event.SECOND;
    private static final Kind[] ENDS = {Kind.QUORUM_LOST, Kind.FOLLOWER, Kind.START, Kind.BREAK, Kind.WON,
            Kind.CANDIDATE, Kind.TIMED_OUT};

    /** One event in a node's log. */
    record Place(NodeLog node, int index) {
        Event event() {
            return node.events.get(index);
        }

        Stream<Event> before(long within) {
            return node.before(index, within);
        }

        Stream<Event> after(long within) {
            return node.after(index, within);
        }
    }

    /**
     * The end of a tenure.
     *
     * @param oldTerm 0 if the tenure began before the logs
     * @param win the successor's win, or else another node's note of it
     */
    record Handover(Place end, long oldTerm, long term, Place win) {}

    final List<NodeLog> nodes;
    private final NavigableMap<Long, List<Place>> byTerm = new TreeMap<>();
    private final Map<NodeLog, NavigableMap<Integer, Long>> timeouts = new HashMap<>();
    private final boolean complete;

    RaftElections(List<NodeLog> nodes) {
        this.nodes = nodes;
        for (NodeLog node : nodes) {
            timeouts.put(node, new TreeMap<>());
            for (int at = 0; at < node.events.size(); at++) {
                Event event = node.events.get(at);
                if (event.is(Kind.WON, Kind.LEADER, Kind.CANDIDATE, Kind.LOST) && event.term() > 0) {
                    byTerm.computeIfAbsent(event.term(), any -> new ArrayList<>()).add(new Place(node, at));
                } else if (event.is(Kind.TIMEOUT_SETTING, Kind.LEASE_SETTING)) {
                    timeouts.get(node).put(at, event.length());
                }
            }
        }
        complete = nodes.size() >= members();
    }

    /** The most nodes that a leader of hashicorp/raft has named at once, with itself. */
    int members() {
        return 1 + (int) places(0, Long.MAX_VALUE, Kind.WON).mapToLong(win -> win.after(Event.SECOND)
                .filter(event -> event.is(Kind.PEER)).map(Event::peer).distinct().count()).max().orElse(0);
    }

    /** The events of one kind in a range of terms, including both ends. */
    Stream<Place> places(long from, long to, Kind kind) {
        return byTerm.subMap(from, true, to, true).values().stream().flatMap(List::stream)
                .filter(place -> place.event().kind() == kind);
    }

    /** The election timeout or the lease with which a node had last started. */
    Optional<Long> setting(Place place) {
        return Optional.ofNullable(timeouts.get(place.node).floorEntry(place.index)).map(Map.Entry::getValue);
    }

    /** Whether the leader kept its followers, except the one node that campaigned up to a term. */
    boolean hasLoneCandidate(Handover handover, long term) {
        long candidates = places(handover.oldTerm + 1, term, Kind.CANDIDATE).map(Place::node).distinct().count();
        return candidates == 1 && nodes.size() > 2;
    }

    List<Election> elections(Function<Handover, Finding> causes) {
        List<Election> elections = new ArrayList<>();
        Place previous = null;
        for (long term : byTerm.keySet()) {
            Optional<Place> win = win(term);
            if (win.isPresent() && isElection(previous, win.get())) {
                elections.add(election(previous, win.get(), causes));
            }
            previous = win.orElse(previous);
        }
        return elections;
    }

    private Optional<Place> win(long term) {
        List<Place> wins = places(term, term, Kind.WON).toList();
        if (wins.stream().map(win -> win.event().time() / Event.SECOND).distinct().count() > 1) {
            throw new BadFile("the logs show two leaders in term " + term + ", so they are of several clusters, or of"
                    + " one that was rebuilt. Pass the logs of one cluster.");
        }
        // etcd 3.1 takes the sender of a reply with a higher term for the leader.
        Stream<Place> notes = places(term, term, Kind.LEADER)
                .filter(place -> place.before(Event.MILLI).noneMatch(event -> event.is(Kind.DEPOSED)));
        return wins.stream().findFirst().or(() -> notes.min(Comparator.comparing(RaftElections::mayBeLate)));
    }

    /** Whether a node may have learned of a winner long after the win, because it was away or was the old leader. */
    static boolean mayBeLate(Place note) {
        return note.before(Clocks.WINDOW).filter(event -> event.is(Kind.LOST)).limit(1)
                .allMatch(lost -> note.node.ids.contains(lost.peer()));
    }

    /** Neither a cluster's initialization counts, nor a term that had begun before the logs. */
    private boolean isElection(Place previous, Place win) {
        if (win.before(0).anyMatch(event -> event.is(Kind.BOOTSTRAP))) {
            return false;
        }
        if (previous != null || win.before(CAMPAIGN).anyMatch(RaftElections::namesLeader)) {
            return true;
        }
        long term = win.event().term();
        return term > 2 && win.before(CAMPAIGN).noneMatch(event -> event.is(Kind.BOOTSTRAP))
                && (win.event().is(Kind.WON) || places(0, term, Kind.LOST)
                        .anyMatch(lost -> !lost.event().peer().equals(win.event().peer())));
    }

    private static boolean namesLeader(Event event) {
        return event.is(Kind.TIMED_OUT) && !event.peer().isEmpty();
    }

    private Election election(Place previous, Place win, Function<Handover, Finding> causes) {
        long term = win.event().term();
        long oldTerm = previous == null ? 0 : previous.event().term();
        Set<String> named = previous != null && previous.event().is(Kind.LEADER)
                ? Set.of(previous.event().peer())
                : lostLeaders(oldTerm, win);
        String name = named.size() == 1
                ? named.iterator().next()
                : win.before(CAMPAIGN).filter(RaftElections::namesLeader).map(Event::peer).findFirst().orElse("");
        boolean known = previous != null && previous.event().is(Kind.WON);
        // hashicorp/raft's followers do not log a new term, so a node without a log may have led in a skipped one.
        boolean certain = term == oldTerm + 1 || places(term, term, Kind.LEADER).findAny().isPresent()
                || named.size() <= 1 && isCompleteFrom((previous == null ? win : previous).event().time());
        Optional<Place> start = !certain ? Optional.empty() : known ? Optional.of(previous) : earlierTenure(name, win);
        Finding finding = start.map(place -> ending(place, oldTerm, win, causes)).orElse(Finding.UNKNOWN);
        return new Election(win.event().time(), term, start.map(place -> place.node.name).orElse(name),
                start.isEmpty() && !name.isEmpty() && nodes.stream().allMatch(node -> node.isNot(name)),
                finding);
    }

    private boolean isCompleteFrom(long time) {
        return complete && nodes.stream().allMatch(node -> node.first <= time);
    }

    /** The leaders that nodes gave up on before a win. */
    private Set<String> lostLeaders(long oldTerm, Place win) {
        long term = win.event().term();
        return Stream.concat(places(oldTerm + 1, term, Kind.CANDIDATE)
                .flatMap(place -> place.before(Event.SECOND).filter(event -> event.is(Kind.TIMED_OUT))),
                places(oldTerm, term, Kind.LOST).map(Place::event)).map(Event::peer).filter(peer -> !peer.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Finds a node that was the leader at the start of its log, and until this win. */
    private Optional<Place> earlierTenure(String name, Place win) {
        List<Place> ends = nodes.stream().map(node -> new Place(node, node.next(-1, ENDS)))
                .filter(end -> end.index < end.node.events.size() && (end.node.ids.contains(name) || end.node.next(-1,
                        Kind.QUORUM_LOST, Kind.STEPPED_DOWN, Kind.NO_CONTACT, Kind.TRANSFER) <= end.index + 1))
                .toList();
        return ends.size() == 1 && precedes(ends.get(0), win)
                ? Optional.of(new Place(ends.get(0).node, -1))
                : Optional.empty();
    }

    private static boolean precedes(Place end, Place win) {
        Event event = end.event();
        // A log that begins with a start does not show how the previous process ended.
        if (event.is(Kind.START) && event.time() - end.node.first < TRANSFER) {
            return false;
        }
        // A node moves to the winner's term when it steps down or campaigns. Otherwise it must still be behind.
        long term = win.event().term();
        return Stream.concat(Stream.of(event), end.after(CAMPAIGN)).takeWhile(next -> !namesLeader(next))
                .filter(next -> next.term() > 0).findFirst()
                .map(next -> next.term() < term || next.term() == term && (next == event || next.is(Kind.CANDIDATE)))
                .orElseGet(() -> end.node.first < win.event().time()
                        && Math.abs(event.time() - win.event().time()) < CAMPAIGN
                        && end.after(win.event().time() - event.time()).noneMatch(RaftElections::namesLeader));
    }

    private Finding ending(Place start, long oldTerm, Place win, Function<Handover, Finding> causes) {
        NodeLog node = start.node;
        int index = node.next(start.index, ENDS);
        boolean stopped = node.events.subList(start.index + 1, index).stream().anyMatch(one -> one.is(Kind.STOPPING));
        if (index == node.events.size() || node.events.get(index).is(Kind.START)) {
            return Finding.of(stopped ? Cause.PLANNED : index < node.events.size() ? Cause.RESTART : Cause.UNKNOWN);
        }
        Place end = new Place(node, index);
        if (!end.event().is(Kind.FOLLOWER, Kind.QUORUM_LOST)) {
            return Finding.UNKNOWN;
        }
        Finding finding = causes.apply(new Handover(end, oldTerm, win.event().term(), win));
        if (!stopped && end.before(TRANSFER).limit(index - start.index).noneMatch(event -> event.is(Kind.TRANSFER))) {
            return finding;
        }
        // A leader that was already in trouble may have been stopped for that reason.
        return Finding.of(end.event().is(Kind.FOLLOWER) && !finding.cause().isDisturbance()
                ? Cause.PLANNED
                : Cause.UNKNOWN);
    }
}
