package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.downtime.Cause.Type;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.ManualStep;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A trial's downtime: the longest outage that its faults, heals or operator steps caused in any connected region.
 * {@link ProbeDowntime} measures each region, or {@link WorkloadDowntime} if the trial had no probes.
 */
public final class Downtime {
    /** The RTO in nanoseconds, unless the user sets one. */
    public static final long DEFAULT_RTO = 60_000_000_000L;

    private final TrialWindow window;
    private final ProbeDowntime fromProbes;
    private final WorkloadDowntime fromWorkload;
    /** Each length takes a pass over the trial's requests, and pages ask for it many times. */
    private final Map<Outage, Wait> lengths = new ConcurrentHashMap<>();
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

    /** A kind of request that failed, and its commonest reason, which may be empty. */
    public record Failing(Probe.Kind kind, String reason) {}

    /** @param workload the lateness of the workload, if the requests are not probes */
    Downtime(TrialRecord trial, Timeline timeline, List<Operation> requests, Optional<Lateness> workload,
            boolean hasLeader) {
        window = new TrialWindow(trial, timeline, requests, workload);
        fromProbes = new ProbeDowntime(window, hasLeader);
        fromWorkload = new WorkloadDowntime(window);
    }

    /** Returns whether the RTO limits the downtime of such trials. */
    public static boolean measures(TrialKind kind) {
        return kind.awaitsWrites() || kind == TrialKind.SCHEDULE || kind == TrialKind.BRIDGE;
    }

    /** Returns the longest wait of any connected region for any kind of request. The RTO limits it. */
    public Optional<Wait> longest() {
        Optional<Wait> writesAndReads = longest(region -> true);
        return writesAndReads.map(wait -> wait.orLonger(logins().orElse(Wait.ZERO)));
    }

    /**
     * Returns whether a trial that was discarded for a busy host still shows that its fault meets the RTO. A busy host
     * can only prolong an outage, and the upper bound includes all the time in which probes were skipped.
     */
    public boolean meetsDespiteHost(long rto) {
        return trial().cause().starved() && trial().kind().awaitsWrites() && trial().outcome() == TrialRecord.Outcome.OK
                && probed() && !blind() && longest().filter(wait -> wait.over() && wait.upper() <= rto).isPresent();
    }

    /** Returns the longest wait of the chosen connected regions. Waits that Longhaul may have caused are included. */
    public Optional<Wait> longest(Predicate<Region> counted) {
        return regions().stream().filter(counted).flatMap(region -> region.connected.stream()).reduce(Wait::orLonger);
    }

    /** Returns the region with the longest write or read downtime. */
    public Optional<Region> worst(boolean writes) {
        return regions().stream().filter(region -> region.writes == writes && !region.downtime().isEmpty())
                .max(Comparator.comparingLong(region -> region.downtime().longest()));
    }

    /** Returns the longest login outage of any connected region; empty if logins were not measured. */
    public Optional<Wait> logins() {
        if (!measured(Probe.Kind.LOGIN)) {
            return Optional.empty();
        }
        Stream<Outage> ofLogins = outages().stream()
                .filter(outage -> outage.kind() == Probe.Kind.LOGIN && !outage.is(Type.ISOLATION));
        return Optional.of(ofLogins.map(this::length).reduce(Wait.ZERO, Wait::orLonger));
    }

    /** Returns the requests behind {@link #longest()}. Writes win against others that failed about as long. */
    public Failing longestFailing() {
        Optional<Outage> worst = outages().stream().filter(outage -> !outage.is(Type.ISOLATION))
                .max(Comparator.comparingLong(
                        outage -> length(outage).most() + (outage.kind() == Probe.Kind.WRITE ? Wait.IN_FLIGHT : 0)));
        if (worst.isPresent()) {
            return new Failing(worst.get().kind(), worst.get().reason());
        }
        long writes = longest(Region::writes).map(Wait::most).orElse(0L);
        boolean reads = longest().filter(wait -> wait.most() > writes + Wait.IN_FLIGHT).isPresent();
        return new Failing(reads ? Probe.Kind.READ : Probe.Kind.WRITE, "");
    }

