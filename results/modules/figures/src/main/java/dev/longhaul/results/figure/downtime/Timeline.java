package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Everything that the probes of one cluster showed. Each failed probe is in exactly one outage, or else among the
 * background errors.
 */
public final class Timeline {
    /** A higher error rate is an outage, however long it lasts. */
    public static final double MAX_ERRORS = 0.3;
    private static final int MAX_ESTIMATES = 6;
    /** This many failures in a row are an outage, and no evidence of a background rate. */
    private static final int LONG_BURST = 4;
    private static final int FEW_ERRORS = 3;
    /** Background errors can move the start of a partial outage forward by this many probes. */
    private static final int BLUR = 30;
    private static final long MIN_SLOWDOWN = 300_000_000;
    /** A forwarded write on a new connection takes this many more round trips if the leader moves far away. */
    private static final int SLOWDOWN_ROUND_TRIPS = 5;

    final Causes causes;
    final Lateness lateness;
    private final long interval;
    private final long detour;
    private final LoginHistory logins;
    private final Map<Probe.Kind, String> unmeasured = new EnumMap<>(Probe.Kind.class);
    private final List<Series> all;
    private final List<Outage> outages = new ArrayList<>();
    /** The failures of occasional probes that belong to an outage of the region's writes. */
    private final List<Outage> absorbed = new ArrayList<>();
    private final List<SlowPeriod> slow = new ArrayList<>();
    private final Map<List<Object>, Double> rates = new HashMap<>();
    private final double loneFailures;
    private final double hiddenRate;
    private final Periods observed;
    private final Proportion background;
    private final long longest;

    /** @param longestRtt of the topology */
    Timeline(List<Probe> recorded, Causes causes, Lateness lateness, long longestRtt) {
        logins = LoginHistory.of(recorded);
        List<Probe> probes = logins.measured(recorded);
        this.causes = causes;
        this.lateness = lateness;
        // One round trip opens the connection, one carries the request, and the node may forward it.
        detour = 3 * longestRtt;
        List<Probe> due = probes.stream().filter(Probe::periodic)
                .sorted(Comparator.comparingLong(Probe::t)).toList();
        interval = interval(due);
        List<Series> periodic = interval == 0
                ? List.of()
                : bySeries(due.stream()).map(own -> new Series(own, interval)).toList();
        // Earlier releases recorded no checks, and could not tell a failed delete from that of an absent key.
        boolean older = probes.stream().noneMatch(probe -> probe.kind() == Probe.Kind.CHECK)
                && probes.stream().filter(probe -> probe.kind().occasional())
                        .allMatch(probe -> probe.kind() == Probe.Kind.DELETE && probe.reason().isEmpty());
        // The periodic series come first, because their outages explain those of the others.
        all = Stream.concat(periodic.stream(),
                bySeries(probes.stream().filter(probe -> interval > 0 && !older && probe.kind().occasional())
                        .sorted(Comparator.comparingLong(Probe::t)))
                        .flatMap(own -> Series.occasional(own, interval).stream()))
                .toList();
        bySeries(probes.stream().filter(probe -> probe.kind().occasional()))
                .filter(own -> own.size() > 1 && own.stream().filter(probe -> probe.result() == Probe.Result.OK)
                        .count() <= (older ? own.size() / 2 : 0))
                .forEach(own -> unmeasured.put(own.get(0).kind(), FailureReasons.commonest(own.stream())));
        observed = new Periods(periodic.stream().flatMap(series -> series.observed.spans()));
        long lone = periodic.stream().mapToLong(series -> Background.lone(series.probes, causes.changes)).sum();
        long sent = Math.max(1, periodic.stream().mapToLong(series -> series.probes.size()).sum());
        loneFailures = Background.rate(lone, sent, 1);
        hiddenRate = Background.rate(lone + FEW_ERRORS, sent, 1);
        // The background rate decides what is an outage, and outages must be left out of that rate.
        estimate(this::baseline, FEW_ERRORS);
        int estimates = 0;
        do {
            outages.clear();
            absorbed.clear();
            all.forEach(series -> new OutageFinder(series, causes.changes, causes.injections)
                    .find(rate(series.client, series.kind), lateness)
                    .stream().flatMap(this::splitAtFault).forEach(found -> attribute(series, found)));
        } while (++estimates < MAX_ESTIMATES && estimate(this::undisturbed, 1));
        outages.sort(Comparator.comparingLong(outage -> outage.span().from()));
        longest = outages.stream().mapToLong(outage -> outage.span().length()).max().orElse(0);
        List<Operation> rest = all.stream().flatMap(series -> outside(series).stream()).toList();
        background = Proportion.of(rest.stream().filter(Operation::failed).count(), rest.size());
        findSlowPeriods(periodic, longestRtt);
    }

