package dev.longhaul.results.measure;

import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.RunHeader;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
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

    private static final int NEIGHBORS = 10;

    private final Span window;
    private final Overrun overrun;
    private final ServiceLog log;
    /** Whether the fault is known to interrupt the service, even if it is too brief for a probe to notice. */
    private final boolean certain;

    private Downtime(Span window, Overrun overrun, ServiceLog log, boolean certain) {
        this.window = window;
        this.overrun = overrun;
        this.log = log;
        this.certain = certain;
    }

    /** Measures within a window, for a simulated workload, which is never late. */
    public static Downtime within(Span window) {
        return within(window, new ServiceLog(List.of(), 0, Lateness.NONE, List.of()));
    }

    /** Measures within a window. A wait that outlasts it is a lower bound. */
    public static Downtime within(Span window, ServiceLog log) {
        return between(window.from(), window.to(), log, false);
    }

    /** Measures the workload's waits that begin in a window, however long they last. */
    static Downtime startingIn(Span window, Lateness lateness) {
        return new Downtime(window, Overrun.FOLLOWED, new ServiceLog(List.of(), 0, lateness, List.of()), false);
    }

    /** Measures a schedule up to its end, when Longhaul heals all faults. */
    public static Downtime ofSchedule(TrialRecord trial, ServiceLog log) {
        return between(trial.phases().from(), trial.phases().to(), log, false);
    }

    /** Measures from a fault until its heal begins. */
    static Downtime untilHeal(TrialRecord trial, FaultRecord fault, ServiceLog log) {
        return between(fault.inEffect(), trial.phases().to(), log, false);
    }

    /**
     * Measures a failover. The heal would help a cluster that does not serve, so it ends the window. If the service has
     * resumed by then, the clients are followed to the end of the trial, except those of a Compose project.
     */
    public static Downtime ofFailover(RunHeader run, TrialRecord trial, FaultRecord fault, ServiceLog log) {
        long heal = trial.phases().to();
        boolean heldToLimit = log.probed() && heal - fault.inEffect() >= trial.cap();
        boolean resumed = !heldToLimit && log.requests().stream()
                .anyMatch(one -> one.t() >= fault.inEffect() && one.end() <= heal && one.writes() && succeeded(one));
        long end = resumed && !run.has(trial.cell(), SystemTrait.SERVICE_FAULTS)
                ? Math.max(heal, end(trial, log))
                : heal;
        return between(fault.inEffect(), end, log, !run.leaderless(trial.cell()));
    }

    /** Measures from the start of a heal to the end of the trial. */
    public static Downtime afterHeal(TrialRecord trial, FaultRecord fault, ServiceLog log) {
        return between(fault.healBegun(), end(trial, log), log, true);
    }

    /** Probes stop before the trial reads them back. */
    private static long end(TrialRecord trial, ServiceLog log) {
        return log.probed()
                ? log.requests().stream().mapToLong(Operation::end).max().orElse(0)
                : trial.phases().end();
    }

    private static Downtime between(long from, long to, ServiceLog log, boolean certain) {
        return new Downtime(new Span(from, Math.max(from, to)), Overrun.CENSORED, log, certain);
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
        LongBinaryOperator own = lateness(first);
        if (overrun == Overrun.CENSORED) {
            if (log.probed() && !certain && undisturbed(requests, due, own)) {
                return Optional.of(new Wait(0, 0, true));
            }
            Wait wait = Wait.longest(due, window.from(), window.to(), own);
            for (PartialOutage outage : partial(due)) {
                wait = wait.orLonger(outage, own);
            }
            return Optional.of(wait);
        }
        // These clients send few requests. If the first one succeeds, nobody waited before it was due.
        return Optional.of(Wait.longest(due, succeeded(first) ? first.t() : window.from(),
                due.stream().mapToLong(Operation::end).max().orElseThrow(), own));
    }

    private LongBinaryOperator lateness(Operation request) {
        return (since, until) -> log.lateness().of(request.cluster(), request.client(), since, until);
    }

    /** Neither normal latency nor the time between two probes is downtime. */
    private boolean undisturbed(List<Operation> all, List<Operation> due, LongBinaryOperator own) {
        return due.stream().noneMatch(Operation::failed) && partial(due).isEmpty()
                && Wait.longest(due, due.get(0).t(), Long.MAX_VALUE, own).least() <= normalWait(all);
    }

    /** Of two neighboring probes, one opens a connection, which can take several round trips. */
    private long normalWait(List<Operation> probes) {
        long[] latencies = probes.stream().filter(Downtime::succeeded).mapToLong(probe -> probe.end() - probe.t())
                .toArray();
        return log.interval() + Math.max(2 * normal(LongStream.of(latencies)), normal(
                IntStream.range(1, latencies.length).mapToLong(at -> Math.max(latencies[at - 1], latencies[at]))));
    }

    /** Probes that waited for a failover can be the majority, so the lowest decile stands for normal latency. */
    private static long normal(LongStream latencies) {
        long[] sorted = latencies.sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 10];
    }

    /** Returns the periods, which may overlap, in which one region's probes failed or got no answer at all. */
    public List<Span> outages(List<Operation> probes) {
        List<Span> spans = new ArrayList<>();
        partial(probes).forEach(outage -> spans.add(new Span(outage.from(), outage.to())));
        long normal = normalWait(probes);
        long served = window.to();
        for (int at = probes.size() - 1; at >= 0; at--) {
            Operation probe = probes.get(at);
            served = probe.failed() ? served : Math.min(served, probe.end());
            long since = at == 0 || probes.get(at - 1).failed()
                    ? probe.t()
                    : Math.max(probe.t(), probes.get(at - 1).end());
            if (covers(probe) && (probe.failed() || served - since > normal)) {
                spans.add(new Span(probe.t(), served));
            }
        }
        return spans;
    }

    /** Returns each separate outage of one region's probes with its longest wait, as {@link #of} measures it. */
    public Map<Span, Wait> each(List<Operation> probes) {
        Deque<Span> merged = new ArrayDeque<>();
        for (Span next : outages(probes).stream().filter(span -> standsOut(probes, span))
                .sorted(Comparator.comparingLong(Span::from)).toList()) {
            Span first = merged.isEmpty() || merged.getLast().to() <= next.from() ? next : merged.removeLast();
            merged.add(new Span(first.from(), Math.max(first.to(), next.to())));
        }
        Map<Span, Wait> waits = new LinkedHashMap<>();
        merged.stream().filter(span -> span.to() < window.to() || span.length() >= Wait.IN_FLIGHT)
                .forEach(span -> between(span.from(), span.to(), log, true).of(probes)
                        .ifPresent(wait -> waits.put(span, wait)));
        partial(probes).forEach(outage -> waits.replaceAll((span, wait) -> span.contains(outage.from())
                ? new Wait(wait.least(), wait.most(), true).orLonger(outage, lateness(probes.get(0)))
                : wait));
        return waits;
    }

    /** Normal latency changes when the leader moves, so a mere delay must exceed the waits before and after it. */
    private boolean standsOut(List<Operation> probes, Span span) {
        int first = InOrder.before(probes, Operation::t, span.from());
        int next = InOrder.before(probes, Operation::t, span.to());
        return probes.get(first).failed()
                || span.length() > Math.max(normalWait(probes.subList(Math.max(0, first - NEIGHBORS), first)),
                        normalWait(probes.subList(next, Math.min(probes.size(), next + NEIGHBORS))));
    }

    /** Returns the share of failed probes if one region's downtime is a partial outage. */
    public Optional<Proportion> failedShare(List<Operation> requests) {
        long longest = of(requests).map(Wait::most).orElse(0L);
        return partial(requests).stream().filter(outage -> outage.to() - outage.from() >= longest).findFirst()
                .map(PartialOutage::failed);
    }

    /** Returns the partial outages in one region's writes or reads. Only probes can show them. */
    public List<PartialOutage> partial(List<Operation> requests) {
        List<Operation> due = requests.stream()
                .filter(probe -> log.probed() && covers(probe) && !log.lateness().excuses(probe)).toList();
        return PartialOutage.find(due, log.changes(), window.to()).stream()
                .map(found -> new PartialOutage(found.from() == due.get(0).t() ? window.from() : found.from(),
                        found.to(), found.failed(), found.over()))
                .toList();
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
        return due.stream().anyMatch(request -> request.t() > since && window.to() - request.t() >= patience)
                || partial(due).stream().anyMatch(outage -> !outage.over());
    }

    private static boolean succeeded(Operation request) {
        return !request.failed();
    }
}
