package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A region's downtime in a trial with probes: its longest outage. Throughout, {@code probes} are the region's writes or
 * its reads, from the start of the window on.
 */
final class ProbeDowntime {
    private final TrialWindow window;
    private final boolean hasLeader;

    ProbeDowntime(TrialWindow window, boolean hasLeader) {
        this.window = window;
        this.hasLeader = hasLeader;
    }

    /**
     * @param series all writes or all reads of one region; at least one
     * @param trialOutages of all regions
     */
    Downtime.Region region(List<Operation> series, List<Outage> trialOutages) {
        String client = series.get(0).client();
        boolean writes = series.get(0).writes();
        List<Operation> probes = window.sinceStart(series);
        List<Outage> outages = trialOutages.stream()
                .filter(outage -> outage.client().equals(client) && outage.stops(writes)).toList();
        List<Outage> whileIsolated = outages.stream().filter(outage -> outage.is(Cause.Type.ISOLATION)).toList();
        List<Outage> whileConnected = outages.stream().filter(outage -> !outage.is(Cause.Type.ISOLATION)).toList();

        Optional<Wait> isolated = longest(whileIsolated, probes);
        Optional<Wait> connected = longest(whileConnected, probes);
        if (!probes.isEmpty() && window.failoverIsolates(client)) {
            isolated = Optional.of(isolated.orElse(Wait.ZERO));
        } else if (sawFault(probes)) {
            connected = Optional.of(sinceFault(connected.orElse(Wait.ZERO), probes));
        }

        Optional<Outage> worst = whileConnected.stream()
                .max(Comparator.comparingLong(outage -> length(outage, probes).most()));
        return new Downtime.Region(client, writes, connected, isolated, worst, downAtHeal(whileConnected, probes));
    }

    /** Returns an outage's length since the fault. It is a lower bound if the heal may have ended the outage. */
    Wait length(Outage outage, List<Operation> probes) {
        Wait wait = outage.length();
        if (countsFromWindowStart(outage, probes)) {
            wait = wait.plus(outage.since() - window.span.from());
        }
        // Nobody knows how long an outage would have lasted without the heal.
        boolean endedByHeal = (healMayHaveHelped() || relapsed(outage, probes)) && lastsUntilHeal(outage, probes);
        return wait.censoredIf(endedByHeal);
    }

    private Optional<Wait> longest(List<Outage> outages, List<Operation> probes) {
        return outages.stream().map(outage -> length(outage, probes)).reduce(Wait::orLonger);
    }

    /** An earlier wait is cut off at the start. One that begins with a failover's first probe is extended to it. */
    private boolean countsFromWindowStart(Outage outage, List<Operation> probes) {
        if (outage.since() < window.span.from()) {
            return true;
        }
        return window.failover.isPresent() && sawFault(probes) && outage.since() == probes.get(0).t();
    }

    private boolean healMayHaveHelped() {
        if (window.failover.isPresent()) {
            return !window.writesResumed();
        }
        return window.faults.stream().anyMatch(fault -> fault.activeAt(window.span.to()));
    }

    /** Returns whether a region was served after the failover, but was waiting again when the heal began. */
    private boolean relapsed(Outage outage, List<Operation> probes) {
        long heal = window.span.to();
        if (window.failover.isEmpty() || outage.is(Cause.Type.ISOLATION) || outage.span().to() < heal) {
            return false;
        }
        // Earlier probes can hang behind a cut link until the heal, although the client has long left that node.
        long served = Requests.firstSuccess(probes).orElse(heal);
        return probes.stream().filter(probe -> probe.t() >= served && probe.t() < heal - Wait.IN_FLIGHT)
                .anyMatch(probe -> probe.failed() || probe.end() >= heal);
    }