    private void findSlowPeriods(List<Series> periodic, long longestRtt) {
        long margin = Math.max(MIN_SLOWDOWN, SLOWDOWN_ROUND_TRIPS * longestRtt);
        long firstFault = causes.changes.spans().mapToLong(Span::from).min().orElse(Long.MAX_VALUE);
        periodic.forEach(series -> slow
                .addAll(new SlowPeriodFinder(series, margin, down(series), firstFault)
                        .find(span -> cause(series, span))));
    }

    /** Returns the timeline of a running cluster, from the probes that have ended and the faults of its trial. */
    public static Timeline live(List<Probe> probes, List<FaultRecord> faults, List<String> nodes, long longestRtt) {
        return new Timeline(probes, new Causes(nodes, List.of(), faults, List.of(), List.of(), List.of()),
                Lateness.NONE,
                longestRtt);
    }

    private static Stream<List<Probe>> bySeries(Stream<Probe> inOrder) {
        return inOrder.collect(Collectors.groupingBy(probe -> probe.client() + probe.kind().series(), TreeMap::new,
                Collectors.toList())).values().stream();
    }

    /** Clients may share a region, which shortens its interval. */
    private static long interval(List<Probe> due) {
        long[] first = due.stream().filter(probe -> probe.writes() == due.get(0).writes()
                && probe.client().equals(due.get(0).client())).limit(2).mapToLong(Probe::t).toArray();
        return first.length < 2 ? 0 : first[1] - first[0];
    }

    /** Estimates the background rates from some probes of each series, and returns whether they have changed much. */
    private boolean estimate(Function<Series, List<Operation>> evidence, int leastErrors) {
        List<List<Operation>> probes = all.stream().map(evidence).toList();
        long[] bad = probes.stream().mapToLong(own -> PartialOutage.bursts(own, Periods.NONE).stream()
                .mapToLong(PartialOutage.Burst::length).sum()).toArray();
        int periodic = (int) all.stream().filter(series -> !series.kind.occasional()).count();
        double pooled = Background.rate(LongStream.of(bad).limit(periodic).sum(),
                probes.stream().limit(periodic).mapToLong(List::size).sum(), leastErrors);
        boolean changed = false;
        for (int at = 0; at < bad.length; at++) {
            Series series = all.get(at);
            double rate = Math.max(pooled, Background.rate(bad[at], probes.get(at).size(), FEW_ERRORS));
            changed |= Math.abs(rate - rate(series.client, series.kind)) > rate / 5;
            rates.put(List.of(series.client, series.kind), rate);
        }
        return changed;
    }

    /** Returns the probes before the first fault, from the first success on and without long bursts of failures. */
    private List<Operation> baseline(Series series) {
        long end = causes.changes.spans().mapToLong(Span::from).min().orElse(Long.MAX_VALUE);
        List<Operation> probes = series.probes.stream().takeWhile(probe -> probe.t() < end)
                .dropWhile(Operation::failed).filter(probe -> !probe.failed() || probe.end() < end).toList();
        BitSet down = new BitSet();
        PartialOutage.bursts(probes, Periods.NONE).stream().filter(burst -> burst.length() >= LONG_BURST)
                .forEach(burst -> down.set(burst.first(), burst.last() + 1));
        return IntStream.range(0, probes.size()).filter(at -> !down.get(at)).mapToObj(probes::get).toList();
    }

    private List<Operation> undisturbed(Series series) {
        return outside(series).stream()
                .filter(probe -> causes.disturbed.at(probe.t()).isEmpty() && !lateness.excuses(probe)).toList();
    }

    private List<Operation> outside(Series series) {
        Periods down = down(series);
        return series.probes.stream().filter(probe -> down.overlap(probe.t(), probe.t() + 1) == 0).toList();
    }

    private Periods down(Series series) {
        return new Periods(outages(series).map(Outage::span));
    }

    /** A slow period that begins as an outage ends has the same cause. */
    private Cause cause(Series series, Span slowed) {
        return outages(series)
                .filter(outage -> Math.abs(slowed.from() - outage.span().to()) <= 2 * interval).map(Outage::cause)
                .findFirst().orElseGet(() -> causes.of(slowed, slowed.from(), false, interval));
    }

