package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.run.TrialCount;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.trial.Quiet;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.verdict.Finding.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether a setting can be used at all, by its real trials: it keeps a leader, replaces a lost one, and takes writes meanwhile. Each is missed or met
 * as far as {@link Evidence} allows.
 */
final class Fitness {
    private static final double HALF = 0.5;
    private static final List<TrialKind> ONE_WAY = Stream.of(TrialKind.values())
            .filter(kind -> kind.nature().leader() == FaultNature.Leader.CUT_OFF_ONE_WAY).toList();

    private final CellResult cell;
    private final double replacement;
    private final boolean virtual;

    /**
     * @param replacement how long it takes at most to replace a leader at the first attempt, ns
     * @param virtual whether the trials ran in virtual time
     */
    Fitness(CellResult cell, long replacement, boolean virtual) {
        this.virtual = virtual;
        this.cell = cell;
        this.replacement = replacement;
    }

    /** Without the time that pauses of the machine explain. */
    Finding leaderless() {
        Quiet quiet = cell.quiet();
        double watched = quiet.nanos() - quiet.paused();
        if (watched <= 0) {
            return RealFindings.unmeasured(Metric.LEADERLESS_SHARE, Quiet.LEADERLESS_LIMIT);
        }
        double leaderless = quiet.leaderless() - quiet.paused();
        double share = leaderless / watched;
        Interval interval = Evidence.leaderlessShare(watched, leaderless, replacement);
        Outcome seen = share > Quiet.LEADERLESS_LIMIT ? Outcome.NOT_MEASURED : Outcome.MET;
        Outcome status = watched < Quiet.MIN_NANOS
                ? Outcome.NOT_MEASURED
                : interval.low() > Quiet.LEADERLESS_LIMIT ? Outcome.MISSED : seen;
        return new Finding(Metric.LEADERLESS_SHARE, status, share, false, interval, Quiet.LEADERLESS_LIMIT,
                quiet.windows(), "");
    }

    /** Cold starts, lost leaders and trials that never got a leader to lose; one-way losses also by themselves, which few others would hide. */
    Finding leaderFound() {
        Finding worst = leaderFound(EnumSet.allOf(TrialKind.class), "");
        for (TrialKind kind : ONE_WAY) {
            Finding alone = leaderFound(EnumSet.of(kind), "leader " + kind.name().toLowerCase(Locale.ROOT));
            worst = alone.status() == Outcome.MISSED && worst.status() != Outcome.MISSED ? alone : worst;
        }
        return worst;
    }

    private Finding leaderFound(Set<TrialKind> kinds, String about) {
        long found = 0;
        long tried = 0;
        for (Recovery recovery : cell.recoveries()) {
            if (kinds.contains(recovery.kind())) {
                found += recovery.timeToLeader().observedCount();
                tried += recovery.timeToLeader().n();
            }
        }
        for (TrialKind kind : kinds) {
            tried += Optional.ofNullable(cell.trials().get(kind)).map(TrialCount::failedToStart).orElse(0);
        }
        return share(Metric.LEADER_FOUND, found, tried, virtual, about);
    }

    static Finding share(Metric metric, long hits, long n, boolean virtual, String about) {
        if (n == 0) {
            return RealFindings.unmeasured(metric, HALF);
        }
        Proportion share = Proportion.of(hits, n);
        return new Finding(metric, Evidence.ofTrials(hits, n, virtual), share.share(), false, share.interval(), HALF, n,
                about);
    }

    /**
     * Whether clients that can reach a majority get writes acknowledged while the leader of a region is lost: the worst region. One trial is an
     * accident where the twin says otherwise.
     *
     * @param simulated the same of a twin that agrees
     */
    Finding writesGoOn(List<LostRegion> simulated) {
        List<Finding> regions = new ArrayList<>();
        for (LostRegion region : cell.lostRegions()) {
            boolean judged = region.losses() > 1
                    || simulated.stream().noneMatch(twin -> twin.region().equals(region.region()));
            if (judged) {
                regions.add(writesGoOn(region, virtual, region.region()));
            }
        }
        simulated.forEach(region -> regions.add(writesGoOn(region, true, region.region() + ", " + Finding.SIMULATED)));
        return regions.stream().min(Comparator.comparing((Finding f) -> f.status() != Outcome.MISSED)
                .thenComparing(Finding::simulated).thenComparingDouble(Finding::value))
                .orElseGet(() -> RealFindings.unmeasured(Metric.WRITES_GO_ON, HALF));
    }

    /**
     * Where nobody leads: of all losses together, with the trials that never served anybody, and of each region's by itself, which the others might
     * hide.
     */
    Finding servedAgain() {
        return servedAgain(cell.lostRegions(),
                cell.trials().values().stream().mapToInt(TrialCount::failedToStart).sum(), virtual, "");
    }

    /**
     * @param never trials that never served anybody
     * @param about empty, or {@link Finding#SIMULATED}
     */
    static Finding servedAgain(List<LostRegion> regions, int never, boolean virtual, String about) {
        long losses = regions.stream().mapToLong(LostRegion::losses).sum();
        long unserved = regions.stream().mapToLong(LostRegion::unserved).sum();
        Finding all = share(Metric.SERVED_AGAIN, losses - unserved, losses + never, virtual, about);
        return all.status() == Outcome.MISSED
                ? all
                : regions.stream()
                        .map(one -> share(Metric.SERVED_AGAIN, one.losses() - one.unserved(), one.losses(), virtual,
                                one.region() + (about.isEmpty() ? "" : ", " + about)))
                        .filter(one -> one.status() == Outcome.MISSED).findFirst().orElse(all);
    }

    private static Finding writesGoOn(LostRegion region, boolean virtual, String about) {
        return share(Metric.WRITES_GO_ON, region.losses() - region.unserved(), region.losses(), virtual, about);
    }

    Finding quietTime() {
        return quietTime(cell.quiet().nanos(), cell.quiet().windows(), "");
    }

    static Finding quietTime(long nanos, long windows, String about) {
        return new Finding(Metric.QUIET_TIME, nanos < Quiet.MIN_NANOS ? Outcome.NOT_MEASURED : Outcome.MET, nanos,
                false,
                Interval.UNKNOWN, Quiet.MIN_NANOS, windows, about);
    }
}
