package dev.longhaul.chaos.runner;

import dev.longhaul.chaos.fault.Effect;
import dev.longhaul.chaos.runner.console.Console;
import dev.longhaul.chaos.runner.host.CpuStarvation;
import dev.longhaul.chaos.runner.host.CpuStarvation.Totals;
import dev.longhaul.chaos.trial.TrialResult;
import dev.longhaul.chaos.trial.TrialType.Stage;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.record.Reason;
import dev.longhaul.results.record.RecoveryRecord;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TrialRecord.Outcome;
import dev.longhaul.results.record.TrialRecord.Phases;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * Discards the trials of a product that lacked CPU time.
 *
 * <p>A long outage meets more overloads than a short one, so judging all of it would cut off the tail of the
 * distribution. Each outage is instead judged by a window of fixed length before its end. An overload that prolongs an
 * outage falls into that window, because the outage then ends soon after the overload does.
 *
 * @param cpu the totals at an instant, in nanoseconds since the run's origin
 * @param opened when the cluster was ready, so that the load of its start counts against no trial
 * @param remote whether the nodes run in a VM or on another machine, so that no sample shows this host's CPUs
 */
record StarvedTrials(LongFunction<Totals> cpu, ProbeDelays probeDelays, Timeouts timeouts, long opened,
        boolean remote) {
    private static final double MAX_SHARE = 0.1;
    /** A long partition or a slow restart must not dilute an overload. */
    private static final long MAX_OVERLOAD = 6_000_000_000L;
    /** With the seconds that precede a backlog, this is enough to make probes time out. */
    private static final long MAX_BACKLOG = 2_000_000_000L;
    /** Per {@link #MIN_WINDOW}. A delay of 1.2 s came with a false partial outage, and one of 0.4 s with none. */
    private static final long MAX_PROBE_DELAY = 500_000_000L;
    private static final long STEP = 250_000_000L;
    private static final double MOSTLY = 0.5;
    private static final long MIN_WINDOW = 10_000_000_000L;
    /** One election, and the two timeouts for which a trial lets the cluster settle. */
    private static final int WINDOW_TIMEOUTS = 3;
    private static final String OVERLOADED = "the host was busy: the container engine was overloaded for ";
    private static final String CROWDED = "other clusters were running, and the CPUs were saturated for ";

    /**
     * Returns the result, made invalid if the host may have distorted it.
     *
     * @param cap the time limit of the trial's fault, in nanoseconds
     * @param shared whether other clusters of the run were working
     * @param largeSample whether the window may begin before the trial, which gives short outages the same risk as long
     *            ones. In a small sample, one overload could then discard a trial and all its replacements.
     */
    TrialResult judge(Stage stage, TrialResult result, long cap, boolean shared, boolean largeSample) {
        List<Limit> limits = limits(stage, result, cap,
                largeSample ? Math.min(opened, result.begun()) : result.begun());
        TrialResult judged = apply(limits, result, Totals::starved, TrialCause.HOST_BUSY, TrialRecord.STARVED)
                .or(() -> apply(limits, result, Totals::overloaded, TrialCause.HOST_BUSY, OVERLOADED)).orElse(result);
        if (!shared && !remote || !judged.valid()) {
            return judged;
        }
        // An overload of a second or two escapes the CPU samples, but can already stall new connections.
        long delay = limits.stream().filter(Limit::isStrict)
                .mapToLong(limit -> probeDelays.worst(limit.period(), MIN_WINDOW)).max().orElse(0);
        if (delay > MAX_PROBE_DELAY) {
            return discard(result, shared ? TrialCause.CROWDED : TrialCause.HOST_BUSY,
                    (shared ? "other clusters were running" : "the host was busy")
                            + ", and the probes were behind schedule for " + Console.time(delay));
        }
        if (!shared) {
            return judged;
        }
        // Brief saturation can multiply write latency. Only a lasting one makes requests time out, like an outage.
        ToLongFunction<Totals> crowded = stage == Stage.WRITE_LATENCY ? Totals::saturated : Totals::backlogged;
        return apply(limits.stream().map(Limit::forCrowding).toList(), result, crowded, TrialCause.CROWDED, CROWDED)
                .orElse(result);
    }

    /** Returns when the host was overloaded in a period, so that a report can bound the outages that it affected. */
    List<Span> overloads(Span period, boolean shared) {
        // The first saturated sample cannot yet tell who used the CPUs.
        return spans(period, CpuStarvation.PERIOD,
                added -> Math.max(Math.max(added.starved(), added.overloaded()), shared ? added.backlogged() : 0));
    }

    /** Returns when the CPUs had a backlog, which can explain an outage even if this cluster alone has caused it. */
    List<Span> backlogs(Span period) {
        return spans(period, CpuStarvation.BURST * CpuStarvation.PERIOD, Totals::backlogged);
    }

    /** Returns when the CPUs were saturated, however briefly. Another cluster's restart can stall writes that long. */
    List<Span> saturations(Span period) {
        return spans(period, 0, Totals::saturated);
    }

    /** @param lead the nanoseconds for which the condition holds before it is detected */
    private List<Span> spans(Span period, long lead, ToLongFunction<Totals> kind) {
        Deque<Span> found = new ArrayDeque<>();
        for (long at = period.from(); at < period.to(); at += STEP) {
            long end = Math.min(period.to(), at + STEP);
            long nanos = kind.applyAsLong(cpu.apply(end).since(cpu.apply(at)));
            if (nanos > 0) {
                long from = Math.max(0, end - nanos - lead);
                found.add(new Span(found.isEmpty() || found.getLast().to() < from ? from : found.removeLast().from(),
                        end));
            }
        }
        return List.copyOf(found);
    }

    /** The most nanoseconds of overload that a period may contain. */
    private record Limit(Span period, double nanos) {
        static Limit share(long from, long to, double share) {
            return new Limit(new Span(from, to), share * (to - from));
        }

        /** Only a limit for a part of a trial is lowered, so that a long outage runs no greater risk. */
        Limit forCrowding() {
            return isStrict() ? new Limit(period, Math.min(nanos, MAX_BACKLOG)) : this;
        }

        boolean isStrict() {
            return nanos < MOSTLY * period.length();
        }

        static Limit capped(long from, long to) {
            return new Limit(new Span(from, to), Math.min(MAX_OVERLOAD, MAX_SHARE * (to - from)));
        }
    }

    private List<Limit> limits(Stage stage, TrialResult result, long cap, long earliest) {
        Phases phases = result.phases();
        long begun = result.begun();
        if (phases.to() == 0) {
            return List.of(Limit.capped(begun, phases.end()));
        }
        long window = Math.max(MIN_WINDOW, WINDOW_TIMEOUTS * timeouts.max());
        Limit mostly = Limit.share(begun, phases.end(), MOSTLY);
        long inEffect = result.effects().stream().mapToLong(Effect::inEffect).max().orElse(phases.from());
        if ((stage == Stage.FAILOVER || stage == Stage.ROLE_FAULT) && phases.to() - inEffect >= cap) {
            // Such a downtime is measured only until the heal, and the recovery that follows can take minutes.
            long recovered = result.recovery().map(RecoveryRecord::until).orElse(phases.end());
            return List.of(Limit.capped(Math.max(earliest, phases.to() - window), phases.to()),
                    Limit.capped(Math.max(earliest, recovered - window), recovered), mostly);
        }
        if (stage == Stage.TOLERANCE && result.reusable()) {
            // The report leaves out each injection that met an overload.
            return List.of(mostly);
        }
        // The watch after the recovery must not dilute an overload. The timeline bounds the outages in it.
        long end = Math.min(phases.end(),
                result.recovery().map(seen -> Math.max(phases.live(), seen.until()) + MIN_WINDOW / 2)
                        .orElse(phases.end()));
        return switch (stage) {
            case START, FAILOVER, ROLE_FAULT, ASYMMETRIC -> List.of(
                    Limit.capped(Math.max(earliest, phases.to() - window), end), mostly);
            case RECOVERY -> List.of(Limit.capped(begun, phases.to()),
                    Limit.capped(Math.max(earliest, end - window), end), mostly);
            case WRITE_LATENCY -> List.of(Limit.share(phases.from(), phases.to(), MAX_SHARE));
            default -> List.of(Limit.share(begun, phases.end(), MAX_SHARE));
        };
    }

    private Optional<TrialResult> apply(List<Limit> limits, TrialResult result, ToLongFunction<Totals> kind,
            TrialCause cause, String reason) {
        for (Limit limit : limits) {
            long nanos = kind.applyAsLong(cpu.apply(limit.period().to()).since(cpu.apply(limit.period().from())));
            if (nanos > limit.nanos()) {
                long length = limit.period().length();
                return Optional.of(discard(result, cause,
                        reason + Console.time(Math.min(nanos, length)) + " out of " + Console.time(length)));
            }
        }
        return Optional.empty();
    }

    private static TrialResult discard(TrialResult result, TrialCause cause, String why) {
        Reason reason = Reason.own(why + (result.why().isEmpty() ? "" : "; ")).then(result.why());
        return new TrialResult(result.begun(), result.phases(), result.outcome(), false, reason, result.leader(),
                result.before(), result.after(), result.traffic(), result.effects(), result.recovery(),
                result.reusable() && result.outcome() != Outcome.NOT_HEALED, result.transfer(), cause);
    }
}
