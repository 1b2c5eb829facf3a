package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Finding.Outcome;
import java.util.Comparator;
import java.util.List;

/** What a twin says where the real trials cannot; its findings are about {@link Finding#SIMULATED}. */
final class TwinFindings {
    private static final List<TrialKind> LOSSES = List.of(TrialKind.KILL, TrialKind.CUT_OFF);

    private final Twin twin;

    TwinFindings(Twin twin) {
        this.twin = twin;
    }

    /** The real trials' finding where that is decided, else the twin's if it has one. Few trials have no tail: they can miss a p99, not meet it. */
    Finding decided(Finding real) {
        boolean tail = real.metric() == Metric.TIME_TO_FIRST_WRITE && real.n() < Sample.MIN_FOR_P99;
        if (real.status() == Outcome.MISSED || real.status() == Outcome.MET && !tail) {
            return real;
        }
        Finding simulated = switch (real.metric()) {
            case SPURIOUS_PER_DAY -> RealFindings.spurious(twin.spurious(), real.limit(), Finding.SIMULATED);
            case TIME_TO_LEADER -> RealFindings.median(Metric.TIME_TO_LEADER, losing(twin), real.limit(),
                    Finding.SIMULATED);
            case TIME_TO_FIRST_WRITE -> firstWrite(real);
            case VIOLATIONS, LEADERLESS_SHARE, LEADER_FOUND, WRITES_GO_ON, SERVED_AGAIN, WRITE_FACTOR, QUIET_TIME,
                    SINGLE_POINTS, THROUGHPUT, SERVED_LOAD, BURST_RECOVERY, OPERATION_LATENCY ->
                real;
        };
        return Double.isNaN(simulated.value()) ? real : simulated;
    }

    private Finding firstWrite(Finding real) {
        Twin.Loss worst = twin.losses().stream().filter(loss -> LOSSES.contains(loss.kind()))
                .max(Comparator.comparingLong(Twin.Loss::firstWriteP99)).filter(loss -> loss.firstWriteP99() > 0)
                .orElse(null);
        return worst == null
                ? real
                : new Finding(Metric.TIME_TO_FIRST_WRITE,
                        worst.firstWriteP99() < real.limit() ? Outcome.MET : Outcome.MISSED, worst.firstWriteP99(),
                        false,
                        Interval.UNKNOWN, real.limit(), Math.max(worst.timeToLeader().n(), twin.lostNodes()),
                        Finding.SIMULATED);
    }

    /** The real trials' share of time without a leader where that is decided, unless the twin's is beyond the limit. */
    Finding leaderless(Finding real) {
        if (twin.quiet() < Quiet.MIN_NANOS) {
            return real;
        }
        boolean beyond = twin.leaderlessShare() > Quiet.LEADERLESS_LIMIT;
        return outvoted(real, new Finding(Metric.LEADERLESS_SHARE, beyond ? Outcome.MISSED : Outcome.MET,
                twin.leaderlessShare(), false, Interval.UNKNOWN, Quiet.LEADERLESS_LIMIT, 1, Finding.SIMULATED));
    }

    /** The real trials' share that found a leader where that is decided, unless the twin found one in too few of its own. */
    Finding leaderFound(Finding real) {
        Sample all = losing(twin);
        return outvoted(real,
                Fitness.share(Metric.LEADER_FOUND, all.observedCount(), all.n(), true, Finding.SIMULATED));
    }

    /** The same where nobody leads: whether all regions were served again. */
    Finding servedAgain(Finding real) {
        return outvoted(real, Fitness.servedAgain(twin.lostRegions(), 0, true, Finding.SIMULATED));
    }

    /** Real quiet time where it is enough. */
    Finding quietTime(Finding real) {
        return outvoted(real, Fitness.quietTime(twin.quiet(), 1, Finding.SIMULATED));
    }

    /** The twin speaks where the real trials do not decide, and against the setting where they do not. */
    private static Finding outvoted(Finding real, Finding simulated) {
        boolean speaks = switch (simulated.status()) {
            case MISSED -> real.status() != Outcome.MISSED;
            case MET -> real.status() == Outcome.NOT_MEASURED;
            case NOT_MEASURED -> false;
        };
        return speaks ? simulated : real;
    }

    /** Simulated time-to-leader over kills and cut-offs. */
    static Sample losing(Twin twin) {
        return LOSSES.stream().flatMap(kind -> twin.loss(kind).stream())
                .map(Twin.Loss::timeToLeader).reduce(Sample.EMPTY, Sample::plus);
    }
}
