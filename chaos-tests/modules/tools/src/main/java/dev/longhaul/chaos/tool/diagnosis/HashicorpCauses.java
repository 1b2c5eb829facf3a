package dev.longhaul.chaos.tool.diagnosis;

import static dev.longhaul.chaos.tool.diagnosis.Event.MILLI;
import static dev.longhaul.chaos.tool.diagnosis.Event.SECOND;

import dev.longhaul.chaos.tool.diagnosis.Election.Finding;
import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.RaftElections.Handover;
import dev.longhaul.chaos.tool.diagnosis.RaftElections.Place;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Why a leader of OpenBao, Vault or Consul stepped down. A running leader notices a silence exactly at its lease, and a
 * paused one only when it resumes. Its heartbeats do not wait for its disk.
 */
final class HashicorpCauses {
    /** Every lease is a multiple of this. */
    static final long LEASE_STEP = 500 * MILLI;
    /** A leader checks its lease at most this late, unless its host is overloaded. */
    static final long ON_TIME = 25 * MILLI;
    /** An overloaded host can delay the check for almost this long, also during a partition. */
    private static final long LATE = SECOND;
    private static final long CAMPAIGN = 120 * SECOND;
    private static final long LONGEST = 3600 * SECOND;

    private final Place end;
    private final Place win;
    private final long lease;
    private final boolean leaseStated;
    private final boolean preVote;
    /** The successor's first timeout of this election. A transfer has none. */
    private final Optional<Event> timedOut;

    HashicorpCauses(RaftElections raft, Handover handover, ProductLogs.Timers timers) {
        end = handover.end();
        win = handover.win();
        lease = raft.setting(end).orElse(timers.timeout() / 2);
        leaseStated = raft.setting(end).isPresent();
        preVote = win.before(CAMPAIGN).anyMatch(event -> event.is(Kind.PRE_VOTE));
        timedOut = win.before(CAMPAIGN).takeWhile(event -> !event.is(Kind.FOLLOWER, Kind.WON))
                .filter(event -> event.is(Kind.TIMED_OUT)).findFirst();
    }

    Finding find() {
        if (end.event().is(Kind.QUORUM_LOST)) {
            return end.before(LATE).filter(event -> event.is(Kind.NO_CONTACT)).map(Event::length)
                    .min(Comparator.naturalOrder()).map(this::noticedAfter)
                    // A silence of more than three leases is logged only at debug level.
                    .orElseGet(() -> pause(3 * lease));
        }
        // A new process also begins as a follower, and its start may be missing from the log.
        if (Stream.concat(end.before(LATE), end.after(2 * SECOND)).noneMatch(event -> event.is(Kind.STEPPED_DOWN))) {
            return Finding.UNKNOWN;
        }
        // Without pre-vote, a follower can depose a running leader. That leader then answers its successor at once.
        boolean missed = missedFollower();
        long absence = win.node() == end.node() ? 0 : absence().orElse(-1L);
        if (timedOut.isPresent() && win.node() != end.node() && (preVote || absence >= (missed ? lease : lease / 4))) {
            return pause(2 * lease);
        }
        return !preVote && missed && absence >= 0 && absence < lease / 4 ? Finding.of(Cause.FOLLOWER) : Finding.UNKNOWN;
    }

    private Finding noticedAfter(long silence) {
        if (silence >= lease && silence <= lease + ON_TIME) {
            return end.before(2 * lease).anyMatch(event -> event.is(Kind.PEER_DOWN)) ? Finding.UNKNOWN : network();
        }
        // A check on time under another lease would end near a step.
        return silence > lease + LATE && (leaseStated || silence % LEASE_STEP > 2 * ON_TIME)
                ? new Finding(Cause.PAUSE, silence, silence)
                : Finding.UNKNOWN;
    }

    /** The silence is over when the old leader wins, or gives up its campaign. */
    private Finding network() {
        LongStream own = end.after(LONGEST).filter(event -> event.is(Kind.FOLLOWER, Kind.WON)).skip(1).limit(1)
                .mapToLong(event -> event.time() + event.error() - end.event().time() + lease);
        return new Finding(Cause.NETWORK, lease, LongStream.concat(own, longest()).min().orElse(0));
    }

    private Finding pause(long shortest) {
        long seen = timedOut.filter(any -> win.node() != end.node())
                .map(event -> win.event().time() - event.time() - event.error() + 2 * lease).orElse(0L);
        long least = Math.max(shortest, absence().filter(length -> length >= lease).isPresent() ? seen : 0);
        return new Finding(Cause.PAUSE, least, longest().map(most -> Math.max(least, most)).findAny().orElse(0));
    }

    /** The successor timed out at most six leases into the silence, and later reached the old leader. */
    private LongStream longest() {
        return absence().stream().mapToLong(
                length -> length + win.event().time() + win.event().error() - timedOut.get().time() + 6 * lease);
    }

    /** The time from the successor's win to its first contact with the old leader. */
    private Optional<Long> absence() {
        // A node that has voted in vain no longer names the old leader when it times out again.
        return win.before(CAMPAIGN).takeWhile(event -> !event.is(Kind.WON))
                .filter(event -> timedOut.isPresent() && event.is(Kind.TIMED_OUT) && !event.peer().isEmpty())
                .findFirst()
                .flatMap(first -> win.after(LONGEST).takeWhile(event -> !event.is(Kind.FOLLOWER))
                        .filter(event -> event.is(Kind.CONTACT) && event.peer().equals(first.peer())).findFirst())
                .map(event -> event.time() - win.event().time());
    }

    /** Whether the leader, while it still ran and had its quorum, missed a follower or refused one its vote. */
    private boolean missedFollower() {
        return end.before(CAMPAIGN).takeWhile(event -> !event.is(Kind.WON, Kind.CONTACT))
                .anyMatch(event -> event.is(Kind.NO_CONTACT, Kind.HEARD)
                        && event.time() < end.event().time() - lease / 2);
    }
}
