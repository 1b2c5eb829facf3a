package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import dev.longhaul.chaos.tool.diagnosis.Period.End;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the periods without an active node of OpenBao or Vault, on storage that has a lock in place of Raft. */
final class LockPeriods {
    /** In a longer time, a node without a log may have been active. */
    private static final long FAILOVER = 120 * Event.SECOND;
    /** The lines of one loss are this close. */
    private static final long TEARDOWN = 5 * Event.SECOND;

    /** @param since when the node had become active, if its log shows that */
    private record Loss(Place place, Optional<Long> since) {
        Finding finding() {
            return Finding.of(switch (place.event().kind()) {
                case TRANSFER, STOPPING -> Cause.PLANNED;
                case UNSEALED -> Cause.RESTART;
                default -> Cause.UNKNOWN;
            });
        }

        /** A paused or killed node logs its loss after its successor's line. */
        boolean mayPrecede(Place active) {
            boolean later = active.node() == place.node()
                    ? active.index() > place.index()
                    : active.time() > since.orElse(place.time() - FAILOVER);
            return later && active.time() < place.time() + FAILOVER;
        }
    }

    private final Members members;
    private final List<Place> acquisitions = new ArrayList<>();
    private final List<Loss> losses = new ArrayList<>();

    LockPeriods(Members members) {
        this.members = members;
        members.nodes.forEach(this::read);
        acquisitions.sort(Comparator.comparingLong(Place::time));
        losses.sort(Comparator.comparingLong(loss -> loss.since.orElse(loss.place.time())));
    }

    /** Whether the logs have lines about the lock, but none of Raft. */
    static boolean applies(List<NodeLog> nodes) {
        return nodes.stream().flatMap(node -> node.events.stream()).allMatch(event -> event.is(Kind.ACTIVE,
                Kind.UNSEALED, Kind.STEPPED_DOWN, Kind.TRANSFER, Kind.STOPPING, Kind.BREAK))
                && nodes.stream().anyMatch(
                        node -> node.next(-1, Kind.ACTIVE, Kind.STEPPED_DOWN, Kind.TRANSFER) < node.events.size());
    }

    private void read(NodeLog node) {
        Optional<Long> since = Optional.empty();
        for (int at = 0; at < node.events.size(); at++) {
            Place place = new Place(node, at);
            boolean firstLine = place.event().is(Kind.STEPPED_DOWN, Kind.TRANSFER)
                    && place.before(TEARDOWN)
                            .noneMatch(event -> event.is(Kind.STEPPED_DOWN, Kind.TRANSFER, Kind.STOPPING));
            if (place.event().is(Kind.ACTIVE)) {
                acquisitions.add(place);
            } else if (firstLine || since.isPresent() && !place.event().is(Kind.BREAK)) {
                losses.add(new Loss(place, since));
            }
            since = place.event().is(Kind.ACTIVE) ? Optional.of(place.time()) : Optional.empty();
        }
    }

    History history() {
        List<Period> periods = new ArrayList<>();
        List<Loss> open = new ArrayList<>(losses);
        Optional<Place> previous = Optional.empty();
        for (Place active : acquisitions) {
            Optional<Loss> loss = open.stream().filter(one -> one.mayPrecede(active)).findFirst();
            loss.ifPresent(open::remove);
            boolean started = active.before(FAILOVER).anyMatch(event -> event.is(Kind.UNSEALED));
            if (loss.isPresent() || previous.isPresent() || !started) {
                periods.add(elected(active, loss, previous));
            }
            previous = Optional.of(active);
        }
        open.forEach(loss -> periods.add(withoutSuccessor(loss)));
        periods.sort(Comparator.comparingLong(Period::time));
        return History.of(periods, previous.isPresent());
    }

    private Period elected(Place active, Optional<Loss> loss, Optional<Place> previous) {
        Finding finding = loss.map(Loss::finding).orElse(Finding.UNKNOWN);
        long start = Math.min(active.time(), loss.map(one -> one.place.time()).orElse(active.time()));
        long seen = active.time() - start;
        // Only a node that gives up the lock logs that at once.
        Bounds length = finding.cause() == Cause.PLANNED ? Bounds.between(seen, seen) : Bounds.atLeast(seen);
        String oldLeader = loss.map(Loss::place).or(() -> previous).map(place -> place.node().name).orElse("");
        return new Period(start, length, End.elected(active.time(), 0), oldLeader, List.of(), finding);
    }

    /** A standby logs nothing about the active node, and no log says how many nodes there are. */
    private Period withoutSuccessor(Loss loss) {
        long start = loss.place.time();
        return new Period(start, Bounds.NONE, End.UNSEEN, loss.place.node().name,
                members.missing("", start, End.UNSEEN, loss.finding()), loss.finding());
    }
}
