package dev.longhaul.chaos.tool.diagnosis;

import dev.longhaul.chaos.tool.diagnosis.Event.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The time in which the logs would have shown every election.
 *
 * @param limit why that is less than the time of the logs
 * @param from equal to {@code to} if there is no such time
 */
public record Coverage(Limit limit, long from, long to) {
    /** Logs whose starts differ by less than one part in this many count as even. */
    private static final int EVEN = 20;

    /** What keeps the logs from showing every election. */
    public enum Limit {
        NONE,
        /** The logs begin or end at different times. */
        UNEVEN,
        /** A log is missing, or the logs do not show how a period ended. */
        MISSING,
        /** The log level hides the wins. */
        LEVEL,
        /** Lines with the words of an election gave no event. */
        UNREAD
    }

    static Coverage none(Limit limit) {
        return new Coverage(limit, 0, 0);
    }

    /** Every member of etcd logs each new leader, so one log is enough, unless its node was away for whole terms. */
    static Coverage ofAnyLog(List<Period> periods, long first, long last) {
        boolean unseen = periods.stream().anyMatch(period -> period.is(Period.Outcome.UNSEEN));
        boolean skipped = IntStream.range(1, periods.size()).anyMatch(at -> !periods.get(at).missing().isEmpty()
                && periods.get(at).end().term() > periods.get(at - 1).end().term() + 1);
        return unseen || skipped ? none(Limit.MISSING) : new Coverage(Limit.NONE, first, last);
    }

    /** Only the winner logs an election. So either all nodes have logs, or each leader's log leads to the next one. */
    static Coverage ofAllLogs(Members members, List<Period> periods, long first, long last) {
        long lastHole = periods.stream().filter(Coverage::isHole).mapToLong(Period::time).max().orElse(Long.MIN_VALUE);
        long allLogs = members.haveLogs()
                ? members.nodes.stream().mapToLong(node -> node.first).max().orElseThrow()
                : Long.MAX_VALUE;
        long firstLeader = members.nodes.stream().flatMap(node -> node.earliest(Long.MIN_VALUE, leading()).stream())
                .mapToLong(Event::time).min().orElse(Long.MAX_VALUE);
        long from = lastHole == Long.MIN_VALUE ? Math.min(allLogs, firstLeader) : Math.max(allLogs, lastHole);
        long to = periods.stream().mapToLong(Period::time).reduce(end(members, periods, last), Math::max);
        if (from >= to) {
            return none(from == allLogs && members.haveLogs() ? Limit.UNEVEN : Limit.MISSING);
        }
        Coverage covered = new Coverage(Limit.UNEVEN, from, to);
        // A first leader whose win ends no period is that of the initialization.
        long uncovered = (from == firstLeader ? 0 : from - first) + last - to;
        boolean even = uncovered <= (last - first) / EVEN && periods.stream().allMatch(covered::includes);
        return even ? new Coverage(Limit.NONE, first, last) : covered;
    }

    private static Kind[] leading() {
        return new Kind[]{Kind.WON, Kind.RENEWED, Kind.ACTIVE};
    }

    private static boolean isHole(Period period) {
        return period.is(Period.Outcome.UNSEEN) || !period.missing().isEmpty();
    }

    /** The last leader's log would show its loss. Without a known leader, it could be any node's. */
    private static long end(Members members, List<Period> periods, long last) {
        if (!periods.isEmpty() && periods.getLast().is(Period.Outcome.ONGOING)) {
            return last;
        }
        Optional<NodeLog> leader = members.nodes.stream().filter(node -> lastLed(node) > Long.MIN_VALUE)
                .max(Comparator.comparingLong(Coverage::lastLed));
        return leader.map(node -> node.last)
                .orElseGet(() -> members.nodes.stream().mapToLong(node -> node.last).min().orElseThrow());
    }

    private static long lastLed(NodeLog node) {
        return node.latest(Long.MAX_VALUE, leading()).map(Event::time).orElse(Long.MIN_VALUE);
    }

    public boolean isEmpty() {
        return limit != Limit.NONE && from == to;
    }

    public boolean includes(Period period) {
        return limit == Limit.NONE || period.time() > from && period.time() <= to;
    }
}
