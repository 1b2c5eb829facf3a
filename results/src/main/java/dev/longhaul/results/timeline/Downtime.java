package dev.longhaul.results.timeline;

import dev.longhaul.results.measure.Lateness;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.timeline.Cause.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One trial's view of its cluster's {@link Timeline}: the outages of its faults, heals and operator steps. Without
 * probes, each region instead has the longest wait of its workload.
 */
public final class Downtime {
    private final TrialRecord trial;
    private final Timeline timeline;
    private final List<Operation> requests;
    private final Optional<Lateness> workload;
    private final boolean hasLeader;
    private final List<FaultRecord> faults;
    private final Span window;
    private List<Region> regions;

    /**
     * The writes or the reads of one client region.
     *
     * @param connected the longest wait while no fault isolated the region; this is its downtime
     * @param isolated the longest wait that a fault caused by isolating it
     * @param worst the outage behind {@code connected}
     * @param stopped for how long the region had been down when the trial's last heal began; 0 if it was served
     */
    public record Region(String client, boolean writes, Optional<Wait> connected, Optional<Wait> isolated,
            Optional<Outage> worst, long stopped) {
        /** Returns the downtime as a sample of at most one. */
        public Sample downtime() {
            return connected.map(Wait::sample).orElse(Sample.EMPTY);
        }
    }

    /** @param workload the lateness of the workload, if the requests are not probes */
    Downtime(TrialRecord trial, Timeline timeline, List<Operation> requests, Optional<Lateness> workload,
            boolean hasLeader) {
        this.trial = trial;
        this.timeline = timeline;
        this.requests = requests;
        this.workload = workload;
        this.hasLeader = hasLeader;
        faults = timeline.causes
                .faults(trial.t() - Wait.IN_FLIGHT, Math.max(trial.phases().to(), trial.phases().end()) + 1).stream()
                .filter(fault -> fault.trial().equals(trial.trial())).toList();
        window = Causes.between(failover().map(FaultRecord::inEffect).orElse(trial.phases().from()),
                trial.phases().to());
    }

    /** Returns whether the RTO limits the downtime of such trials. */
    public static boolean measures(TrialKind kind) {
        return kind.awaitsWrites() || kind == TrialKind.SCHEDULE || kind == TrialKind.BRIDGE;
    }

    private Optional<FaultRecord> failover() {
        return faults.stream().filter(any -> trial.kind().awaitsWrites()).findFirst();
    }

    public TrialRecord trial() {
        return trial;
    }

    public boolean probed() {
        return workload.isEmpty();
    }

    /** Returns the resolution in nanoseconds, or 0 without probes. */
    public long interval() {
        return probed() ? timeline.interval() : 0;
    }

    /** Returns for how long the probes ran after the trial's heal was complete. */
    public long watched() {
        return probed() && trial.phases().healed() > 0 ? timeline.watched(trial.phases().healed()) : 0;
    }

    /** Returns the trial's probes, or else its workload, in the order in which they were due. */
    public List<Operation> requests() {
        return requests;
    }

    /** Returns the writes of one region, or those of its reads that count as service. */
    public List<Operation> requests(String client, boolean writes) {
        return Requests.select(requests.stream().filter(one -> one.client().equals(client)).toList(), writes);
    }

    /** Returns the requests from the first fault on, without those of isolated regions or of late clients. */
    public List<Operation> connected() {
        Lateness lateness = workload.orElse(timeline.lateness);
        return requests.stream().filter(one -> one.t() >= window.from() && !lateness.excuses(one) && faults.stream()
                .noneMatch(fault -> (fault.activeAt(one.t()) || probed() && fault.activeAt(one.end()))
                        && timeline.causes.isolates(fault, one.client())))
                .toList();
    }

    /** Returns the share of those requests that failed before the last heal. */
    public Proportion failed(Predicate<Operation> counted) {
        List<Operation> due = Series.during(connected(), window).stream().filter(counted).toList();
        return Proportion.of(due.stream().filter(Operation::failed).count(), due.size());
    }

    /** Returns the outages that the trial caused, and those that were under way during it. */
    public List<Outage> outages() {
        // No trial follows a procedure on its cluster.
        long end = trial.ranProcedure() ? Long.MAX_VALUE : trial.phases().end() + Causes.AFTERMATH + 1;
        return timeline.outagesAround(trial.t(), end).stream().filter(outage -> !outage.is(Type.START) && probed()
                && (outage.span().overlap(window) > 0 || outage.cause().trial().equals(trial.trial())
                        && (outage.cause().planned() || outage.is(Type.ISOLATION))))
                .toList();
    }

