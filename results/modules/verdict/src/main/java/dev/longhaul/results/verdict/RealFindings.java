package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Twin;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.statistics.Statistics;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Finding.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The trials of a cell, held against each objective; missed or met only where that is more than chance, and missed by no single accident. */
final class RealFindings {
    /** The run's other clusters can slow a write by this many nanoseconds, so a smaller excess proves nothing. */
    private static final double SHARED_HOST = 3e6;
    private static final List<TrialKind> LOSSES = List.of(TrialKind.KILL, TrialKind.CUT_OFF);

    private final CellResult cell;
    private final WorldWrites world;

    /** @param world what writes take there */
    RealFindings(CellResult cell, WorldWrites world) {
        this.cell = cell;
        this.world = world;
    }

    Finding held(Objective objective) {
        double limit = objective.limit();
        if (objective.metric() == Metric.SPURIOUS_PER_DAY) {
            return spurious(cell.quiet().spurious(), limit, "");
        }
        if (objective.metric() == Metric.TIME_TO_FIRST_WRITE) {
            return firstWrite(limit);
        }
        if (objective.metric() == Metric.WRITE_FACTOR) {
            return writeFactor(limit);
        }
        if (objective.metric() == Metric.TIME_TO_LEADER) {
            return median(Metric.TIME_TO_LEADER, cell.timeToLeader(), limit, "");
        }
        throw new AssertionError(objective.metric());
    }

    /** Whether more first writes came later than 99 of 100 simulated ones than chance explains: the twin of such a cell decides nothing. */
    boolean areLaterThan(Twin twin) {
        long late = 0;
        long n = 0;
        for (Twin.Loss loss : twin.losses()) {
            for (Sample real : cell.recovery(loss.kind()).stream().flatMap(r -> r.firstWrite().values().stream())
                    .toList()) {
                n += real.n();
                late += LongStream.concat(real.observed(), real.censored()).filter(v -> v > loss.firstWriteP99())
                        .count();
            }
        }
        return late >= Evidence.LEAST && Statistics.moreThan(0.01, late, n);
    }

    /** Missed or met only where the interval lies wholly on one side. */
    static Finding spurious(Rate rate, double limit, String about) {
        if (rate.nanos() == 0) {
            return unmeasured(Metric.SPURIOUS_PER_DAY, limit);
        }
        Interval day = rate.dailyInterval();
        Outcome status = day.low() > limit && rate.events() >= Evidence.LEAST
                ? Outcome.MISSED
                : day.high() <= limit ? Outcome.MET : Outcome.NOT_MEASURED;
        return new Finding(Metric.SPURIOUS_PER_DAY, status, rate.perDay(), false, day, limit, rate.events(), about);
    }

    private Finding firstWrite(double limit) {
        TreeMap<String, Sample> clients = new TreeMap<>();
        for (TrialKind kind : LOSSES) {
            cell.recovery(kind).ifPresent(
                    r -> r.firstWrite().forEach((client, sample) -> clients.merge(client, sample, Sample::plus)));
        }
        return clients.entrySet().stream().map(e -> firstWrite(e.getValue(), limit, e.getKey()))
                .max(Comparator.comparing((Finding f) -> f.status() == Outcome.MISSED)
                        .thenComparingDouble(Finding::value))
                .orElseGet(() -> unmeasured(Metric.TIME_TO_FIRST_WRITE, limit));
    }

    /**
     * 99 of 100 losses must keep the limit. Fewer trials than a p99 needs miss it where more were beyond than that explains: their median would
     * let nearly half pass, and their largest would blame a single one.
     */
    private static Finding firstWrite(Sample sample, double limit, String client) {
        Quantile tail = sample.quantile(0.99).orElseThrow();
        if (sample.n() >= Sample.MIN_FOR_P99) {
            return time(Metric.TIME_TO_FIRST_WRITE, Optional.of(tail), limit, client);
        }
        long beyond = LongStream.concat(sample.observed().filter(v -> v > limit),
                sample.censored().filter(v -> v >= limit)).count();
        boolean open = beyond > 0 || sample.censoredCount() > 0;
        Outcome status = beyond >= Evidence.LEAST && Statistics.moreThan(0.01, beyond, sample.n())
                ? Outcome.MISSED
                : open ? Outcome.NOT_MEASURED : Outcome.MET;
        return new Finding(Metric.TIME_TO_FIRST_WRITE, status, tail.value(), tail.beyond(), Interval.UNKNOWN, limit,
                sample.n(), client);
    }

    /** A limit of the user's is held against the median of the trials themselves: missed where its error leaves no doubt and two are beyond. */
    static Finding median(Metric metric, Sample sample, double limit, String about) {
        Finding seen = time(metric, sample.median(), limit, about);
        long beyond = LongStream.concat(sample.observed().filter(v -> v > limit),
                sample.censored().filter(v -> v >= limit)).count();
        boolean doubtful = seen.status() == Outcome.MISSED
                && (beyond < Evidence.LEAST || sample.median().orElseThrow().error() >= seen.value() - limit);
        return sample.n() < Evidence.LEAST || doubtful
                ? new Finding(metric, Outcome.NOT_MEASURED, seen.value(), seen.beyond(), seen.interval(), limit,
                        sample.n(), about)
                : seen;
    }

    /** A censored quantile misses a limit that it was seen to pass, and says nothing of a larger one. */
    static Finding time(Metric metric, Optional<Quantile> quantile, double limit, String about) {
        if (quantile.isEmpty()) {
            return unmeasured(metric, limit);
        }
        Quantile q = quantile.get();
        Outcome status = q.value() > limit || q.beyond() && q.value() >= limit
                ? Outcome.MISSED
                : q.beyond() ? Outcome.NOT_MEASURED : Outcome.MET;
        return new Finding(metric, status, q.value(), q.beyond(), q.interval(), limit, q.n(), about);
    }

    /** Where the disk was not measured, it may be all that is too much: the limit then is kept, or nothing is known. */
    private Finding writeFactor(double limit) {
        Finding worst = unmeasured(Metric.WRITE_FACTOR, limit);
        for (WriteLatency pair : world.pairs()) {
            Optional<Quantile> median = pair.latency().median();
            if (median.isPresent() && pair.bound().orElse(0) > 0) {
                double bound = pair.bound().getAsLong() + Math.max(0, world.sync());
                double value = median.get().value() / bound;
                Interval at = median.get().interval();
                double most = limit * bound + WriteLatency.PROCESSING;
                Outcome status = at.low() > most + SHARED_HOST
                        ? Outcome.MISSED
                        : at.high() <= most ? Outcome.MET : Outcome.NOT_MEASURED;
                boolean missed = status == Outcome.MISSED;
                if (missed && world.sync() == WorldWrites.UNMEASURED) {
                    return unmeasured(Metric.WRITE_FACTOR, limit);
                }
                boolean worse = Double.isNaN(worst.value()) || missed && worst.status() != Outcome.MISSED
                        || missed == (worst.status() == Outcome.MISSED) && value > worst.value();
                worst = !worse
                        ? worst
                        : new Finding(Metric.WRITE_FACTOR, status, value, false,
                                new Interval(at.low() / bound, at.high() / bound), limit, median.get().n(),
                                pair.client() + (pair.led() ? " to a leader in " + pair.leader() : ""));
            }
        }
        return worst;
    }

    static Finding unmeasured(Metric metric, double limit) {
        return new Finding(metric, Outcome.NOT_MEASURED, Double.NaN, false, Interval.UNKNOWN, limit, 0, "");
    }
}
