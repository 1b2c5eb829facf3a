package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.Period.End;
import dev.longhaul.text.BadFile;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pairs each win in a Raft cluster with the tenure before it, and adds the tenures without a known successor. */
final class RaftPeriods {
    /** A transfer that takes longer has failed. */
    static final long TRANSFER = 10 * Event.SECOND;
    private static final long CAMPAIGN = 120 * Event.SECOND;

    private final RaftCluster cluster;
    private final List<Period> periods = new ArrayList<>();
    /** The tenures whose successor the logs do not show. */
    private final List<Tenure> unfinished = new ArrayList<>();
    /** The events that belong to a known tenure. */
    private final Map<NodeLog, BitSet> known = new HashMap<>();
    /** The times of the elections whose old leader's tenure was not found. */
    private final NavigableSet<Long> unexplained = new TreeSet<>();
    private Place previous;

    RaftPeriods(RaftCluster cluster) {
        this.cluster = cluster;
        cluster.nodes.forEach(node -> known.put(node, new BitSet()));
    }

    History history() {
        for (long term : cluster.terms()) {
            win(term).ifPresent(win -> {
                if (isElection(win)) {
                    addElection(win);
                }
                previous = win;
                previousTenure().ifPresent(this::markKnown);
            });
        }
        previousTenure().filter(tenure -> tenure.loss().isPresent()).ifPresent(unfinished::add);
        cluster.nodes.forEach(this::findOtherTenures);
        unfinished.sort(Comparator.comparingLong(tenure -> tenure.loss().orElseThrow().time()));

        long won = previousWin();
        RaftEnd end = new RaftEnd(cluster, won);
        boolean lost = !unfinished.isEmpty() && unfinished.getLast().loss().orElseThrow().time() >= won;
        boolean leaderless = end.isLeaderless(lost);
        Optional<Tenure> last = lost && leaderless ? Optional.of(unfinished.removeLast()) : Optional.empty();
        unfinished.forEach(tenure -> insert(withoutWin(Optional.of(tenure), End.UNSEEN, lastPlace(tenure))));
        if (leaderless) {
            periods.add(withoutWin(last, End.ONGOING, last.map(RaftPeriods::lastPlace).orElseGet(end::place)));
        }
        return History.of(periods, end.isLed());
    }

    /** Keeps the elections in the order of their terms, which clocks cannot disturb. */
    private void insert(Period period) {
        int at = periods.size();
        while (at > 0 && periods.get(at - 1).time() > period.start()) {
            at--;
        }
        periods.add(at, period);
    }

    private static Place lastPlace(Tenure tenure) {
        return new Place(tenure.node(), Math.min(tenure.end(), tenure.node().events.size() - 1));
    }

    private long previousWin() {
        return previous == null ? Long.MIN_VALUE : previous.time();
    }

    private Optional<Tenure> previousTenure() {
        if (previous == null || !previous.event().is(Kind.WON)) {
            return Optional.empty();
        }
        return Optional.of(Tenure.after(previous.node(), previous.index()));
    }

    private void markKnown(Tenure tenure) {
        long aftermath = tenure.ending().stream().flatMap(end -> end.after(TRANSFER))
                .takeWhile(event -> !event.is(Kind.TIMED_OUT, Kind.WON)).count();
        known.get(tenure.node()).set(tenure.start() + 1, tenure.end() + (int) aftermath + 1);
    }

    /** Finds the leaders whose wins are not in the logs, such as all of them at level warn. */
    private void findOtherTenures(NodeLog node) {
        for (int at = 0; at < node.events.size(); at++) {
            Place place = new Place(node, at);
            if (!known.get(node).get(at) && endsTenure(place)) {
                int start = Math.max(known.get(node).previousSetBit(at), at - 1 - (int) place.before(TRANSFER).count());
                Tenure tenure = new Tenure(node, start, at);
                markKnown(tenure);
                if (unexplained.subSet(place.time() - CAMPAIGN, place.time() + CAMPAIGN).isEmpty()) {
                    unfinished.add(tenure);
                }
            }
        }
    }

    private boolean endsTenure(Place place) {
        Event event = place.event();
        if (event.is(Kind.FOLLOWER)) {
            return place.before(TRANSFER).takeWhile(earlier -> !earlier.is(Kind.FOLLOWER))
                    .anyMatch(earlier -> earlier.is(Kind.TRANSFER));
        }
        // A follower of etcd logs a failed write in the same words.
        return event.is(Kind.QUORUM_LOST, Kind.STEPPED_DOWN) || event.is(Kind.WRITE_FAILED) && !cluster.etcd
                || event.is(Kind.TRANSFER) && !place.node().showsRoles;
    }