    /** Returns the writes and the reads of each region that sent any. */
    public List<Region> regions() {
        if (regions == null) {
            List<Outage> outages = outages();
            regions = Requests.byClient(requests.stream().filter(any -> window.length() > 0)).values().stream()
                    .flatMap(own -> Stream.of(true, false).map(writes -> Requests.select(own, writes))
                            .filter(some -> !some.isEmpty())
                            .map(some -> probed() ? fromProbes(some, outages) : fromWorkload(some, own)))
                    .filter(region -> region.connected.isPresent() || region.isolated.isPresent()).toList();
        }
        return regions;
    }

    public Optional<Region> region(String client, boolean writes) {
        return regions().stream().filter(one -> one.writes == writes && one.client.equals(client)).findFirst();
    }

    /** Returns the longest wait of any connected region, including those that say more about Longhaul's client. */
    public Optional<Wait> longest(Predicate<Region> counted) {
        return regions().stream().filter(counted).flatMap(region -> region.connected.stream()).reduce(Wait::orLonger);
    }

    /** Returns whether the probes also updated keys and read old secrets. */
    public boolean updates() {
        return has(Probe.Kind.UPDATE);
    }

    private boolean has(Probe.Kind kind) {
        return regions().stream().anyMatch(region -> timeline.measures(region.client, kind));
    }

    /** Returns the longest login outage of any connected region; empty if logins were not measured. */
    public Optional<Wait> logins() {
        if (!has(Probe.Kind.LOGIN)) {
            return Optional.empty();
        }
        return Optional.of(outages().stream().filter(one -> one.kind() == Probe.Kind.LOGIN && !one.is(Type.ISOLATION))
                .map(this::length).reduce(Wait.ZERO, Wait::orLonger));
    }

    /** Returns the longest wait of any connected region for any kind of request. The RTO limits it. */
    public Optional<Wait> longest() {
        return longest(any -> true).map(wait -> wait.orLonger(logins().orElse(Wait.ZERO)));
    }

    /** Returns the downtime that one of the trial's outages stands for. */
    public Wait length(Outage outage) {
        return measure(outage, Series.during(requests(outage.client(), outage.writes()),
                new Span(window.from(), Long.MAX_VALUE)));
    }

    /** Returns the region with the longest write or read downtime. */
    public Optional<Region> worst(boolean writes) {
        return regions().stream().filter(region -> region.writes == writes && !region.downtime().isEmpty())
                .max(Comparator.comparingLong(region -> region.downtime().longest()));
    }

    /** Returns the sum of one region's outages while it was connected, or 0 without probes. */
    public long total(String client, boolean writes) {
        return outages().stream()
                .filter(outage -> outage.client().equals(client) && outage.stops(writes)
                        && !outage.is(Type.ISOLATION))
                .map(outage -> measure(outage, requests(client, writes))).filter(wait -> !wait.untold())
                .mapToLong(Wait::least).sum();
    }

    /** Returns the longest wait that an operator step caused in any region. */
    public Wait of(ManualStep step, boolean writes) {
        return outages().stream()
                .filter(outage -> outage.stops(writes) && outage.cause().step().equals(Optional.of(step)))
                .map(outage -> measure(outage, requests(outage.client(), writes))).filter(wait -> !wait.untold())
                .reduce(Wait.ZERO, Wait::orLonger);
    }

    /** Returns when every connected region could write again after a failover; {@code Long.MAX_VALUE} if never. */
    public long resumedAt() {
        LongStream firstWrites = Requests.byClient(Series.during(requests, window).stream()
                .filter(one -> one.writes() && !isolates(one.client()))).values().stream()
                .mapToLong(own -> own.stream().filter(one -> !one.failed()).mapToLong(Operation::end).min()
                        .orElse(Long.MAX_VALUE));
        return LongStream.concat(firstWrites,
                outages().stream().filter(one -> one.kind() == Probe.Kind.WRITE && one.is(Type.FAULT))
                        .mapToLong(outage -> outage.span().to()))
                .max().orElse(Long.MAX_VALUE);
    }

    /** Returns whether one of several faults struck while every client was isolated, so that nobody saw its effect. */
    public boolean blind() {
        Map<String, List<Operation>> clients = Requests.byClient(requests.stream());
        List<Span> watched = clients.values().stream().flatMap(own -> connected(own).stream()).toList();
        return failover().isEmpty() && faults.stream().map(FaultRecord::inEffect).filter(window::contains)
                .anyMatch(time -> watched.stream().noneMatch(span -> span.contains(time)));
    }

