package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.run.Difference.Figure;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.TwinRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/** Measures a twin, and holds it against the real trials of its cell. */
final class TwinMeasures {
    private TwinMeasures() {
    }

    /**
     * @param recoveries of the real trials
     * @param quiet of the real trials
     * @param seed of the bootstrap
     */
    static Twin of(TwinRecord twin, List<Recovery> recoveries, Quiet quiet, long seed) {
        List<Twin.Loss> losses = twin.losses().stream().map(TwinMeasures::loss).toList();
        Rate elections = Rate.of(twin.elections(), twin.quiet());
        double share = twin.quiet() == 0 ? 0 : (double) twin.leaderless() / twin.quiet();
        List<Difference> agreement = new ArrayList<>();
        for (Recovery recovery : recoveries) {
            losses.stream().filter(l -> l.kind() == recovery.kind())
                    .forEach(loss -> agreement.addAll(times(recovery, loss, seed)));
        }
        // a cluster that has no leader may elect never or always: its elections are not compared
        boolean led = quiet.leaderlessShare() <= Quiet.LEADERLESS_LIMIT && share <= Quiet.LEADERLESS_LIMIT;
        if (led && !isInDoubt(quiet, elections)) {
            Difference.rates(Figure.ELECTIONS, quiet.elections(), elections).ifPresent(agreement::add);
        }
        return new Twin(twin.seed(), losses, twin.lostRegions(), elections, Rate.of(twin.campaigns(), twin.quiet()),
                Rate.of(twin.spurious(), twin.quiet()), twin.failedRounds(), twin.leaderless(), share, twin.open(),
                twin.episodes(), twin.events(), twin.wall(), twin.violations().size(),
                agreement);
    }

    /** Returns whether Longhaul may have caused the excess of real elections, or host stalls may hide the missing ones. */
    private static boolean isInDoubt(Quiet real, Rate simulated) {
        double excess = real.elections().perHour() - simulated.perHour();
        return excess > 0 && real.needed() > 0 || excess < 0 && real.excused();
    }

    private static Twin.Loss loss(TwinRecord.Loss loss) {
        Sample times = Sample.of(loss.times().stream().mapToLong(Long::longValue),
                LongStream.generate(loss::cap).limit(loss.censored()));
        return new Twin.Loss(loss.kind(), times, loss.cap(), loss.firstWriteP99(), loss.dualLeaders(),
                loss.dualLongest(),
                loss.sameTerm());
    }

    private static List<Difference> times(Recovery real, Twin.Loss twin, long seed) {
        String kind = real.kind().name().toLowerCase(Locale.ROOT);
        List<Difference> both = new ArrayList<>();
        // A wider interval would hide a disagreement, and verdicts would then trust the simulation.
        Sample times = real.timeToLeader().independent();
        Difference.mediansOfTwin(kind, times, twin.timeToLeader(), seed).ifPresent(both::add);
        Difference.meansOfTwin(kind, times, twin.timeToLeader(), seed).ifPresent(both::add);
        return both;
    }
}
