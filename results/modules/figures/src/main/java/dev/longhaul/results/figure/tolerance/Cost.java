package dev.longhaul.results.figure.tolerance;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Measurement.Injection;
import dev.longhaul.results.record.Measurement.Injection.Winner;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * What one disturbance of a kind does to a configuration. Just above the tolerance, the old leader may win the election
 * again. After a long disturbance it cannot, so results are interpolated between the two.
 */
final class Cost {
    /** An injection is long from this multiple of the tolerance's upper end. */
    private static final double LONG = 1.5;
    /** Without a long injection, a disturbance of this multiple is taken to outlast the election. */
    private static final double OUTLASTS = 8;
    /** Below this share of the tolerance's lower end, no injection supports a ramp. */
    private static final double SAFE = 0.8;

    private final double safe;
    private final List<DoubleUnaryOperator> chances;
    private final Uncertain ramp;
    private final DoubleUnaryOperator tolerated;
    private final Uncertain wait;
    private final Election near;
    private final Election far;

    /** @param moves the chance that another node wins */
    private record Election(double length, Uncertain moves, Uncertain downtime) {}

    /**
     * The expected result of one disturbance. Downtimes are in nanoseconds.
     *
     * @param moves the chance that it moves the leader
     * @param falseAlarm the downtime of its election, times the chance of one
     * @param tolerated its downtime without an election, times the chance of none
     * @param duration the time until its election is decided, times the chance of one
     */
    record Expected(double elections, double moves, double falseAlarm, double tolerated, double duration) {
        static final Expected NOTHING = new Expected(0, 0, 0, 0, 0);

        Expected plus(Expected other, double weight) {
            return new Expected(elections + weight * other.elections, moves + weight * other.moves,
                    falseAlarm + weight * other.falseAlarm, tolerated + weight * other.tolerated,
                    duration + weight * other.duration);
        }
    }

    Cost(Tolerance tolerance) {
        long high = tolerance.high();
        long seed = tolerance.sizes(true).sum() + tolerance.kind().ordinal();
        safe = high == Tolerance.UNKNOWN ? high : SAFE * tolerance.low();
        chances = Stream.concat(tolerance.chances(Uncertain.VARIANTS).stream(), Stream.of(tolerance.chance())).toList();
        ramp = new Uncertain(Uncertain.BEST, share -> share * Uncertain.VARIANTS, seed);
        tolerated = tolerance.toleratedDowntime();
        wait = Uncertain.mean(tolerance.waitsPerSecond());

        double limit = LONG * Math.max(high, tolerance.sizes(true).min().orElse(0));
        Map<Boolean, List<Injection>> elections = tolerance.injections().stream().filter(Injection::election)
                .collect(Collectors.partitioningBy(one -> one.size() > limit));
        List<Injection> brief = elections.get(false);
        List<Injection> lasting = elections.get(true);
        // The long injections are few, so they get a downtime of their own only if it is longer.
        boolean slower = !downtimes(lasting).isEmpty() && downtimes(lasting).mean() > tolerance.downtime(true).mean();
        near = new Election(high, moves(brief, ~seed), slower
                ? Uncertain.mean(downtimes(brief), downtimes(lasting))
                : Uncertain.mean(tolerance.downtime(true)));
        double moves = lasting.stream().filter(one -> one.winner() != Winner.UNKNOWN)
                .mapToInt(one -> one.winner() == Winner.OTHER ? 1 : 0).average().orElse(1);
        // Once a disturbance outlasts the failover, its length no longer matters.
        double failover = lasting.stream()
                .mapToLong(one -> one.downtime() > 0 ? Math.min(one.size(), one.downtime()) : one.size()).average()
                .orElse(OUTLASTS * high);
        far = new Election(Math.max(limit, failover),
                lacksWinners(tolerance) ? near.moves : new Uncertain(moves, any -> moves, 0),
                slower ? Uncertain.mean(downtimes(lasting), downtimes(brief)) : near.downtime);
    }

    /** Returns whether a search had elections, but did not see who won them. */
    static boolean lacksWinners(Tolerance tolerance) {
        return tolerance.injections().stream().filter(Injection::election).map(Injection::winner).distinct().toList()
                .equals(List.of(Winner.UNKNOWN));
    }

    /** Without winners, the estimate keeps the leader in place, which gives the most elections. */
    private static Uncertain moves(List<Injection> elections, long seed) {
        double moved = elections.stream().filter(one -> one.winner() == Winner.OTHER).count();
        double stayed = elections.stream().filter(one -> one.winner() == Winner.SAME).count();
        return moved + stayed == 0
                ? new Uncertain(0, Math::rint, seed)
                : new Uncertain(moved / (moved + stayed),
                        BetaDistribution.of(moved + 0.5, stayed + 0.5)::inverseCumulativeProbability, seed);
    }

    private static Sample downtimes(List<Injection> injections) {
        return Sample.of(injections.stream().mapToLong(Injection::downtime).filter(time -> time >= 0));
    }

    /** Returns whether a disturbance of this length can cause neither an election nor downtime. */
    boolean isHarmless(double length) {
        return length <= safe && tolerated.applyAsDouble(length) == 0;
    }

    /** @param blocking whether writes stop until the disturbance ends, even after an election */
    Expected of(double length, boolean blocking, int variant) {
        double elects = length <= safe ? 0 : chances.get((int) ramp.get(variant)).applyAsDouble(length);
        double share = Math.max(0, Math.min(1, (length - near.length) / (far.length - near.length)));
        // Another node gains its advantage late, once its own timer has expired.
        double moves = (1 - share * share) * near.moves.get(variant) + share * share * far.moves.get(variant);
        double downtime = Math.max(blocking ? length : 0,
                (1 - share) * near.downtime.get(variant) + share * far.downtime.get(variant));
        // The election is decided after the tolerance has passed, and before writes resume.
        double duration = Math.max(blocking ? length : 0, (Math.min(length, near.length) + downtime) / 2);
        return new Expected(elects, elects * moves, elects * downtime,
                (1 - elects) * tolerated.applyAsDouble(length) * wait.relative(variant), elects * duration);
    }
}
