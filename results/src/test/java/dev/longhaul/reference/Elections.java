package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** "Elections" in methodology.md. */
final class Elections {
    private final Cluster cluster;
    private final Leaders leaders;

    /** A stretch of steady state. */
    private record Period(long from, long to) {}

    Elections(Cluster cluster) {
        this.cluster = cluster;
        leaders = new Leaders(cluster);
    }

    /** Counts the elections that opened in steady state. */
    Value count() {
        Value count = Value.exactly(0);
        for (long opened : openings()) {
            if (contains(faultFree(), opened) && !isDoubtful(opened)) {
                count = count.plus(Value.exactly(1));
            } else if (contains(faultFree(), opened) || contains(betweenFaults(), opened)) {
                count = count.plus(Value.between(0, 1));
            }
        }
        return count;
    }

    private static boolean contains(List<Period> periods, long t) {
        return periods.stream().anyMatch(period -> period.from <= t && t < period.to);
    }

    /** Returns the length of the steady state. */
    Value observed() {
        return Value.between(length(faultFree()), length(faultFree()) + length(betweenFaults()));
    }

    private static long length(List<Period> periods) {
        return periods.stream().mapToLong(period -> period.to - period.from).sum();
    }

    /** The time from a recovery until the next fault counts as far as probes ran, and once the cluster has settled. */
    private List<Period> betweenFaults() {
        long lastProbe = cluster.probes().stream().mapToLong(Line::t).max().orElse(0);
        return cluster.trials().stream().filter(trial -> trial.flag("valid") && trial.phase("live") > 0).map(trial -> {
            long live = trial.phase("live");
            return new Period(live, cluster.faults().stream().mapToLong(Line::t).filter(t -> t > live).min()
                    .orElse(Math.max(live, lastProbe)));
        }).toList();
    }

    /** Returns the parts of trials that always count. */
    private List<Period> faultFree() {
        List<Period> periods = new ArrayList<>();
        for (Line trial : cluster.trials()) {
            boolean counts = trial.flag("valid") || trial.is("cause", "leader_changed");
            boolean imprecise = !cluster.hasTargets()
                    && 10 * Cluster.linkError(trial) > cluster.timeouts().number("min");
            if (!counts || imprecise || trial.texts("suites").contains("Maintenance")
                    || trial.is("kind", "cold_start", "catch_up", "replace", "restore")) {
                continue;
            }
            if (trial.is("outcome", "failed_to_start")) {
                long end = trial.phase("to") > 0 ? trial.phase("to") : trial.phase("end");
                periods.add(new Period(Math.max(trial.phase("calibrated"), trial.phase("healed")), end));
            } else if (trial.is("kind", "quiet", "writes")) {
                periods.add(window(trial));
            } else {
                cluster.fault(trial)
                        .ifPresent(fault -> periods.add(new Period(trial.phase("warm"),
                                trial.is("backend", "installation")
                                        ? Math.min(fault.number("planned"), fault.t())
                                        : fault.t())));
            }
        }
        return periods.stream().filter(period -> period.from > 0 && period.to > period.from).toList();
    }

    /** A product's write latency trial counts from its first write. */
    private Period window(Line trial) {
        long from = trial.phase("from");
        Line cell = trial.object("cell");
        boolean builtIn = cell.text("system").matches("(longhaul.*)?") || !cell.text("timers_of").isEmpty();
        if (trial.is("kind", "writes") && !builtIn) {
            from = cluster.history().stream().filter(line -> line.is("trial", trial.text("trial"))).mapToLong(Line::t)
                    .reduce(from, Math::min);
        }
        return new Period(from, trial.phase("to"));
    }

    /** Returns when each election opened. */
    private TreeSet<Long> openings() {
        TreeSet<Long> openings = new TreeSet<>();
        Leaders.Leader last = leaders.recognized().get(0);
        while (true) {
            Optional<Leaders.Leader> next = leaders.successor(last.t() + 1);
            Optional<Long> candidacy = candidacy(last, next.map(Leaders.Leader::t).orElse(Long.MAX_VALUE));
            if (next.isEmpty()) {
                candidacy.ifPresent(openings::add);
                return openings;
            }
            openings.add(candidacy.orElse(endOf(last)));
            last = next.get();
        }
    }

    private Optional<Long> candidacy(Leaders.Leader last, long until) {
        return cluster.events().stream().filter(event -> event.is("role", "Candidate"))
                .filter(event -> event.number("term") > last.term() && event.t() >= last.t() && event.t() <= until)
                .map(Line::t).findFirst();
    }

    private long endOf(Leaders.Leader leader) {
        return leaders.recognized().get(leaders.recognized().indexOf(leader) + 1).t();
    }

    /** Without a leader before it, or soon after a heal or a stall, the manual may excuse an election. */
    private boolean isDoubtful(long opened) {
        boolean mayBeFailback = cluster.faults().stream().map(fault -> opened - fault.number("heal_begun"))
                .anyMatch(since -> since > 0 && since < 30 * Cluster.SECOND);
        return leaders.lastBefore(opened).node() < 0 || mayBeFailback || followsStall(opened) || followsStart(opened)
                || mayFollowMove(opened);
    }

    private boolean followsStart(long opened) {
        return cluster.events().stream().filter(event -> event.is("event", "up")).map(up -> opened - up.t())
                .anyMatch(since -> since >= 0 && since <= 2 * Cluster.SECOND);
    }

    /** A move may explain a trial's first election, if it measures writes or another election came just before it. */
    private boolean mayFollowMove(long opened) {
        long start = faultFree().stream().mapToLong(Period::from).filter(from -> from <= opened).max().orElse(opened);
        List<Line> begun = cluster.trials().stream().filter(trial -> trial.t() <= opened).toList();
        long lastEnd = begun.size() < 2 ? 0 : begun.get(begun.size() - 2).phase("end");
        long before = Optional.ofNullable(openings().lower(opened)).orElse(-1L);
        return before < start && (before >= lastEnd || begun.getLast().is("kind", "writes"));
    }

    /** Any stall from two timeouts and a second before the end of the last leadership may explain an election. */
    private boolean followsStall(long opened) {
        long lost = cluster.events().stream().filter(event -> event.is("role", "Follower", "PreCandidate"))
                .filter(event -> event.t() > leaders.lastBefore(opened).t() && event.t() < opened)
                .filter(event -> event.number("node") == leaders.lastBefore(opened).node()).mapToLong(Line::t).min()
                .orElse(opened);
        long earliest = lost - 2 * cluster.timeouts().number("max") - Cluster.SECOND;
        return cluster.events().stream().anyMatch(event -> event.is("event", "stall") && event.t() <= opened
                && event.t() + event.number("length") >= earliest);
    }
}