    private boolean lastsUntilHeal(Outage outage, List<Operation> probes) {
        long heal = window.span.to();
        boolean beganJustBeforeHeal = outage.span().from() > heal - Wait.IN_FLIGHT;
        if (beganJustBeforeHeal) {
            return false;
        }
        if (outage.span().to() >= heal) {
            return true;
        }
        // The last failure of a partial outage can come many probes before its end.
        int successes = Series.during(probes, new Span(outage.span().to(), heal)).size();
        double byChance = outage.partial().map(ProbeDowntime::successesByChance).orElse(0.0);
        return successes < byChance;
    }

    /** Returns half the run of successes that would end a partial outage. */
    private static double successesByChance(Proportion failed) {
        double outlier = PartialOutage.OUTLIER * (1 - failed.share()) / failed.share();
        return Math.min(PartialOutage.MAX_GAP, outlier) / 2;
    }

    /** Returns for how long the region had been down when the heal began; 0 if it was served. */
    private long downAtHeal(List<Outage> outages, List<Operation> probes) {
        // A fault that Longhaul ended because writes had resumed cannot show that they did not.
        if (window.failover.isPresent() && window.writesResumed()) {
            return 0;
        }
        return outages.stream().filter(outage -> lastsUntilHeal(outage, probes))
                .filter(outage -> !length(outage, probes).untold())
                .mapToLong(outage -> window.span.to() - outage.span().from()).max().orElse(0);
    }

    /** Returns whether the probes ran when the window began. */
    private boolean sawFault(List<Operation> probes) {
        if (probes.isEmpty()) {
            return false;
        }
        long untilFirstProbe = probes.get(0).t() - window.span.from();
        return untilFirstProbe <= Series.pause(window.timeline.interval());
    }

    /** Returns the downtime of a region whose probes saw the fault, given its longest outage. */
    private Wait sinceFault(Wait outage, List<Operation> probes) {
        boolean failover = hasLeader && window.failover.isPresent();
        Wait longest = outage;
        // The failure of a leader interrupts the service, even if it is too brief for a probe to fail.
        if (failover && window.trial.kind().takesTheLeader() && Requests.firstSuccess(probes).isPresent()) {
            Wait untilServed = untilFirstSuccess(probes);
            // If Longhaul itself may have caused the failures, the outage's value stands.
            boolean longer = probes.get(0).failed()
                    ? untilServed.most() > outage.most() && !outage.untold()
                    : untilServed.most() >= outage.most();
            if (longer) {
                longest = untilServed.censoredIf(!outage.over());
            }
        }
        long lower = outage.lower();
        // The built-in node cannot serve without its leader, so its outage certainly begins with the fault.
        if (failover && window.trial.cell().own()) {
            lower = Math.max(lower, provenSinceFault(probes));
        }
        long upper = Math.max(outage.upper(), window.timeline.interval());
        return longest.within(lower, upper);
    }

    /** A later probe can succeed while the first one still waits, and that ends the outage. */
    private Wait untilFirstSuccess(List<Operation> probes) {
        long fault = window.span.from();
        long served = Requests.firstSuccess(probes).orElseThrow();
        long waited = served - fault;
        long ownDelay = window.ownDelay(probes.get(0)).applyAsLong(fault, served);
        return new Wait(waited - ownDelay, waited, true);
    }

    /** A failed probe proves an outage up to its due time, and a slow one up to its answer minus the usual latency. */
    private long provenSinceFault(List<Operation> probes) {
        long fault = window.span.from();
        Operation first = probes.get(0);
        long usualLatency = longestLatencyBeforeFault(first.client(), first.writes());
        long served = Requests.firstSuccess(probes).orElse(first.t());
        boolean waited = !first.failed() && served - first.t() > usualLatency;

        long provenByWaiting = waited ? served - usualLatency : fault;
        long provenByFailures = probes.stream().takeWhile(Operation::failed).mapToLong(Operation::t).max().orElse(0);
        return Math.max(provenByFailures, provenByWaiting) - fault;
    }

    private long longestLatencyBeforeFault(String client, boolean writes) {
        return window.requests(client, writes).stream()
                .filter(probe -> !probe.failed() && probe.end() < window.span.from())
                .mapToLong(probe -> probe.end() - probe.t()).max().orElse(0);
    }
}
