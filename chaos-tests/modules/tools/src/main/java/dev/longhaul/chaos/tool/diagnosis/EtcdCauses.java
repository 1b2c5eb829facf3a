package dev.longhaul.chaos.tool.diagnosis;

import static dev.longhaul.chaos.tool.diagnosis.Event.MILLI;
import static dev.longhaul.chaos.tool.diagnosis.Event.SECOND;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Why an etcd leader stepped down. */
final class EtcdCauses {
    /** The lines that a resumed process logs at once are this close. */
    private static final long MOMENT = 200 * MILLI;
    private static final long CAMPAIGN = 120 * SECOND;
    private static final long LONGEST = 3600 * SECOND;
    /** Two clocks differ by at most one part in this many. */
    private static final long DRIFT = 10_000;

    private final RaftCluster raft;
    private final Handover handover;
    private final Place end;
    private final long time;
    private final long error;
    private final long timeout;
    private final boolean assumed;
    private final long heartbeat;

    EtcdCauses(RaftCluster raft, Handover handover) {
        this.raft = raft;
        this.handover = handover;
        end = handover.end();
        time = end.event().time();
        error = end.event().error();
        timeout = raft.delays(end).timeout();
        assumed = raft.timers.assumed();
        heartbeat = raft.timers.heartbeat();
    }

    Finding find() {
        Optional<Event> sync = Stream.concat(end.before(timeout), end.after(LONGEST))
                .filter(event -> event.is(Kind.SLOW_SYNC) && explains(event, event.length())).findFirst();
        // A pause during an fsync makes that slow too. Only a node with a stalled disk logs in the meantime.
        if (sync.filter(event -> ranDuring(event, event.length())).isPresent()) {
            return new Finding(Cause.DISK, sync.get().length(), sync.get().length());
        }
        // The line blames a slow disk, but it is a pause that causes it.
        Optional<Event> late = Stream.concat(end.before(MOMENT), end.after(MOMENT))
                .filter(event -> event.is(Kind.LATE_HEARTBEAT) && explains(event, gap(event)))
                .max(Comparator.comparingLong(Event::length));
        if (late.isPresent()) {
            long gap = gap(late.get());
            return ranDuring(late.get(), gap) || sync.isPresent() && error > MOMENT
                    ? Finding.UNKNOWN
                    : new Finding(Cause.PAUSE, gap, gap);
        }
        if (end.event().is(Kind.QUORUM_LOST)) {
            Followers followers = new Followers(raft, handover);
            return followers.lostQuorum().orElseGet(() -> sync.isPresent() ? Finding.UNKNOWN : network(followers));
        }
        if (handover.win().isEmpty()) {
            return Finding.UNKNOWN;
        }
        return unnoticedPause().orElseGet(() -> sync.isEmpty() && isFollower()
                ? Finding.of(Cause.FOLLOWER)
                : Finding.UNKNOWN);
    }

    private long gap(Event late) {
        return late.length() + 2 * heartbeat;
    }

    /** Whether a delay that ended with this event began early enough to make a follower time out. */
    private boolean explains(Event event, long length) {
        long least = timeout - 2 * heartbeat;
        return length >= least && event.time() - length <= time + error - least;
    }

    private boolean ranDuring(Event delay, long length) {
        return Stream.concat(Stream.of(end.event()), end.before(length))
                .filter(event -> event.is(Kind.HEARD, Kind.FOLLOWER, Kind.QUORUM_LOST))
                .anyMatch(event -> event.time() > delay.time() + delay.error() - length + MOMENT
                        && event.time() + event.error() < delay.time() - MOMENT);
    }

    /** The check for a quorum fails after one to two timeouts of silence. */
    private Finding network(Followers followers) {
        Optional<Event> reached = reached();
        long away = reached.map(Event::time).orElse(end.node().last) - time;
        // A leader that hears the election was blocked by something else.
        boolean heard = end.before(2 * timeout).anyMatch(this::isFromWinner);
        boolean othersRan = wasReplacedWhileAway(away) || !followers.sawExit() && followers.campaignedWithoutWin();
        if (heard || away <= timeout || !othersRan) {
            return Finding.UNKNOWN;
        }
        if (reached.isPresent()) {
            return new Finding(Cause.NETWORK, away + timeout - error, away + 2 * timeout + error);
        }
        long campaigned = end.after(LONGEST).filter(event -> event.is(Kind.CAMPAIGN, Kind.CANDIDATE))
                .mapToLong(event -> event.time() - time - error).max().orElse(0);
        return new Finding(Cause.NETWORK, Math.max(0, campaigned) + timeout, 0);
    }