    private Optional<Place> win(long term) {
        List<Place> wins = cluster.places(term, term, Kind.WON).toList();
        if (wins.stream().map(win -> win.time() / Event.SECOND).distinct().count() > 1) {
            throw new BadFile("the logs show two leaders in term " + term + ", so they are of several clusters, or of"
                    + " one that was rebuilt. Pass the logs of one cluster.");
        }
        // etcd 3.1 takes the sender of a reply with a higher term for the leader.
        Stream<Place> notes = cluster.places(term, term, Kind.LEADER)
                .filter(place -> place.before(Event.MILLI).noneMatch(event -> event.is(Kind.DEPOSED)));
        return wins.stream().findFirst().or(() -> notes.min(Comparator.comparing(RaftPeriods::mayBeLate)));
    }

    /** Whether a node may have learned of a winner long after the win, because it was away or was the old leader. */
    static boolean mayBeLate(Place note) {
        return note.before(Clocks.WINDOW).filter(event -> event.is(Kind.LOST)).limit(1)
                .allMatch(lost -> note.node().ids.contains(lost.peer()));
    }

    /** Neither a cluster's initialization counts, nor a term that had begun before the logs. */
    private boolean isElection(Place win) {
        // A node also wins alone after a lost quorum. OpenBao and Vault initialize in terms 2 and 3.
        boolean alone = win.before(0).anyMatch(event -> event.is(Kind.BOOTSTRAP));
        if (alone && (previous == null || win.event().term() <= 3)) {
            return false;
        }
        if (previous != null || win.before(CAMPAIGN).anyMatch(RaftPeriods::namesLeader)) {
            return true;
        }
        long term = win.event().term();
        return term > 2 && win.before(CAMPAIGN).noneMatch(event -> event.is(Kind.BOOTSTRAP))
                && (win.event().is(Kind.WON) || cluster.places(0, term, Kind.LOST)
                        .anyMatch(lost -> !lost.event().peer().equals(win.event().peer())));
    }

    private static boolean namesLeader(Event event) {
        return event.is(Kind.TIMED_OUT) && !event.peer().isEmpty();
    }

    private void addElection(Place win) {
        long term = win.event().term();
        long oldTerm = previous == null ? 0 : previous.event().term();
        Set<String> named = previous != null && previous.event().is(Kind.LEADER)
                ? Set.of(previous.event().peer())
                : lostLeaders(oldTerm, term);
        String lastNamed = win.before(CAMPAIGN).takeWhile(event -> !event.is(Kind.WON) && event.time() > previousWin())
                .filter(RaftPeriods::namesLeader).map(Event::peer).findFirst().orElse("");
        String name = named.size() == 1 ? named.iterator().next() : lastNamed;
        // hashicorp/raft's followers do not log a new term, so a node without a log may have led in a skipped one.
        boolean certain = term == oldTerm + 1 || cluster.places(term, term, Kind.LEADER).findAny().isPresent()
                || named.size() <= 1 && cluster.members.haveLogsFrom((previous == null ? win : previous).time());
        Optional<Tenure> tenure = Optional.empty();
        if (certain) {
            tenure = previousTenure().or(() -> earlierTenure(name, win));
        } else if (previous != null && !lastNamed.isEmpty() && previous.node().isNot(lastNamed)) {
            previousTenure().filter(own -> own.loss().isPresent()).ifPresent(unfinished::add);
        }
        tenure.ifPresentOrElse(this::markKnown, () -> unexplained.add(win.time()));

        Finding finding = tenure.map(own -> cause(own, oldTerm, Optional.of(win))).orElse(Finding.UNKNOWN);
        RaftLength length = new RaftLength(cluster, tenure, finding, Optional.of(win), win, previousWin(), win.time());
        End end = End.elected(win.time(), term);
        periods.add(new Period(length.start(), length.length(end.outcome()), end,
                tenure.map(own -> own.node().name).orElse(name),
                cluster.members.missing(tenure.isPresent() ? "" : name, length.start(), end, finding), finding));
    }

