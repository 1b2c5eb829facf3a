package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When a Raft cluster lost its working leader. The old leader and the followers each notice that after a delay, which
 * the timers bound.
 */
final class RaftLength {
    /**
     * A line that shows the loss.
     *
     * @param delay how long after the loss it was written
     */
    private record Sign(Event event, Bounds delay) {
        long latest() {
            return event.time() + event.error() - delay.shortest();
        }

        long earliest() {
            return event.time() - delay.longest();
        }
    }

    private final RaftCluster cluster;
    private final Finding finding;
    private final Optional<Place> win;
    private final RaftCluster.Delays delays;
    private final List<Sign> signs;

    /**
     * @param near any event of that time, for the timers
     * @param since the previous election
     * @param until the next one, or the time up to which the followers' campaigns count
     */
    RaftLength(RaftCluster cluster, Optional<Tenure> tenure, Finding finding, Optional<Place> win, Place near,
            long since,
            long until) {
        this.cluster = cluster;
        this.finding = finding;
        this.win = win;
        delays = cluster.delays(near);
        List<Sign> found = Stream.concat(tenure.flatMap(this::leadersSign).stream(),
                followersSign(tenure, since, until).stream()).toList();
        signs = found.isEmpty() ? List.of(new Sign(near.event(), Bounds.NONE)) : found;
    }

    private Optional<Sign> leadersSign(Tenure tenure) {
        return tenure.loss().map(loss -> new Sign(loss, switch (finding.cause()) {
            case PLANNED, DISK_ERROR, FOLLOWER -> Bounds.between(0, loss.time() - tenure
                    .last(Kind.STOPPING, Kind.TRANSFER, Kind.WRITE_FAILED)
                    .filter(order -> loss.time() - order.time() < RaftPeriods.TRANSFER).orElse(loss).time());
            case PAUSE ->
                finding.gap().shortest() == finding.gap().longest() ? withHeartbeat(finding.gap()) : Bounds.NONE;
            case NETWORK, QUORUM -> delays.leader();
            default -> loss.is(Kind.QUORUM_LOST) ? Bounds.atLeast(delays.leader().shortest()) : Bounds.NONE;
        }));
    }

    /** A gap counts from the last heartbeat before the fault. */
    private Bounds withHeartbeat(Bounds gap) {
        return Bounds.between(gap.shortest() - delays.timeout() / 5, gap.longest());
    }

    /** The timeout that left the old leader without a quorum. An earlier one may be that of a partitioned follower. */
    private Optional<Sign> followersSign(Optional<Tenure> tenure, long since, long until) {
        List<Event> timeouts = cluster.nodes.stream().filter(node -> tenure.filter(own -> own.node() == node).isEmpty())
                .flatMap(node -> timeout(node, since, until).stream()).sorted(Comparator.comparingLong(Event::time))
                .toList();
        if (timeouts.isEmpty()) {
            return Optional.empty();
        }
        Event decisive = timeouts.get(Math.clamp(cluster.blocking(until), 1, timeouts.size()) - 1);
        // Followers also give up their leader when it hands over. They keep one that hears nothing until it steps down.
        long deaf = tenure.isPresent() && finding.cause() != Cause.UNKNOWN ? 0 : delays.leader().longest();
        Bounds delay = Bounds.between(hasTimedOut() ? delays.follower().shortest() : 0,
                delays.follower().longest() + deaf);
        boolean ordered = finding.cause() == Cause.PLANNED || finding.cause() == Cause.FOLLOWER;
        return ordered ? Optional.empty() : Optional.of(new Sign(decisive, delay));
    }

    private boolean hasTimedOut() {
        return !cluster.etcd || finding.cause() != Cause.UNKNOWN || win.isEmpty() || win.get()
                .before(delays.follower().longest()).anyMatch(event -> event.is(Kind.CAMPAIGN));
    }

    /** When a node last gave up a leader, unless it found one again well before the end. */
    private Optional<Event> timeout(NodeLog node, long since, long until) {
        Optional<Event> lost = node.between(since, until + Event.SECOND / 10).reversed().stream()
                .filter(event -> event.is(Kind.LOST, Kind.TIMED_OUT) && !event.peer().isEmpty()).findFirst();
        long settled = until - delays.follower().longest();
        return lost.filter(event -> event.time() >= settled || cluster.campaign(node, settled).isPresent());
    }

    /** By this time the period had begun. */
    long start() {
        long start = signs.stream().mapToLong(Sign::latest).min().orElseThrow();
        return Math.min(start, win.map(Place::time).orElse(start));
    }

    Bounds length(Period.Outcome outcome) {
        if (outcome == Period.Outcome.ONGOING) {
            return Bounds.atLeast(cluster.last - start());
        }
        // Without the winner's own line, the period may have ended long before a node learned of that.
        long least = signs.stream().filter(sign -> !sign.event.is(Kind.QUORUM_LOST) || finding.cause() != Cause.PAUSE)
                .mapToLong(sign -> sign.delay.shortest()).max().orElse(0);
        if (win.isEmpty()) {
            return Bounds.atLeast(Math.min(least, delays.follower().shortest()));
        }
        Event won = win.get().event();
        long shortest = won.time() - start();
        if (!won.is(Kind.WON)) {
            shortest = Math.min(shortest, Math.min(least, delays.follower().shortest()));
        }
        long[] earliest = signs.stream().filter(sign -> sign.delay.isBounded()).mapToLong(Sign::earliest).sorted()
                .toArray();
        return earliest.length == 0
                ? Bounds.atLeast(shortest)
                : Bounds.between(shortest, won.time() + won.error() - earliest[0]);
    }
}
