package dev.longhaul.results.figure.trial;

import dev.longhaul.results.figure.election.DualLeader;
import dev.longhaul.results.figure.election.Election;
import dev.longhaul.results.figure.election.Observation;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Role;
import dev.longhaul.results.record.RunEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** When each service of a Compose project claimed leadership, according to the leader polls. */
public final class LeaderClaims {
    /** Services are polled every 100 ms and not at the same instant, so a clean handover can look like an overlap. */
    static final long POLLING_ERROR = 200_000_000;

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
        claims.sort(Comparator.comparingLong(claim -> claim.span().from()));
    }

    public boolean isEmpty() {
        return claims.isEmpty();
    }

    /** Returns the start of each claim, in order. Longhaul numbers them, in place of terms. */
    List<Observation.Recognised> leaders() {
        return IntStream.range(0, claims.size()).mapToObj(
                at -> new Observation.Recognised(claims.get(at).span().from(), claims.get(at).node(), at + 1)).toList();
    }

    /** Returns an election for each claim by another service than the previous one. */
    List<Election> elections(String cluster) {
        List<Election> elections = new ArrayList<>();
        for (int at = 1; at < claims.size(); at++) {
            Claim previous = claims.get(at - 1);
            Claim next = claims.get(at);
            if (next.node() != previous.node()) {
                long time = next.span().from();
                elections.add(new Election(cluster, time, time, next.node(), previous.node(), at + 1, at + 1,
                        Election.Class.SPURIOUS));
            }
        }
        return elections;
    }

    /** Returns the periods up to {@code end} in which two services both claimed leadership, in order. */
    List<DualLeader> overlaps(String cluster, long end) {
        List<DualLeader> overlaps = new ArrayList<>();
        for (int later = 1; later < claims.size(); later++) {
            Claim next = claims.get(later);
            for (int earlier = 0; earlier < later; earlier++) {
                Claim old = claims.get(earlier);
                long to = Math.min(end, Math.min(old.span().to(), next.span().to()));
                if (to - next.span().from() > POLLING_ERROR) {
                    overlaps.add(new DualLeader(cluster, next.span().from(), to,
                            List.of(new DualLeader.NodeTerm(old.node(), earlier + 1),
                                    new DualLeader.NodeTerm(next.node(), later + 1)),
                            false));
                }
            }
        }
        return overlaps;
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
}
