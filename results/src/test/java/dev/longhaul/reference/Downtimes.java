package dev.longhaul.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** "Downtime" in probes.md, and "Write downtime" in methodology.md, for one trial with a fault. */
final class Downtimes {
    private static final long AFTER_HEAL = 30 * Cluster.SECOND;
    /** A probe that is this much slower than the slowest one before the fault has certainly hung. */
    private static final long HANG = 2 * Cluster.SECOND;
    private static final int CERTAIN_RECOVERY = 100;

    private final Cluster cluster;
    private final Line trial;
    private final Line fault;
    private final long start;
    private final boolean probed;
    private final long usualLatency;

    /** From when a request was due, or from the fault, until the first success of that request or a later one. */
    private record Wait(Line request, long from, long to, boolean served) {}

    Downtimes(Cluster cluster, Line trial, Line fault) {
        this.cluster = cluster;
        this.trial = trial;
        this.fault = fault;
        start = fault.number("in_effect");
        probed = cluster.probes().stream().anyMatch(probe -> probe.is("trial", trial.text("trial"))
                && probe.is("kind", "write", "overwrite", "read") && probe.t() >= start);
        usualLatency = cluster.probes().stream().filter(probe -> probe.t() > start - 5 * Cluster.SECOND)
                .filter(probe -> probe.end() < start && probe.ok() && probe.is("kind", "write", "read"))
                .mapToLong(probe -> probe.end() - probe.t()).max().orElse(0);
    }

    /** Returns the longest outage of any connected region. */
    Optional<Value> longest(boolean writes) {
        List<Line> requests = probed ? probes(writes) : workload(writes);
        boolean recovered = endedByRecovery();
        return requests.stream().filter(request -> !cluster.isolates(fault, request.text("client")))
                .collect(Collectors.groupingBy(request -> request.text("client"))).values().stream()
                .map(own -> ofRegion(own, recovered)).reduce(Value::max);
    }

    private List<Line> probes(boolean writes) {
        long nextFault = cluster.faults().stream().filter(other -> !other.is("trial", trial.text("trial")))
                .mapToLong(Line::t).filter(t -> t > start).min().orElse(Long.MAX_VALUE);
        return cluster.probes().stream()
                .filter(probe -> writes ? probe.is("kind", "write", "overwrite") : probe.is("kind", "read", "old_read"))
                .filter(probe -> !probe.is("result", "skipped") && probe.t() >= start)
                .filter(probe -> probe.t() <= trial.phase("end") + AFTER_HEAL && probe.end() < nextFault).toList();
    }

    private List<Line> workload(boolean writes) {
        return cluster.operations().stream()
                .filter(operation -> writes ? operation.writes() : operation.is("op", "get"))
                .filter(operation -> operation.is("trial", trial.text("trial")) && operation.t() >= start).toList();
    }

    /** Returns whether Longhaul healed the fault because writes had resumed, and not because time was up. */
    private boolean endedByRecovery() {
        if (trial.is("outcome", "censored") || probed && trial.phase("to") - start >= trial.number("cap")) {
            return false;
        }
        return (probed ? probes(true) : workload(true)).stream()
                .anyMatch(write -> write.ok() && write.end() <= trial.phase("to"));
    }

    private Value ofRegion(List<Line> requests, boolean recovered) {
        long end = Long.MAX_VALUE;
        if (!probed) {
            end = trial.phase(recovered ? "end" : "to");
        }
        List<Wait> waits = waits(requests, end);
        Lateness lateness = new Lateness(cluster, requests.get(0).text("client"), probed);
        Value longest = Value.exactly(0);
        for (Wait wait : waits) {
            boolean first = wait == waits.get(0);
            long length = wait.to - wait.from;
            boolean mayBeInFlight = !wait.served && !first && length < Cluster.SECOND;
            boolean hidden = !probed && !wait.served && length <= longest.high();
            if (mayBeInFlight || hidden) {
                continue;
            }
            long proven = lateness.provenUntil(wait.from, wait.to) - wait.from;
            boolean untilHeal = wait.from <= trial.phase("to") - Cluster.SECOND && wait.to >= trial.phase("to");
            boolean censored = !wait.served || untilHeal && !recovered;
            longest = longest.max(new Value(isOutage(wait, first) ? proven : 0, length, censored, false));
        }
        boolean mostlyLate = waits.stream()
                .anyMatch(wait -> 2 * (lateness.provenUntil(wait.from, wait.to) - wait.from) < wait.to - wait.from);
        boolean overloaded = probed && waits.stream().anyMatch(wait -> isLong(wait) && overlapsOverload(wait));
        return longest.max(probed ? partialOutage(waits) : Value.exactly(0)).omissibleIf(mostlyLate || overloaded);
    }

    private List<Wait> waits(List<Line> requests, long end) {
        List<Wait> waits = new ArrayList<>();
        for (int i = 0; i < requests.size() && requests.get(i).t() < end; i++) {
            long from = i == 0 ? start : requests.get(i).t();
            long served = requests.subList(i, requests.size()).stream().filter(Line::ok).mapToLong(Line::end).min()
                    .orElse(Long.MAX_VALUE);
            long stopped = end < Long.MAX_VALUE ? end : requests.get(requests.size() - 1).t();
            boolean over = served < end;
            waits.add(new Wait(requests.get(i), from, over ? served : stopped, over));
        }
        return waits;
    }

    /** A brief wait of a probe may be mere latency or a background error, except after a leader failure. */
    private boolean isOutage(Wait wait, boolean first) {
        if (!probed || first && !cluster.hasTargets()) {
            return true;
        }
        boolean healed = wait.from > trial.phase("to");
        return isLong(wait) && !(healed && overlapsOverload(wait));
    }

    private boolean isLong(Wait wait) {
        return wait.to - wait.from > HANG + (wait.request.ok() ? usualLatency : 0);
    }

    /** An outage with the cause "Host" has no downtime figure. */
    private boolean overlapsOverload(Wait wait) {
        return cluster.stalls("host", "crowding", "backlog").stream()
                .anyMatch(stall -> stall.t() < wait.to && stall.t() + stall.number("length") > wait.from);
    }

    /** Returns the longest period in which probes kept failing or hanging, although some succeeded. */
    private Value partialOutage(List<Wait> waits) {
        boolean partial = false;
        long longest = 0;
        long from = 0;
        int successes = CERTAIN_RECOVERY;
        for (Wait wait : waits) {
            Line probe = wait.request;
            boolean overtaken = probe.end() - wait.to >= HANG;
            if (probe.ok() && !overtaken) {
                successes++;
                continue;
            }
            if (successes >= CERTAIN_RECOVERY) {
                from = wait.from;
                partial = false;
            } else if (successes > 0) {
                partial = true;
            }
            successes = 0;
            longest = Math.max(longest, (probe.ok() ? probe.end() : wait.to) - from);
        }
        return Value.between(0, longest).mayBeCensoredIf(partial && successes < CERTAIN_RECOVERY);
    }
}