    /** A slow request can overlap the first one that a fault hits. Its own cause must not hide the fault's outage. */
    private Stream<OutageFinder.Found> splitAtFault(OutageFinder.Found found) {
        Span longest = found.longest();
        Span before = new Span(found.span().from(), longest.from());
        if (before.length() == 0 || found.partial().isPresent() || causes.disturbed.at(before.from()).isPresent()
                || !causes.disturbed.touches(longest.from(), longest.to())) {
            return Stream.of(found);
        }
        return Stream.of(new OutageFinder.Found(before, true),
                new OutageFinder.Found(new Span(longest.from(), found.span().to()), longest, found.over(),
                        Optional.empty()));
    }

    /** An outage that began well before a region was isolated is two outages. */
    private void attribute(Series series, OutageFinder.Found found) {
        Span span = found.span();
        Optional<FaultRecord> isolation = causes.isolation(series.client, span);
        long blur = rate(series.client, series.kind) == 0
                ? 0
                : Math.min(span.length() / 2, (found.partial().isPresent() ? BLUR : FEW_ERRORS) * series.interval);
        long inFlight = series.inFlight(span.from());
        long cut = isolation
                .map(fault -> fault.t() - span.from() > Math.max(blur, inFlight) ? fault.t() : span.from())
                .orElse(span.to());
        if (cut > span.from()) {
            Span connected = new Span(span.from(), cut);
            Operation first = Series.during(series.probes, connected).get(0);
            boolean starting = series.running.at(span.from()).filter(part -> part.from() == span.from()).isPresent();
            Outage outage = outage(series, isolation.isEmpty() ? found : new OutageFinder.Found(connected, true),
                    causes.of(connected,
                            Math.max(span.from() + blur, Math.min(first.end(), span.from() + inFlight)),
                            starting, series.interval));
            if (isNoticeable(outage, first)) {
                add(series, outage);
            }
        }
        isolation
                .ifPresent(fault -> add(series,
                        outage(series, new OutageFinder.Found(new Span(cut, span.to()), found.over()),
                                new Cause(Cause.Type.ISOLATION, fault.trial(), fault.inEffect()))));
    }

    /**
     * Updates, deletes and logins mostly fail because the whole service is down. They have an outage of their own only
     * if they also fail at other times, more often than chance explains.
     */
    private void add(Series series, Outage outage) {
        if (!series.kind.occasional()) {
            outages.add(outage);
            return;
        }
        long margin = interval + series.inFlight(outage.span().from());
        List<Outage> general = outages.stream().filter(other -> !other.kind().occasional()
                && other.client().equals(series.client) && (other.writes() || !outage.writes())
                && other.span().overlap(new Span(outage.span().from() - margin, outage.span().to() + margin)) > 0)
                .toList();
        Periods down = new Periods(general.stream().map(Outage::span));
        long alone = Series.during(series.probes, outage.span()).stream()
                .filter(probe -> probe.failed() || probe.end() - probe.t() > series.interval)
                .filter(probe -> !down.touches(probe.t() - interval, probe.t() + margin)
                        || !probe.failed() && !down.touches(probe.end() - margin, probe.end()))
                .count();
        double rate = rate(series.client, series.kind);
        if (general.isEmpty() || alone > 1 && !Background.explains(rate, alone)) {
            outages.add(outage);
            return;
        }
        Outage main = general.stream().max(Comparator.comparingLong(one -> one.length().most())).orElseThrow();
        Wait own = outage.length();
        long shared = Math.min(own.least(), main.length().least());
        // A single further failure proves no longer outage, but leaves it possible.
        boolean doubt = alone == 1 && rate == 0;
        if (doubt || !outage.writes()) {
            outages.add(outage.with(new Wait(shared, shared, main.length().over(),
                    Math.min(shared, main.length().lower()),
                    doubt ? own.upper() : Math.max(shared, Math.min(own.upper(), main.length().upper()))),
                    main.cause()));
        } else {
            absorbed.add(outage);
            outages.set(outages.indexOf(main), main.including(outage));
        }
    }

    private Outage outage(Series series, OutageFinder.Found found, Cause cause) {
        List<Operation> probes = Series.during(series.probes, found.span());
        Span measured = found.measured(probes);
        // A response can arrive after the probes have stopped, and its wait is known all the same.
        long lastDue = Math.max(measured.from(), Math.min(measured.to(), Math.max(
                probes.isEmpty() ? 0 : probes.get(probes.size() - 1).t(),
                series.running.at(measured.to()).isPresent() ? measured.to() : 0)));
        long unobserved = lastDue - measured.from() - series.observed.overlap(measured.from(), lastDue);
        long own = Math.max(unobserved, Math.max(causes.overload(cause, measured.from(), measured.to()),
                lateness.of(series.probes.get(0).cluster(), series.client, measured.from(), measured.to())));
        OutageProbes seen = new OutageProbes(series, found, detour);
        long lower = Math.max(0, seen.lower(rateForBounds(series.client, series.kind), hiddenRate) - own);
        // The coarse resolution of an occasional probe must not lengthen the downtime.
        Wait length = (series.kind.occasional()
                ? new Wait(lower, lower, found.over())
                : new Wait(measured.length() - own, measured.length(), found.over()))
                .within(lower, seen.upper(measured, cause.planned() ? cause.t() : Long.MIN_VALUE));
        // An application would have logged in again, but Longhaul has no login or no valid credential.
        boolean ours = logins.excuses(seen.reason(), found.span().from(), found.over());
        return new Outage(series.client, seen.kind, found.span(), measured.from(), ours ? length.doubtful() : length,
                probes.stream().filter(Operation::failed).count(), seen.partial(), cause, seen.reason());
    }