    /** The first sign of the quorum's side. A neighbor that was cut off with the leader is none. */
    private Optional<Event> reached() {
        return end.after(LONGEST).filter(event -> event.is(Kind.LEADER) || isFromWinner(event)).findFirst();
    }

    private boolean isFromWinner(Event event) {
        return event.is(Kind.HEARD) && handover.win().filter(win -> win.event().is(Kind.WON)
                ? win.node().ids.contains(event.peer())
                : win.event().peer().equals(event.peer())).isPresent();
    }

    /** Only a running quorum can elect a leader. Followers that stood still ask the old leader too. */
    private boolean wasReplacedWhileAway(long away) {
        if (handover.win().isEmpty()
                || handover.win().get().event().is(Kind.WON) && handover.win().get().node() == end.node()) {
            return false;
        }
        // Without two elections in one log, the clocks can only be trusted.
        Optional<Long> late = lateness().or(() -> notes().map(note -> time - note.time())
                .filter(offset -> Math.abs(offset) < CAMPAIGN).findFirst());
        return late.map(offset -> offset + away > MOMENT).orElseGet(() -> end.after(LONGEST)
                .takeWhile(event -> !event.is(Kind.LEADER))
                .noneMatch(event -> event.is(Kind.ASKED) && event.term() == handover.term()));
    }

    /**
     * A resumed leader may learn of its successor before it sends a heartbeat. If it had been running, it would have
     * missed its quorum within one timeout of the election.
     */
    private Optional<Finding> unnoticedPause() {
        return lateness().filter(late -> !assumed && late > timeout + MOMENT + 2 * error + tenure() / DRIFT)
                .map(late -> new Finding(Cause.PAUSE, late + timeout - heartbeat,
                        late + 2 * timeout * (handover.term() - handover.oldTerm())));
    }

    /** How long after the election the old leader stepped down. Each clock only measures the tenure's length. */
    private Optional<Long> lateness() {
        long tenure = tenure();
        return tenure > 0 ? learned(end.node()).map(from -> time - from.time() - tenure) : Optional.empty();
    }

    /** The longest time between the two elections in another node's log; 0 if none has both. */
    private long tenure() {
        return notes().flatMap(to -> learned(to.node()).filter(from -> !RaftPeriods.mayBeLate(from))
                .map(from -> to.event().time() - from.event().time()).stream())
                .max(Comparator.naturalOrder()).orElse(0L);
    }

    /** Where the other nodes note the new leader on time. One that was away or has restarted notes it later. */
    private Stream<Place> notes() {
        return raft.places(handover.term(), handover.term(), Kind.LEADER).filter(note -> note.node() != end.node())
                .filter(note -> note.before(MOMENT).anyMatch(event -> event.is(Kind.WON)) || isPrompt(note));
    }

    private static boolean isPrompt(Place note) {
        return !RaftPeriods.mayBeLate(note) && note.before(CAMPAIGN)
                .noneMatch(event -> event.is(Kind.LEADER) && event.term() == note.event().term());
    }

    private Optional<Place> learned(NodeLog node) {
        return raft.places(handover.oldTerm(), handover.oldTerm(), Kind.LEADER).filter(place -> place.node() == node)
                .findFirst();
    }

    /** A reply deposed the leader with a term that nobody won, while the other followers stayed with it. */
    private boolean isFollower() {
        return end.before(MOMENT).filter(event -> event.is(Kind.DEPOSED)).findFirst().map(Event::term)
                .filter(term -> term < handover.term() && term > handover.oldTerm())
                .filter(term -> end.after(timeout / 2 - error).noneMatch(event -> event.is(Kind.LEADER))
                        || end.after(timeout).anyMatch(event -> event.is(Kind.CANDIDATE)))
                .filter(term -> handover.oldTerm() > 0 && term > handover.oldTerm() + 1
                        || hasLoneCandidate(term))
                .isPresent();
    }

    /** Whether the leader kept its followers, except the one node that campaigned up to a term. */
    private boolean hasLoneCandidate(long term) {
        long candidates = raft.places(handover.oldTerm() + 1, term, Kind.CANDIDATE).map(Place::node).distinct().count();
        return candidates == 1 && raft.nodes.size() > 2;
    }
}
