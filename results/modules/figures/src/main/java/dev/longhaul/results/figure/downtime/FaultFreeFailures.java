package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * The share of probes that failed, or waited out an outage, while no fault was active. Failures come in episodes, so
 * its confidence interval counts those, and a single outage proves no share.
 */
public final class FaultFreeFailures {
    /** The failed probes of each episode. A background error is an episode of its own. */
    private final List<Long> episodes = new ArrayList<>();
    private long probes;

    private FaultFreeFailures() {
    }

    /** @param incidental the outages of the trials that have no probes */
    public static Estimate of(List<Timeline> timelines, List<IncidentalOutage> incidental) {
        // Most of a run follows some heal. Those outages count only for a system that also goes down by itself.
        boolean spontaneous = timelines.stream().flatMap(one -> one.outages().stream())
                .anyMatch(FaultFreeFailures::isSpontaneous)
                || incidental.stream()
                        .anyMatch(one -> one.trial().kind().isUndisturbed() && one.length().least() >= Wait.IN_FLIGHT);
        FaultFreeFailures all = new FaultFreeFailures();
        timelines.forEach(timeline -> all.add(timeline, spontaneous));
        return all.estimate();
    }

    private static boolean isSpontaneous(Outage outage) {
        return outage.is(Cause.Type.UNKNOWN)
                || outage.is(Cause.Type.HEAL) && outage.span().from() - outage.cause().t() > Causes.AFTERMATH;
    }

    private void add(Timeline timeline, boolean spontaneous) {
        Periods counted = counted(timeline, spontaneous);
        Map<Span, Long> failed = new HashMap<>();
        timeline.periodic().forEach(series -> {
            List<Outage> own = timeline.outages(series).toList();
            Periods down = new Periods(own.stream().map(Outage::span));
            Periods total = new Periods(own.stream().filter(one -> one.partial().isEmpty()).map(Outage::span));
            for (Operation probe : series.probes) {
                boolean inOutage = down.at(probe.t()).isPresent();
                if (timeline.causes.disturbed.touches(probe.t(), probe.end()) || timeline.lateness.excuses(probe)
                        || inOutage && counted.at(probe.t()).isEmpty()) {
                    continue;
                }
                probes++;
                if (inOutage && (probe.failed() || total.at(probe.t()).isPresent())) {
                    failed.merge(counted.at(probe.t()).orElseThrow(), 1L, Long::sum);
                } else if (probe.failed()) {
                    episodes.add(1L);
                }
            }
        });
        episodes.addAll(failed.values());
    }

    /** Returns the outages that count. A heal excuses its longest one, which the RTO judges. */
    private static Periods counted(Timeline timeline, boolean spontaneous) {
        List<Outage> all = timeline.outages().stream().filter(one -> !one.kind().occasional()).toList();
        Periods excused = new Periods(all.stream().filter(one -> one.is(Cause.Type.HEAL))
                .collect(Collectors.toMap(one -> one.cause().t(), Outage::span,
                        BinaryOperator.maxBy(Comparator.comparingLong(Span::length))))
                .values().stream());
        return new Periods(all.stream().filter(one -> one.is(Cause.Type.UNKNOWN)
                || spontaneous && one.is(Cause.Type.HEAL) && !excused.touches(one.span().from(), one.span().to()))
                .map(Outage::span));
    }

    /** Unequal episodes count as fewer equal ones with the same variance (Fay and Feuer 1997). */
    private Estimate estimate() {
        double failed = episodes.stream().mapToDouble(size -> size).sum();
        if (failed == 0) {
            return Estimate.NONE;
        }
        double share = failed / probes;
        Rate equal = Rate.of((long) (failed * failed / episodes.stream().mapToDouble(size -> size * size).sum()), 1);
        return new Estimate(share, false, share * equal.interval().low() / equal.perHour(),
                Math.min(1, share * equal.interval().high() / equal.perHour()), probes);
    }
}