    /** Returns the writes and the reads of each region that sent any. */
    public List<Region> regions() {
        if (regions == null) {
            regions = window.span.length() > 0 ? measureRegions() : List.of();
        }
        return regions;
    }

    public Optional<Region> region(String client, boolean writes) {
        return regions().stream().filter(one -> one.writes == writes && one.client.equals(client)).findFirst();
    }

    private List<Region> measureRegions() {
        List<Outage> outages = outages();
        List<Region> all = new ArrayList<>();
        for (List<Operation> ofRegion : Requests.byClient(requests().stream()).values()) {
            for (boolean writes : List.of(true, false)) {
                List<Operation> series = Requests.select(ofRegion, writes);
                if (!series.isEmpty()) {
                    all.add(probed() ? fromProbes.region(series, outages) : fromWorkload.region(series, ofRegion));
                }
            }
        }
        return all.stream().filter(region -> region.connected.isPresent() || region.isolated.isPresent()).toList();
    }

    /** Returns the outages that the trial caused, and those that were under way during it; none without probes. */
    public List<Outage> outages() {
        if (!probed()) {
            return List.of();
        }
        // No trial follows a procedure on its cluster.
        long end = trial().ranProcedure() ? Long.MAX_VALUE : trial().phases().end() + Causes.AFTERMATH + 1;
        return window.timeline.outagesAround(trial().t(), end).stream().filter(this::belongsToTrial).toList();
    }

    private boolean belongsToTrial(Outage outage) {
        if (outage.is(Type.START)) {
            return false;
        }
        if (outage.span().overlap(window.span) > 0) {
            return true;
        }
        boolean provoked = outage.cause().planned() || outage.is(Type.ISOLATION);
        return provoked && outage.cause().trial().equals(trial().trial());
    }

    /** Returns an outage's length since the fault. It is a lower bound if the heal may have ended the outage. */
    public Wait length(Outage outage) {
        return lengths.computeIfAbsent(outage,
                _ -> fromProbes.length(outage, window.sinceStart(requests(outage.client(), outage.writes()))));
    }

    /** Returns the sum of one region's outages while it was connected, or 0 without probes. */
    public long total(String client, boolean writes) {
        Stream<Outage> whileConnected = outages(client, writes).filter(outage -> !outage.is(Type.ISOLATION));
        return lengths(whileConnected, writes).mapToLong(Wait::least).sum();
    }

    /** Returns the longest wait that an operator step caused in any region. */
    public Wait of(ManualStep step, boolean writes) {
        Stream<Outage> ofStep = outages().stream()
                .filter(outage -> outage.stops(writes) && outage.cause().step().equals(Optional.of(step)));
        return lengths(ofStep, writes).reduce(Wait.ZERO, Wait::orLonger);
    }

    /** Leaves out the waits that are mostly Longhaul's own lateness. */
    private Stream<Wait> lengths(Stream<Outage> outages, boolean writes) {
        return outages.map(outage -> fromProbes.length(outage, requests(outage.client(), writes)))
                .filter(wait -> !wait.untold());
    }

    private Stream<Outage> outages(String client, boolean writes) {
        return outages().stream().filter(outage -> outage.client().equals(client) && outage.stops(writes));
    }

    /** Returns the longest wait of one region within a period. One that outlasts the period is a lower bound. */
    public Optional<Wait> during(Span period, String client, boolean writes) {
        List<Operation> series = requests(client, writes);
        if (series.isEmpty()) {
            return Optional.empty();
        }
        if (!probed() || Series.during(series, period).isEmpty()) {
            return fromWorkload.longestWait(series, period);
        }
        Stream<Outage> overlapping = outages(client, writes).filter(outage -> outage.span().overlap(period) > 0);
        return Optional.of(overlapping.map(outage -> partWithin(period, outage)).reduce(Wait.ZERO, Wait::orLonger));
    }

