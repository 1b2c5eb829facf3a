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
    Value count(boolean onlySpurious) {
        Value count = Value.exactly(0);
        for (long opened : openings()) {
            boolean steady = steadyState().stream().anyMatch(period -> period.from <= opened && opened < period.to);
            if (steady && !(onlySpurious && isNecessary(opened))) {
                count = count.plus(followsStall(opened) ? Value.between(0, 1) : Value.exactly(1));
            }
        }
        return count;
    }

    /** Returns the length of the steady state. */
    long observed() {
        return steadyState().stream().mapToLong(period -> period.to - period.from).sum();
    }

    private List<Period> steadyState() {
        List<Period> periods = new ArrayList<>();
        for (Line trial : cluster.trials()) {
            boolean imprecise = !cluster.hasTargets()
                    && 10 * Cluster.linkError(trial) > cluster.timeouts().number("min");
            if (!trial.flag("valid") || imprecise || trial.texts("suites").contains("Maintenance")
                    || trial.is("kind", "cold_start", "catch_up", "replace", "restore")) {
                continue;
            }
            if (trial.is("outcome", "failed_to_start")) {
                long end = trial.phase("to") > 0 ? trial.phase("to") : trial.phase("end");
                periods.add(new Period(Math.max(trial.phase("calibrated"), trial.phase("healed")), end));
            } else if (trial.is("kind", "quiet", "writes")) {
                periods.add(new Period(trial.phase("from"), trial.phase("to")));
            } else {
                cluster.fault(trial).ifPresent(fault -> periods.add(new Period(trial.phase("warm"), fault.t())));
            }
        }
        return periods.stream().filter(period -> period.from > 0 && period.to > period.from).toList();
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

    /** No fault is active in steady state, so only the absence or the exit of a leader makes an election necessary. */
    private boolean isNecessary(long opened) {
        Leaders.Leader last = leaders.lastBefore(opened);
        return last.node() < 0 || cluster.events().stream().anyMatch(event -> event.is("event", "down")
                && event.number("node") == last.node() && event.t() >= last.t() && event.t() <= opened);
    }

    /** The manual says "just before", so any stall within a timeout and a second may explain an election. */
    private boolean followsStall(long opened) {
        long earliest = opened - cluster.timeouts().number("max") - Cluster.SECOND;
        return cluster.events().stream().anyMatch(event -> event.is("event", "stall") && event.t() <= opened
                && event.t() + event.number("length") >= earliest);
    }
}
