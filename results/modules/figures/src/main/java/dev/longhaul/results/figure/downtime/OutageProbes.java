package dev.longhaul.results.figure.downtime;

import dev.longhaul.results.figure.statistics.InOrder;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Probe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the probes of one outage show: which requests failed, why, and the bounds of its length. */
final class OutageProbes {

    /** The chance that background errors or lucky probes move one end of an outage beyond its bound. */
    static final double RISK = 0.001;
    private static final int MORE_OLD_FAILURES = 3;
    private static final double NEARLY_ALL = 0.9;
    /** The most intervals between two reads of old secrets. */
    static final int OLD_READ_STEP = 3;

    final Probe.Kind kind;
    private final Series series;
    private final OutageFinder.Found found;
    private final List<Probe> due;
    /** Those of the affected kind. */
    private final List<Operation> affected;
    private final long latency;
    private final long detour;

    /** @param detour what a request may take longer than before, if the client has moved to a distant node */
    OutageProbes(Series series, OutageFinder.Found found, long detour) {
        this.detour = detour;
        this.series = series;
        this.found = found;
        // A partial outage without an end lasts until its last failure is due.
        due = InOrder.between(series.sent, Probe::t, found.span().from(), found.span().to() + 1);
        kind = hitsOldSecrets() ? Probe.Kind.OLD_READ : series.kind;
        affected = due.stream().filter(this::isAffected).map(Probe::request).toList();
        latency = series.normalLatency(found.span().from());
    }

    private boolean hitsOldSecrets() {
        long old = failures().filter(probe -> probe.kind() == Probe.Kind.OLD_READ).count();
        long recent = failures().count() - old;
        return old > 1 && (recent == 0 && due.stream().anyMatch(probe -> probe.kind() == Probe.Kind.READ)
                || old >= recent + MORE_OLD_FAILURES
                        && old >= NEARLY_ALL * due.stream().filter(one -> one.kind() == Probe.Kind.OLD_READ).count());
    }

    private boolean isAffected(Probe probe) {
        return kind != Probe.Kind.OLD_READ || probe.kind() == kind;
    }

    private Stream<Probe> failures() {
        return due.stream().filter(probe -> probe.result() == Probe.Result.FAILED);
    }

    /** Returns the most nanoseconds between two probes of a kind. */
    static long step(Probe.Kind kind, Series series) {
        return kind == Probe.Kind.OLD_READ ? OLD_READ_STEP * series.interval : series.interval;
    }

    /** Returns how many failures at one end of an outage may be background errors. */
    static long chanceFailures(double rate) {
        return rate == 0 ? 0 : (long) (Math.log(RISK) / Math.log(rate));
    }

    /**
     * Returns the share of the affected requests that failed or hung, unless the outage was total. Around a fault and
     * its heal, a few requests overtake others even then.
     */
    Optional<Proportion> partial() {
        boolean total = longestSilence().length() >= NEARLY_ALL * found.span().length();
        return total ? Optional.empty() : failedShare();
    }

    private Optional<Proportion> failedShare() {
        if (kind != Probe.Kind.OLD_READ || found.partial().isEmpty()) {
            return found.partial();
        }
        List<PartialOutage.Burst> bursts = PartialOutage.bursts(affected, Periods.NONE);
        return bursts.size() < 2
                ? Optional.empty()
                : Optional.of(Proportion.of(bursts.stream().mapToLong(PartialOutage.Burst::length).sum(),
                        bursts.get(bursts.size() - 1).last() - bursts.get(0).first() + 1));
    }

    String reason() {
        return failures().findAny().isEmpty() ? "no response" : FailureReasons.commonest(failures());
    }

    /** Returns for how long the probes prove that the outage lasted. */
    long lower(double backgroundRate, double hiddenRate) {
        Span silence = found.partial().isEmpty() ? found.longest() : longestSilence();
        double rate = found.partial().isEmpty() ? backgroundRate : Math.max(backgroundRate, hiddenRate);
        long total = Math.max(0, proven(Series.during(affected, silence), silence.to())
                - (found.over() ? 2 : 1) * chanceFailures(rate) * step(kind, series));
        return found.partial().isEmpty()
                ? total
                : ProvenStretches.of(affected, backgroundRate, hiddenRate).stream()
                        .mapToLong(stretch -> proven(stretch, Long.MIN_VALUE)).reduce(total, Math::max);
    }

    /** Returns the longest period from a probe until the first success of that probe or a later one. */
    private Span longestSilence() {
        long served = found.span().to();
        Span longest = new Span(served, served);
        for (int at = affected.size() - 1; at >= 0; at--) {
            Operation probe = affected.get(at);
            served = probe.failed() ? served : Math.min(served, probe.end());
            longest = served - probe.t() > longest.length() ? new Span(probe.t(), served) : longest;
        }
        return longest;
    }

    /** A failure proves an outage when it is due. A probe that hangs proves one until its answer ends it. */
    private long proven(List<Operation> probes, long served) {
        // A late success includes the pause before its last attempt.
        long own = latency + Math.max(detour, series.interval / 2);
        List<Operation> bad = probes.stream()
                .filter(one -> one.failed() || one.end() - one.t() > own).toList();
        if (bad.isEmpty()) {
            return 0;
        }
        long since = Math.min(bad.get(0).end(), bad.get(0).t() + latency);
        return bad.stream()
                .mapToLong(one -> one.failed() || one.end() > served ? one.t() : one.end() - own).max()
                .orElseThrow() - since;
    }

    /**
     * Returns the most that the outage can have lasted: from the probe before it until the success after it.
     *
     * @param measured the period of its estimate
     * @param earliest when its cause began
     */
    long upper(Span measured, long earliest) {
        long step = step(kind, series);
        long luck = failedShare().filter(failed -> failed.share() < 1)
                .map(failed -> (long) (step * Math.log(RISK) / Math.log(1 - failed.share()))).orElse(0L);
        long before = InOrder.between(series.sent, Probe::t, measured.from() - Series.pause(step), measured.from())
                .stream().filter(this::isAffected).mapToLong(Probe::t).max().orElse(measured.from() - step);
        long lastFailure = failures().mapToLong(Probe::t).max().orElse(measured.from());
        // Once a read-back has called the old secrets lost, the probes skip them. They may still return later.
        long after = kind != Probe.Kind.OLD_READ
                ? measured.to()
                : InOrder.between(series.sent, Probe::t, lastFailure + 1, Long.MAX_VALUE).stream()
                        .filter(this::isAffected).mapToLong(Probe::end).findFirst()
                        .orElse(series.sent.get(series.sent.size() - 1).end());
        // The last requests of a partial outage may have hung too briefly to count as failures.
        long answered = found.partial().isEmpty()
                ? after
                : affected.stream().filter(one -> !one.failed())
                        .mapToLong(Operation::end).reduce(after, Math::max);
        return Math.max(answered, measured.to()) + (found.over() ? luck : 0)
                - Math.max(before - luck, Math.min(earliest, measured.from()));
    }
}