    private Period withoutWin(Optional<Tenure> tenure, End end, Place near) {
        Finding finding = tenure.map(own -> cause(own, 0, Optional.empty())).orElse(Finding.UNKNOWN);
        // Without a known end, other nodes' timeouts may belong to another period.
        long since = end == End.ONGOING ? previousWin() : Long.MAX_VALUE;
        RaftLength length = new RaftLength(cluster, tenure, finding, Optional.empty(), near, since, cluster.last);
        String name = tenure.isPresent()
                ? ""
                : near.node().latest(cluster.last, Kind.LOST, Kind.TIMED_OUT)
                        .map(Event::peer).orElse("");
        String oldLeader = tenure.or(this::previousTenure).map(own -> own.node().name).orElse(name);
        return new Period(length.start(), length.length(end.outcome()), end, oldLeader,
                cluster.members.missing(name, length.start(), end, finding), finding);
    }

    /** The leaders that nodes gave up on before a win. */
    private Set<String> lostLeaders(long oldTerm, long term) {
        return Stream.concat(cluster.places(oldTerm + 1, term, Kind.CANDIDATE)
                .flatMap(place -> place.before(Event.SECOND).filter(event -> event.is(Kind.TIMED_OUT))),
                cluster.places(oldTerm, term, Kind.LOST).map(Place::event)).map(Event::peer)
                .filter(peer -> !peer.isEmpty()).collect(Collectors.toSet());
    }

    /** Finds a node that was the leader at the start of its log, and until this win. */
    private Optional<Tenure> earlierTenure(String name, Place win) {
        List<Tenure> candidates = cluster.nodes.stream().map(node -> Tenure.after(node, -1))
                .filter(tenure -> tenure.ending().isPresent())
                .filter(tenure -> tenure.node().ids.contains(name) || tenure.node().next(-1, Kind.QUORUM_LOST,
                        Kind.STEPPED_DOWN, Kind.NO_CONTACT, Kind.TRANSFER) <= tenure.end() + 1)
                .toList();
        if (candidates.size() != 1) {
            return Optional.empty();
        }
        return Optional.of(candidates.getFirst()).filter(tenure -> precedes(tenure.ending().orElseThrow(), win));
    }

    private static boolean precedes(Place end, Place win) {
        Event event = end.event();
        // A log that begins with a start does not show how the previous process ended.
        if (event.is(Kind.START) && event.time() - end.node().first < TRANSFER) {
            return false;
        }
        // A node moves to the winner's term when it steps down or campaigns. Otherwise it must still be behind.
        long term = win.event().term();
        return Stream.concat(Stream.of(event), end.after(CAMPAIGN)).takeWhile(next -> !namesLeader(next))
                .filter(next -> next.term() > 0).findFirst()
                .map(next -> next.term() < term || next.term() == term && (next == event || next.is(Kind.CANDIDATE)))
                .orElseGet(() -> end.node().first < win.time() && Math.abs(event.time() - win.time()) < CAMPAIGN
                        && end.after(win.time() - event.time()).noneMatch(RaftPeriods::namesLeader));
    }

    private Finding cause(Tenure tenure, long oldTerm, Optional<Place> win) {
        if (tenure.last(Kind.WRITE_FAILED).isPresent()) {
            return Finding.of(Cause.DISK_ERROR);
        }
        boolean stopped = tenure.last(Kind.STOPPING).isPresent();
        if (tenure.ending().isEmpty()) {
            return Finding.of(stopped ? Cause.PLANNED : Cause.UNKNOWN);
        }
        if (tenure.endsWith(Kind.START)) {
            return Finding.of(stopped ? Cause.PLANNED : Cause.RESTART);
        }
        if (!tenure.endsWith(Kind.FOLLOWER, Kind.QUORUM_LOST)) {
            return Finding.of(tenure.endsWith(Kind.TRANSFER) ? Cause.PLANNED : Cause.UNKNOWN);
        }
        Place end = tenure.ending().orElseThrow();
        Finding finding = steppedDown(new Handover(end, oldTerm, win));
        boolean transferred = tenure.last(Kind.TRANSFER).filter(order -> end.time() - order.time() <= TRANSFER)
                .isPresent();
        if (!stopped && !transferred || finding.cause() == Cause.QUORUM) {
            return finding;
        }
        // A leader that was already in trouble may have been stopped for that reason.
        return Finding
                .of(tenure.endsWith(Kind.FOLLOWER) && !finding.cause().isDisturbance() ? Cause.PLANNED : Cause.UNKNOWN);
    }

    private Finding steppedDown(Handover handover) {
        return cluster.etcd ? new EtcdCauses(cluster, handover).find() : new HashicorpCauses(cluster, handover).find();
    }
}
