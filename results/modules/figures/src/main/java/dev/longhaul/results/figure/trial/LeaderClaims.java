package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** When each service of a Compose project claimed leadership, according to the leader polls. */
public final class LeaderClaims {
    /** Services are polled every 100 ms and not at the same instant, so a clean handover can look like an overlap. */
    private static final long POLLING_ERROR = 200_000_000;

    private record Claim(int node, Span span) {}

    private final List<Claim> claims = new ArrayList<>();

    /** @param events of one cluster, in order of time */
    public LeaderClaims(List<RunEvent> events) {
        Map<Integer, Long> since = new TreeMap<>();
        for (RunEvent event : events) {
            if (event instanceof RunEvent.RoleChanged change && change.role() == Role.Leader) {
                since.putIfAbsent(event.node(), event.t());
            } else if ((event instanceof RunEvent.RoleChanged || event instanceof RunEvent.Down)
                    && since.containsKey(event.node())) {
                claims.add(new Claim(event.node(), new Span(since.remove(event.node()), event.t())));
            }
        }
        since.forEach((node, from) -> claims.add(new Claim(node, new Span(from, Long.MAX_VALUE))));
    }

    public boolean isEmpty() {
        return claims.isEmpty();
    }

    /** Returns the nodes that claimed leadership just before a fault. */
    public List<Integer> before(FaultRecord fault) {
        return claims.stream().filter(claim -> claim.span().contains(fault.t() - 1)).map(Claim::node).sorted().toList();
    }

    /** Returns the time until a node outside the fault claimed leadership, if the fault hit every leader. */
    public Sample timeToLeader(FaultRecord fault, Span window) {
        if (before(fault).isEmpty() || !fault.nodes().containsAll(before(fault))) {
            return Sample.EMPTY;
        }
        OptionalLong next = claims.stream().filter(claim -> !fault.nodes().contains(claim.node()))
                .mapToLong(claim -> claim.span().from()).filter(t -> t >= fault.t() && t <= window.to()).min();
        return next.isPresent()
                ? Sample.of(LongStream.of(Math.max(0, next.getAsLong() - window.from())))
                : Sample.of(LongStream.empty(), LongStream.of(window.length()));
    }

    /** Returns the longest time within a window for which two nodes both claimed leadership. */
    public long splitBrain(Span window) {
        long longest = 0;
        for (Claim first : claims) {
            for (Claim second : claims) {
                long from = Math.max(window.from(), Math.max(first.span().from(), second.span().from()));
                long to = Math.min(window.to(), Math.min(first.span().to(), second.span().to()));
                longest = first.node() == second.node() ? longest : Math.max(longest, to - from);
            }
        }
        return longest > POLLING_ERROR ? longest : 0;
    }
}
