package dev.longhaul.reference;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** "Split-brain" in methodology.md. */
final class SplitBrains {
    /** Polls and clocks blur the moment at which a role changed. */
    private static final long BLUR = 250_000_000;

    private final Cluster cluster;
    private final Leaders leaders;
    private final List<Line> served;

    SplitBrains(Cluster cluster) {
        this.cluster = cluster;
        leaders = new Leaders(cluster);
        served = Stream.concat(cluster.operations().stream(), cluster.probes().stream()).filter(Line::ok).toList();
    }

    /** Returns the longest time from a successor's claim until the last answer of the leader before it. */
    Value longest() {
        Value longest = Value.exactly(0);
        List<Leaders.Claims> claims = leaders.claims();
        for (int at = 1; at < claims.size(); at++) {
            List<Integer> before = claims.get(at - 1).nodes();
            long since = claims.get(at).t();
            if (claims.get(at).nodes().size() > 1) {
                long until = at + 1 < claims.size() ? claims.get(at + 1).t() : Long.MAX_VALUE;
                longest = longest
                        .max(lastAnswer(since, until, request -> before.contains((int) request.number("node"))));
            }
        }
        for (Line fault : cluster.faults()) {
            longest = longest.max(withoutRole(fault));
        }
        return longest;
    }

    /** A node without the role answers as leader only if it acknowledges writes behind a partition. */
    private Value withoutRole(Line fault) {
        if (!fault.is("kind", "cut_off") || !leaders.hitsLeader(fault)) {
            return Value.exactly(0);
        }
        List<Integer> isolated = fault.nodes("nodes");
        return leaders.claims().stream().filter(claim -> claim.t() > fault.t() && !isolated.containsAll(claim.nodes()))
                .findFirst()
                .map(successor -> lastAnswer(successor.t(), fault.number("heal_begun"),
                        request -> isolated.contains((int) request.number("node")) && isWrite(request)))
                .orElse(Value.exactly(0));
    }

    private static boolean isWrite(Line request) {
        return request.is("op", "put") || request.text("kind").endsWith("write");
    }

    /** The successor is recognized some time after its claim, and a read may follow the last write. */
    private Value lastAnswer(long since, long until, Predicate<Line> atOldLeader) {
        List<Line> answered = served.stream().filter(request -> request.end() > since && request.t() < until)
                .filter(atOldLeader).toList();
        if (answered.isEmpty()) {
            return Value.between(0, until > since ? Math.min(until - since, 2 * BLUR) : 0);
        }
        long certain = answered.stream().filter(request -> request.end() < until - BLUR).mapToLong(Line::t).max()
                .orElse(since);
        long latest = answered.stream().mapToLong(Line::end).max().orElseThrow();
        boolean valid = cluster.trials().stream()
                .anyMatch(trial -> trial.flag("valid") && trial.t() <= since && since < trial.phase("end"));
        return Value.between(valid ? Math.max(0, certain - since - 2 * BLUR) : 0, latest - since + 2 * BLUR);
    }
}