    /** Returns the longest wait of one region within a period. One that outlasts the period is a lower bound. */
    public Optional<Wait> during(Span period, String client, boolean writes) {
        List<Operation> own = requests(client, writes);
        if (!probed() || Series.during(own, period).isEmpty()) {
            return own.stream().findFirst().flatMap(first -> Requests.longestWait(own, period, ours(first)));
        }
        return Optional.of(outages().stream()
                .filter(outage -> outage.client().equals(client) && outage.stops(writes)
                        && outage.span().overlap(period) > 0)
                .map(outage -> outage.length().shortenedTo(outage.span().overlap(period))
                        .censoredIf(outage.span().to() > period.to()))
                .reduce(Wait.ZERO, Wait::orLonger));
    }

    private LongBinaryOperator ours(Operation client) {
        Lateness lateness = workload.orElse(timeline.lateness);
        Cause cause = new Cause(Type.FAULT, trial.trial(), window.from());
        return (since, until) -> Math.max(lateness.of(client.cluster(), client.client(), since, until),
                timeline.causes.overload(cause, since, until));
    }

    private Region fromProbes(List<Operation> own, List<Outage> outages) {
        Operation first = own.get(0);
        List<Operation> after = Series.during(own, new Span(window.from(), Long.MAX_VALUE));
        Map<Boolean, List<Outage>> isolated = outages.stream()
                .filter(outage -> outage.client().equals(first.client()) && outage.stops(first.writes()))
                .collect(Collectors.partitioningBy(outage -> outage.is(Type.ISOLATION)));
        List<Outage> connected = isolated.get(false);
        Function<Outage, Wait> wait = outage -> measure(outage, after);
        Optional<Wait> downtime = connected.stream().map(wait).reduce(Wait::orLonger);
        Optional<Wait> apart = isolated.get(true).stream().map(wait).reduce(Wait::orLonger);
        if (!after.isEmpty() && isolates(first.client())) {
            apart = apart.or(() -> Optional.of(Wait.ZERO));
        } else if (sawFault(after)) {
            downtime = Optional.of(sinceFault(downtime.orElse(Wait.ZERO), after));
        }
        // A fault that Longhaul ended because writes had resumed cannot show that they did not.
        boolean held = failover().isEmpty() || !resumed();
        return new Region(first.client(), first.writes(), downtime, apart,
                connected.stream().max(Comparator.comparingLong(outage -> wait.apply(outage).most())),
                connected.stream()
                        .filter(outage -> held && outlastsWindow(outage, after) && !wait.apply(outage).untold())
                        .mapToLong(outage -> window.to() - outage.span().from()).max().orElse(0));
    }

    /**
     * Returns the downtime of a region whose probes saw the fault.
     *
     * @param outage its longest outage
     * @param after its probes from the fault on
     */
    private Wait sinceFault(Wait outage, List<Operation> after) {
        boolean failover = hasLeader && failover().isPresent();
        Wait longest = outage;
        // The failure of a leader interrupts the service, even if it is too brief for a probe to fail.
        if (failover && trial.kind().takesTheLeader() && !after.get(0).failed()) {
            Wait untilServed = untilFirstSuccess(after);
            if (untilServed.most() >= outage.most()) {
                longest = untilServed.censoredIf(!outage.over());
            }
        }
        long lower = outage.lower();
        // The built-in node cannot serve without its leader, so its outage certainly begins with the fault.
        if (failover && trial.cell().own()) {
            lower = Math.max(lower, provenSinceFault(after));
        }
        long upper = Math.max(outage.upper(), interval());
        return longest.within(lower, upper);
    }

    /** A later probe can succeed while the first one still waits, and that ends the outage. */
    private Wait untilFirstSuccess(List<Operation> after) {
        long served = after.stream().filter(probe -> !probe.failed()).mapToLong(Operation::end).min().orElseThrow();
        long waited = served - window.from();
        long late = ours(after.get(0)).applyAsLong(window.from(), served);
        return new Wait(waited - late, waited, true);
    }

    /** A probe that fails proves an outage until it was due, and one that waits until shortly before its answer. */
    private long provenSinceFault(List<Operation> after) {
        Operation first = after.get(0);
        long usual = requests(first.client(), first.writes()).stream()
                .filter(one -> !one.failed() && one.end() < window.from()).mapToLong(one -> one.end() - one.t()).max()
                .orElse(0);
        long served = after.stream().filter(one -> !one.failed()).mapToLong(Operation::end).min().orElse(first.t());
        long lastFailure = after.stream().takeWhile(Operation::failed).mapToLong(Operation::t).max().orElse(0);
        boolean waited = !first.failed() && served - first.t() > usual;
        return Math.max(lastFailure, waited ? served - usual : window.from()) - window.from();
    }

