package dev.longhaul.chaos.tool.diagnosis;

import static dev.longhaul.chaos.tool.diagnosis.Event.MILLI;
import static dev.longhaul.chaos.tool.diagnosis.Event.SECOND;

import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.RaftElections.Handover;
import dev.longhaul.chaos.tool.diagnosis.RaftElections.Place;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Why an etcd leader stepped down. */
final class EtcdCauses {
    /** The lines that a resumed process logs at once are this close. */
    private static final long MOMENT = 200 * MILLI;
    private static final long LONGEST = 3600 * SECOND;
    /** Two clocks differ by at most one part in this many. */
    private static final long DRIFT = 10_000;

    private final RaftElections raft;
    private final Handover handover;
    private final Place end;
    private final long time;
    private final long error;
    private final long timeout;
    private final boolean assumed;
    private final long heartbeat;

    EtcdCauses(RaftElections raft, Handover handover, ProductLogs.Timers timers) {
        this.raft = raft;
        this.handover = handover;
        end = handover.end();
        time = end.event().time();
        error = end.event().error();
        timeout = raft.setting(end).orElse(timers.timeout());
        assumed = timers.assumed();
        heartbeat = timers.heartbeat();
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
            return sync.isPresent() ? Finding.UNKNOWN : network();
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
    private Finding network() {
        Optional<Long> heard = end.after(LONGEST).filter(event -> event.is(Kind.HEARD, Kind.LEADER)).findFirst()
                .map(event -> event.time() - time);
        // A leader that hears the election was blocked by something else. One whose peers exited was not cut off.
        if (end.before(2 * timeout).anyMatch(event -> event.is(Kind.HEARD, Kind.PEER_DOWN))
                || heard.orElse(end.node().last - time) <= timeout
                || heard.filter(this::followersStalled).isPresent()) {
            return Finding.UNKNOWN;
        }
        return new Finding(Cause.NETWORK, heard.map(length -> length + timeout - error).orElse(timeout),
                heard.map(length -> length + 2 * timeout + error).orElse(0L));
    }

    /** Running followers elect a leader while the old one is away, or else campaign in vain for a long time. */
    private boolean followersStalled(long away) {
        return lateness().filter(late -> late + away <= MOMENT).isPresent() && notes().noneMatch(
                note -> note.before(LONGEST).takeWhile(event -> !event.is(Kind.LEADER, Kind.SLOW_SYNC))
                        .anyMatch(event -> event.is(Kind.LOST) && note.event().time() - event.time() > 2 * timeout));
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
        return learned(end.node()).filter(any -> tenure() > 0).map(from -> time - from.event().time() - tenure());
    }

    /** The longest time between the two elections in another node's log; 0 if none has both. */
    private long tenure() {
        return notes().flatMap(to -> learned(to.node()).filter(from -> !RaftElections.mayBeLate(from))
                .map(from -> to.event().time() - from.event().time()).stream())
                .max(Comparator.naturalOrder()).orElse(0L);
    }

    /** Where the other nodes note the new leader. */
    private Stream<Place> notes() {
        return raft.places(handover.term(), handover.term(), Kind.LEADER).filter(note -> note.node() != end.node());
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
                        || raft.hasLoneCandidate(handover, term))
                .isPresent();
    }
}
