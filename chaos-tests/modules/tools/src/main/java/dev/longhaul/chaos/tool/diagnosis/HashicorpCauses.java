package dev.longhaul.chaos.tool.diagnosis;

import static dev.longhaul.chaos.tool.diagnosis.Event.MILLI;
import static dev.longhaul.chaos.tool.diagnosis.Event.SECOND;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.Comparator;
import java.util.List;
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

    private final RaftCluster cluster;
    private final Handover handover;
    private final Place end;
    private final long lease;
    private final boolean leaseStated;
    /** The win of another node. */
    private final Optional<Place> successor;
    /** The successor's first timeout of this election. A transfer has none. */
    private final Optional<Event> timedOut;

    HashicorpCauses(RaftCluster cluster, Handover handover) {
        this.cluster = cluster;
        this.handover = handover;
        end = handover.end();
        lease = cluster.delays(end).timeout() / 2;
        leaseStated = cluster.statedTimeout(end).isPresent();
        successor = handover.win().filter(win -> win.node() != end.node());
        timedOut = successor.flatMap(win -> win.before(CAMPAIGN).takeWhile(event -> !event.is(Kind.FOLLOWER, Kind.WON))
                .filter(event -> event.is(Kind.TIMED_OUT)).findFirst());
    }

    Finding find() {
        if (end.event().is(Kind.QUORUM_LOST)) {
            return end.before(LATE).filter(event -> event.is(Kind.NO_CONTACT)).map(Event::length)
                    .min(Comparator.naturalOrder()).map(this::noticedAfter)
                    // A silence of more than three leases is logged only at debug level.
                    .orElseGet(() -> pause(3 * lease));
        }
        // A new process also begins as a follower, and its start may be missing from the log.
        boolean steppedDown = Stream.concat(end.before(LATE), end.after(2 * SECOND))
                .anyMatch(event -> event.is(Kind.STEPPED_DOWN));
        if (!steppedDown || handover.win().isEmpty()) {
            return Finding.UNKNOWN;
        }
        // Without pre-vote, a follower can depose a running leader. That leader then answers its successor at once.
        boolean missed = missedFollower();
        boolean preVote = handover.win().get().before(CAMPAIGN).anyMatch(event -> event.is(Kind.PRE_VOTE));
        long absence = successor.isEmpty() ? 0 : absence().orElse(-1L);
        if (timedOut.isPresent() && (preVote || absence >= (missed ? lease : lease / 4))) {
            return pause(2 * lease);
        }
        return !preVote && missed && absence >= 0 && absence < lease / 4 ? Finding.of(Cause.FOLLOWER) : Finding.UNKNOWN;
    }

    private Finding noticedAfter(long silence) {
        if (silence >= lease && silence <= lease + ON_TIME) {
            Followers followers = new Followers(cluster, handover);
            return followers.lostQuorum().orElseGet(() -> whileOthersWereUp(followers));
        }
        // A check on time under another lease would end near a step.
        return silence > lease + LATE && (leaseStated || silence % LEASE_STEP > 2 * ON_TIME)
                ? new Finding(Cause.PAUSE, silence, silence)
                : Finding.UNKNOWN;
    }

    private Finding whileOthersWereUp(Followers followers) {
        if (othersRan(followers)) {
            return silence(Cause.NETWORK);
        }
        return followers.areAllUp() && lostAllAtOnce() ? silence(Cause.SILENCE) : Finding.UNKNOWN;
    }

    private boolean othersRan(Followers followers) {
        boolean replacedWhileAway = timedOut.isPresent() && absence().map(length -> length >= lease / 4)
                .orElseGet(() -> successor.get().after(2 * lease).anyMatch(event -> event.is(Kind.NO_CONTACT)));
        return replacedWhileAway || !followers.sawExit() && followers.campaignedWithoutWin();
    }

    /** In a short silence, no follower logs anything, whether it ran or stood still. */
    private boolean lostAllAtOnce() {
        List<Event> silent = end.before(lease).filter(event -> event.is(Kind.NO_CONTACT)).toList();
        return silent.stream().map(Event::peer).distinct().count() >= cluster.members.count - 1
                && silent.stream().allMatch(event -> event.length() < 2 * lease);
    }

    /** The silence is over when the old leader wins, or gives up its campaign for the quorum's side. */
    private Finding silence(Cause cause) {
        // Without pre-vote, a neighbor that was cut off with it also ends its campaign.
        boolean alone = cluster.members.count <= 3;
        LongStream own = end.after(LONGEST).filter(event -> event.is(Kind.FOLLOWER, Kind.WON)).skip(1)
                .filter(event -> alone || event.is(Kind.WON)).limit(1)
                .mapToLong(event -> event.time() + event.error() - end.event().time() + lease);
        // The followers of a leader that only hears nothing keep it for one more lease.
        return new Finding(cause, lease,
                LongStream.concat(own, longest().map(most -> most + lease)).min().orElse(0));
    }

    private Finding pause(long shortest) {
        long seen = timedOut.map(event -> successor.get().time() - event.time() - event.error() + 2 * lease).orElse(0L);
        long least = Math.max(shortest, absence().filter(length -> length >= lease).isPresent() ? seen : 0);
        return new Finding(Cause.PAUSE, least, longest().map(most -> Math.max(least, most)).findAny().orElse(0));
    }

    /** The successor first timed out at most six leases into the silence, and later reached the old leader. */
    private LongStream longest() {
        return absence().stream().mapToLong(length -> length + successor.get().time()
                + successor.get().event().error() - firstTimeout().get().time() + 6 * lease);
    }

    /** A node that has voted for a loser no longer names the old leader when it times out again. */
    private Optional<Event> firstTimeout() {
        if (timedOut.isEmpty()) {
            return Optional.empty();
        }
        return successor.orElseThrow().before(CAMPAIGN).takeWhile(event -> !event.is(Kind.WON))
                .filter(event -> event.is(Kind.TIMED_OUT) && !event.peer().isEmpty()).findFirst();
    }

    /** The time from the successor's win to its first contact with the old leader. */
    private Optional<Long> absence() {
        return firstTimeout()
                .flatMap(first -> successor.get().after(LONGEST).takeWhile(event -> !event.is(Kind.FOLLOWER))
                        .filter(event -> event.is(Kind.CONTACT) && event.peer().equals(first.peer())).findFirst())
                .map(event -> event.time() - successor.get().time());
    }

    /** Whether the leader, while it still ran and had its quorum, missed a follower or refused one its vote. */
    private boolean missedFollower() {
        return end.before(CAMPAIGN).takeWhile(event -> !event.is(Kind.WON, Kind.CONTACT))
                .anyMatch(event -> event.is(Kind.NO_CONTACT, Kind.HEARD)
                        && event.time() < end.event().time() - lease / 2);
    }
}
