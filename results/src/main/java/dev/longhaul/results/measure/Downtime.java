package dev.longhaul.results.measure;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.TrialRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * Measures downtime: the longest {@link Wait} of a client for a successful request. Every downtime figure uses one of
 * the windows that this class defines.
 */
@API(status = API.Status.INTERNAL)
public final class Downtime {
    /** What happens to a wait that has not ended when the window does. */
    private enum Overrun {
        /** The wait is a lower bound. */
        CENSORED,
        /** The wait lasts until a later request succeeds. */
        FOLLOWED
    }

    private final Span window;
    private final Overrun overrun;
    private final Lateness lateness;

    private Downtime(Span window, Overrun overrun, Lateness lateness) {
        this.window = window;
        this.overrun = overrun;
        this.lateness = lateness;
    }

    /** Measures within a window, for simulated clients, which are never late. */
    public static Downtime within(Span window) {
        return within(window, Lateness.NONE);
    }

    /** Measures within a window. A wait that outlasts it is a lower bound. */
    public static Downtime within(Span window, Lateness lateness) {
        return new Downtime(window, Overrun.CENSORED, lateness);
    }

    /** Measures the waits that begin in a window, however long they last. */
    static Downtime startingIn(Span window, Lateness lateness) {
        return new Downtime(window, Overrun.FOLLOWED, lateness);
    }

    /** Measures a schedule up to its end, when Longhaul heals all faults. */
    public static Downtime ofSchedule(TrialRecord trial, Lateness lateness) {
        return between(trial.phases().from(), trial.phases().to(), lateness);
    }

    /** Measures from a fault until its heal begins. */
    static Downtime untilHeal(TrialRecord trial, FaultRecord fault, Lateness lateness) {
        return between(fault.inEffect(), trial.phases().to(), lateness);
    }

    /**
     * Measures a failover. The heal would help a cluster that serves nobody, so it ends the window. If a write has
     * succeeded by then, the other clients are followed to the end of the trial, unless the trial has already waited
     * for every client, as those of a Compose project do.
     */
    public static Downtime ofFailover(RunHeader run, TrialRecord trial, FaultRecord fault, List<Operation> requests,
            Lateness lateness) {
        long heal = trial.phases().to();
        boolean served = requests.stream()
                .anyMatch(one -> one.t() >= fault.inEffect() && one.end() <= heal && one.writes() && succeeded(one));
        return served && !run.compose(trial.cell())
                ? between(fault.inEffect(), Math.max(heal, trial.phases().end()), lateness)
                : untilHeal(trial, fault, lateness);
    }

    /** Measures from the start of a heal to the end of the trial. */
    public static Downtime afterHeal(TrialRecord trial, FaultRecord fault, Lateness lateness) {
        return between(fault.healBegun(), trial.phases().end(), lateness);
    }

    private static Downtime between(long from, long to, Lateness lateness) {
        return within(new Span(from, Math.max(from, to)), lateness);
    }

    /** Groups requests by client region, each region's in the order in which they were due. */
    public static Map<String, List<Operation>> byClient(Stream<Operation> requests) {
        return requests.sorted(Comparator.comparingLong(Operation::t))
                .collect(Collectors.groupingBy(Operation::client, TreeMap::new, Collectors.toList()));
    }

    /** Returns whether a request was due within the window. */
    public boolean covers(Operation request) {
        return request.t() >= window.from() && request.t() < window.to();
    }

    /**
     * Returns the longest wait of one client region, or nothing if it had no request to wait for.
     *
     * @param requests in the order in which they were due
     */
    public Optional<Wait> of(List<Operation> requests) {
        List<Operation> due = overrun == Overrun.CENSORED
                ? requests.stream().filter(this::covers).toList()
                : followed(requests.stream().filter(request -> request.t() >= window.from()).toList());
        if (due.isEmpty()) {
            return Optional.empty();
        }
        Operation first = due.get(0);
        LongBinaryOperator own = (since, until) -> lateness.of(first.cluster(), first.client(), since, until);
        if (overrun == Overrun.CENSORED) {
            return Optional.of(Wait.longest(due, window.from(), window.to(), own));
        }
        // These clients send few requests. If the first one succeeds, nobody waited before it was due.
        return Optional.of(Wait.longest(due, succeeded(first) ? first.t() : window.from(),
                due.stream().mapToLong(Operation::end).max().orElseThrow(), own));
    }

    private List<Operation> followed(List<Operation> requests) {
        int end = 0;
        while (end < requests.size() && (covers(requests.get(end)) || end == 0 || !succeeded(requests.get(end - 1)))) {
            end++;
        }
        return requests.subList(0, end);
    }

    /** Returns whether a request after the last successful one had waited much longer than that one took. */
    public boolean downAtEnd(List<Operation> requests) {
        List<Operation> due = requests.stream().filter(this::covers).toList();
        Optional<Operation> last = due.stream().filter(request -> succeeded(request) && request.end() <= window.to())
                .reduce((earlier, later) -> later);
        long since = last.map(Operation::t).orElse(Long.MIN_VALUE);
        long patience = Math.max(Wait.IN_FLIGHT, last.map(request -> 2 * (request.end() - request.t())).orElse(0L));
        return due.stream().anyMatch(request -> request.t() > since && window.to() - request.t() >= patience);
    }

    private static boolean succeeded(Operation request) {
        return request.outcome() == Operation.Outcome.OK;
    }
}
