package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A region's downtime in a trial without probes: the longest wait of its workload. Throughout, {@code series} is the
 * region's writes or its reads, and {@code ofRegion} is all its requests. Neither is empty.
 */
final class WorkloadDowntime {
    private final TrialWindow window;

    WorkloadDowntime(TrialWindow window) {
        this.window = window;
    }

    Downtime.Region region(List<Operation> series, List<Operation> ofRegion) {
        return window.failover.isPresent() ? inFailover(series) : inOtherTrial(series, ofRegion);
    }

    /** The one fault of a failover either isolates the region or leaves it connected. */
    private Downtime.Region inFailover(List<Operation> series) {
        Span observed = window.span;
        // The fault ends when some region can write, so a slower region is followed to the end of the trial.
        if (window.writesResumed()) {
            observed = new Span(observed.from(), Math.max(observed.to(), window.trial.phases().end()));
        }
        Optional<Wait> wait = longestWait(series, observed);
        if (window.failoverIsolates(series.get(0).client())) {
            return region(series, Optional.empty(), wait, 0);
        }
        Optional<Wait> unfinished = longestWait(series, window.span).filter(one -> !one.over() && !one.untold());
        long downAtHeal = unfinished.map(Wait::least).orElse(0L);
        return region(series, wait, Optional.empty(), downAtHeal);
    }

    /** The faults of a schedule can isolate the region for parts of the trial. */
    private Downtime.Region inOtherTrial(List<Operation> series, List<Operation> ofRegion) {
        List<Span> connectedSpans = connectedSpans(ofRegion);
        List<Span> observed = connectedSpans.stream().flatMap(span -> fromFirstRequest(series, span).stream()).toList();
        boolean downAtEnd = observed.stream()
                .anyMatch(span -> span.to() == window.span.to() && Requests.downAtEnd(series, span));

        Optional<Wait> longest = observed.stream().flatMap(span -> longestWait(series, span).stream())
                .reduce(Wait::orLonger);
        Optional<Wait> connected = longest.map(wait -> new Wait(wait.least(), wait.most(), !downAtEnd));
        boolean alwaysConnected = connectedSpans.equals(List.of(window.span));
        Optional<Wait> isolated = alwaysConnected ? Optional.empty() : longestWait(series, window.span);
        long downAtHeal = downAtEnd ? connected.orElseThrow().most() : 0;
        return region(series, connected, isolated, downAtHeal);
    }

    /** Nobody waited before the first request was due. */
    private static Optional<Span> fromFirstRequest(List<Operation> series, Span span) {
        Optional<Operation> first = Series.during(series, span).stream().findFirst();
        return first.map(request -> new Span(request.t(), span.to()));
    }

    /** Returns the parts of the window in which no fault isolated a region. */
    List<Span> connectedSpans(List<Operation> ofRegion) {
        List<Span> spans = new ArrayList<>();
        long from = window.span.from();
        for (FaultRecord fault : window.faults) {
            if (window.isolates(fault, ofRegion.get(0).client())) {
                spans.add(Causes.between(from, Math.min(fault.t(), window.span.to())));
                from = Math.max(from, reconnectedAt(fault, ofRegion));
            }
        }
        spans.add(Causes.between(from, window.span.to()));
        return spans.stream().filter(span -> span.length() > 0).toList();
    }

    /** A region counts again from its first success after the heal. A local read also succeeds in isolation. */
    private long reconnectedAt(FaultRecord fault, List<Operation> ofRegion) {
        boolean healed = fault.healBegun() > 0;
        if (!healed) {
            return window.span.to();
        }
        List<Operation> afterHeal = ofRegion.stream()
                .filter(request -> request.t() >= fault.healBegun() && !request.op().equals("stale_get")).toList();
        return Requests.firstSuccess(afterHeal).orElse(window.span.to());
    }

    /** Returns the longest wait for the requests that were due within a period. */
    Optional<Wait> longestWait(List<Operation> series, Span period) {
        return Requests.longestWait(series, period, window.ownDelay(series.get(0)));
    }

    private static Downtime.Region region(List<Operation> series, Optional<Wait> connected, Optional<Wait> isolated,
            long downAtHeal) {
        Operation first = series.get(0);
        return new Downtime.Region(first.client(), first.writes(), connected, isolated, Optional.empty(), downAtHeal);
    }
}