    private static Wait partWithin(Span period, Outage outage) {
        Wait part = outage.length().shortenedTo(outage.span().overlap(period));
        boolean outlastsPeriod = outage.span().to() > period.to();
        return part.censoredIf(outlastsPeriod);
    }

    /** Returns when every connected region could write again after a failover; {@code Long.MAX_VALUE} if never. */
    public long resumedAt() {
        Stream<Operation> connectedWrites = Series.during(requests(), window.span).stream()
                .filter(request -> request.writes() && !window.failoverIsolates(request.client()));
        LongStream firstSuccesses = Requests.byClient(connectedWrites).values().stream()
                .mapToLong(writes -> Requests.firstSuccess(writes).orElse(Long.MAX_VALUE));
        LongStream outageEnds = outages().stream()
                .filter(outage -> outage.kind() == Probe.Kind.WRITE && outage.is(Type.FAULT))
                .mapToLong(outage -> outage.span().to());
        return LongStream.concat(firstSuccesses, outageEnds).max().orElse(Long.MAX_VALUE);
    }

    /** Returns whether one of several faults struck while every client was isolated, so that nobody saw its effect. */
    public boolean blind() {
        if (window.failover.isPresent()) {
            return false;
        }
        List<Span> observed = Requests.byClient(requests().stream()).values().stream()
                .flatMap(ofRegion -> fromWorkload.connectedSpans(ofRegion).stream()).toList();
        Stream<Long> faultTimes = window.faults.stream().map(FaultRecord::inEffect).filter(window.span::contains);
        return faultTimes.anyMatch(time -> observed.stream().noneMatch(span -> span.contains(time)));
    }

    /** Returns the requests from the first fault on, without those of isolated regions or of late clients. */
    public List<Operation> connected() {
        return requests().stream().filter(request -> request.t() >= window.span.from())
                .filter(request -> !window.lateness.excuses(request)).filter(request -> !wasIsolated(request)).toList();
    }

    private boolean wasIsolated(Operation request) {
        for (FaultRecord fault : window.faults) {
            boolean dueDuringFault = fault.activeAt(request.t());
            boolean probeEndedDuringFault = probed() && fault.activeAt(request.end());
            if ((dueDuringFault || probeEndedDuringFault) && window.isolates(fault, request.client())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the share of the {@link #connected()} requests that failed before the last heal. */
    public Proportion failed(Predicate<Operation> counted) {
        List<Operation> due = Series.during(connected(), window.span).stream().filter(counted).toList();
        return Proportion.of(due.stream().filter(Operation::failed).count(), due.size());
    }

    public TrialRecord trial() {
        return window.trial;
    }

    /** Returns the trial's probes, or else its workload, in the order in which they were due. */
    public List<Operation> requests() {
        return window.requests;
    }

    /** Returns the writes of one region, or those of its reads that count as service. */
    public List<Operation> requests(String client, boolean writes) {
        return window.requests(client, writes);
    }

    public boolean probed() {
        return window.probed;
    }

    /** Returns the resolution in nanoseconds, or 0 without probes. */
    public long interval() {
        return probed() ? window.timeline.interval() : 0;
    }

    /** Returns for how long the probes ran after the trial's heal was complete. */
    public long watched() {
        long healed = trial().phases().healed();
        return probed() && healed > 0 ? window.timeline.watched(healed) : 0;
    }

    /** Returns whether the probes also updated keys and read old secrets. */
    public boolean updates() {
        return measured(Probe.Kind.UPDATE);
    }

    private boolean measured(Probe.Kind kind) {
        return regions().stream().anyMatch(region -> window.timeline.measures(region.client, kind));
    }
}