    /** Returns whether the probes ran when the trial's window began. */
    private boolean sawFault(List<Operation> after) {
        return !after.isEmpty() && after.get(0).t() - window.from() <= Series.pause(interval());
    }

    /** A failover counts from the fault. The heal helps a cluster that does not serve, so that gives a lower bound. */
    private Wait measure(Outage outage, List<Operation> after) {
        Span span = outage.span();
        Wait wait = outage.length();
        if (span.from() < window.from()
                || failover().isPresent() && sawFault(after) && span.from() == after.get(0).t()) {
            wait = wait.plus(span.from() - window.from());
        }
        boolean helped = failover().isPresent()
                ? !resumed()
                : faults.stream().anyMatch(fault -> fault.activeAt(window.to()));
        return wait.censoredIf(helped && outlastsWindow(outage, after));
    }

    /** The last failure of a partial outage can come many probes before its end. */
    private boolean outlastsWindow(Outage outage, List<Operation> probes) {
        double gap = outage.partial().map(failed -> Math.min(PartialOutage.MAX_GAP,
                PartialOutage.OUTLIER * (1 - failed.share()) / failed.share()) / 2).orElse(0.0);
        return outage.span().from() <= window.to() - Wait.IN_FLIGHT && (outage.span().to() >= window.to()
                || Series.during(probes, new Span(outage.span().to(), window.to())).size() < gap);
    }

    /** Returns whether a write succeeded during the fault, and the trial ended the fault before its time limit. */
    private boolean resumed() {
        return !(probed() && window.length() >= trial.cap()) && trial.outcome() != TrialRecord.Outcome.CENSORED
                && Series.during(requests, window).stream()
                        .anyMatch(one -> one.end() <= window.to() && one.writes() && !one.failed());
    }

    private boolean isolates(String client) {
        return failover().filter(fault -> timeline.causes.isolates(fault, client)).isPresent();
    }

    private Region fromWorkload(List<Operation> own, List<Operation> both) {
        Operation first = own.get(0);
        LongBinaryOperator ours = ours(first);
        Optional<Wait> whole = Requests.longestWait(own, failover().isPresent() && resumed()
                ? new Span(window.from(), Math.max(window.to(), trial.phases().end()))
                : window, ours);
        if (failover().isPresent()) {
            boolean isolated = isolates(first.client());
            long stopped = Requests.longestWait(own, window, ours).filter(wait -> !wait.over() && !wait.untold())
                    .map(Wait::least).orElse(0L);
            return new Region(first.client(), first.writes(), whole.filter(any -> !isolated),
                    whole.filter(any -> isolated), Optional.empty(), isolated ? 0 : stopped);
        }
        // Nobody waited before the first request was due.
        List<Span> spans = connected(both).stream().flatMap(span -> Series.during(own, span).stream().limit(1)
                .map(due -> new Span(due.t(), span.to()))).toList();
        boolean down = spans.stream().anyMatch(span -> span.to() == window.to() && Requests.downAtEnd(own, span));
        Optional<Wait> connected = spans.stream().flatMap(span -> Requests.longestWait(own, span, ours).stream())
                .reduce(Wait::orLonger).map(wait -> new Wait(wait.least(), wait.most(), !down));
        return new Region(first.client(), first.writes(), connected,
                whole.filter(any -> !connected(both).equals(List.of(window))), Optional.empty(),
                down ? connected.orElseThrow().most() : 0);
    }

    /** Returns when a region was not isolated. It counts again from its first success after the heal. */
    private List<Span> connected(List<Operation> own) {
        List<Span> spans = new ArrayList<>();
        long from = window.from();
        for (FaultRecord fault : faults) {
            if (timeline.causes.isolates(fault, own.get(0).client())) {
                spans.add(Causes.between(from, Math.min(fault.t(), window.to())));
                from = Math.max(from, own.stream().filter(one -> fault.healBegun() > 0 && one.t() >= fault.healBegun()
                        && !one.failed() && !one.op().equals("stale_get")).mapToLong(Operation::end).min()
                        .orElse(window.to()));
            }
        }
        spans.add(Causes.between(from, window.to()));
        return spans.stream().filter(span -> span.length() > 0).toList();
    }
}