    /** Away from faults and heals, a lone failure is a background error, and a brief delay is only latency. */
    private boolean isNoticeable(Outage outage, Operation first) {
        long from = outage.span().from();
        boolean brief = outage.length().most() < Wait.IN_FLIGHT + interval;
        boolean provoked = causes.disturbed.at(from).isPresent()
                || outage.cause().planned() && outage.cause().t() >= from - interval && first.failed();
        if (outage.kind().occasional()) {
            // A few slow answers are latency.
            return provoked && first.failed()
                    || outage.length().lower() >= (outage.failed() > 1 ? Wait.IN_FLIGHT : SlowPeriodFinder.MIN_SLOW);
        }
        if (!outage.length().over() && brief && !outage.is(Cause.Type.FAULT)) {
            return false;
        }
        return provoked || outage.partial().isPresent() || outage.failed() > 2 || !brief;
    }

    /** Returns the nanoseconds between two probe writes of a region, or 0 without probes. */
    public long interval() {
        return interval;
    }

    /** Returns the outages of all regions, in the order in which they began. */
    public List<Outage> outages() {
        return Collections.unmodifiableList(outages);
    }

    /** Returns the longest write downtime of a connected region that ended after an instant, or that has not ended. */
    public long longestSince(long time) {
        return outages.stream().filter(one -> one.writes() && !one.is(Cause.Type.ISOLATION) && one.span().to() > time)
                .mapToLong(one -> one.length().least()).max().orElse(0);
    }

    /** Returns at least the outages that overlap a period. */
    List<Outage> outagesAround(long from, long to) {
        return InOrder.between(outages, outage -> outage.span().from(), from - longest, to);
    }

    Stream<Series> periodic() {
        return all.stream().filter(series -> !series.kind.occasional());
    }

    Stream<Outage> outages(Series series) {
        return Stream.concat(outages.stream(), absorbed.stream())
                .filter(outage -> outage.kind().series() == series.kind && outage.client().equals(series.client));
    }

    /**
     * Returns the reason for each kind of occasional probe that never succeeded in some region.
     * It is empty for the deletes of an earlier release that mostly failed.
     */
    public Map<Probe.Kind, String> unmeasured() {
        return Collections.unmodifiableMap(unmeasured);
    }

    public LoginHistory logins() {
        return logins;
    }

    /** Returns whether a region's probes of some kind have a downtime. */
    public boolean measures(String client, Probe.Kind kind) {
        return all.stream().anyMatch(series -> series.kind == kind && series.client.equals(client));
    }

    /** Returns by how much an outage's lower bound can fall short, beyond the resolution of writes. */
    public long margin(Outage outage) {
        long step = all.stream().filter(one -> one.kind == outage.kind().series() && one.client.equals(outage.client()))
                .mapToLong(series -> OutageProbes.step(outage.kind(), series)).findFirst().orElseThrow();
        return step + step / 2 - interval + 2 * detour
                + OutageProbes.chanceFailures(rateForBounds(outage.client(), outage.kind().series())) * step;
    }

    public List<SlowPeriod> slowPeriods() {
        return Collections.unmodifiableList(slow);
    }

    /** Returns the failed probes among those outside all outages. */
    public Proportion background() {
        return background;
    }

    /** Returns the share of one series' probes that fail or hang by chance. */
    double rate(String client, Probe.Kind series) {
        return rates.getOrDefault(List.of(client, series), 0.0);
    }

    /** At a low probe rate, the undisturbed periods are too short to show rare errors. */
    private double rateForBounds(String client, Probe.Kind series) {
        return Math.max(rate(client, series), loneFailures);
    }

    /** Returns for how long the probes ran from an instant on, until the next trial's fault or their next pause. */
    long watched(long since) {
        long fault = causes.faults(since, Long.MAX_VALUE).stream().mapToLong(FaultRecord::t).findFirst()
                .orElse(Long.MAX_VALUE);
        return observed.overlap(since, fault);
    }
}
