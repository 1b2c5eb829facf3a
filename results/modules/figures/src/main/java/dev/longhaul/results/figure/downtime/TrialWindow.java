package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.LongBinaryOperator;

/** The part of a {@link Timeline} that one trial measures, with the trial's faults and requests. */
final class TrialWindow {
    final TrialRecord trial;
    final Timeline timeline;
    /** The probes, or else the workload, in the order in which they were due. */
    final List<Operation> requests;
    final boolean probed;
    /** When the senders of the requests were behind their schedule. */
    final Lateness lateness;
    final List<FaultRecord> faults;
    /** The one fault that the trial held until writes resumed. Other kinds of trial, such as schedules, have none. */
    final Optional<FaultRecord> failover;
    /** From the failover's fault, or else from the start of the measurement, until the last heal. */
    final Span span;

    /** @param workload the lateness of the workload, if the requests are not probes */
    TrialWindow(TrialRecord trial, Timeline timeline, List<Operation> requests, Optional<Lateness> workload) {
        this.trial = trial;
        this.timeline = timeline;
        this.requests = requests;
        probed = workload.isEmpty();
        lateness = workload.orElse(timeline.lateness);

        long end = Math.max(trial.phases().to(), trial.phases().end());
        faults = timeline.causes.faults(trial.t() - Wait.IN_FLIGHT, end + 1).stream()
                .filter(fault -> fault.trial().equals(trial.trial())).toList();
        failover = trial.kind().awaitsWrites() ? faults.stream().findFirst() : Optional.empty();

        long start = failover.map(FaultRecord::inEffect).orElse(trial.phases().from());
        span = Causes.between(start, trial.phases().to());
    }

    /** Returns the writes of one region, or those of its reads that count as service. */
    List<Operation> requests(String client, boolean writes) {
        List<Operation> ofRegion = requests.stream().filter(request -> request.client().equals(client)).toList();
        return Requests.select(ofRegion, writes);
    }

    /** Returns the requests that were due once the window had begun, including those after the heal. */
    List<Operation> sinceStart(List<Operation> series) {
        return Series.during(series, new Span(span.from(), Long.MAX_VALUE));
    }

    boolean isolates(FaultRecord fault, String client) {
        return timeline.causes.isolates(fault, client);
    }

    boolean failoverIsolates(String client) {
        return failover.isPresent() && isolates(failover.get(), client);
    }

    /** Returns whether a write succeeded during the fault, and the trial ended the fault before its time limit. */
    boolean writesResumed() {
        boolean reachedTimeLimit = probed && span.length() >= trial.cap();
        if (reachedTimeLimit || trial.outcome() == TrialRecord.Outcome.CENSORED) {
            return false;
        }
        return Series.during(requests, span).stream()
                .anyMatch(request -> request.writes() && !request.failed() && request.end() <= span.to());
    }

    /** Returns how much of a wait between two moments is due to Longhaul: its lateness, or its host's overload. */
    LongBinaryOperator ownDelay(Operation request) {
        Cause cause = new Cause(Cause.Type.FAULT, trial.trial(), span.from());
        return (since, until) -> {
            long late = lateness.of(request.cluster(), request.client(), since, until);
            long overloaded = timeline.causes.overload(cause, since, until);
            return Math.max(late, overloaded);
        };
    }
}
