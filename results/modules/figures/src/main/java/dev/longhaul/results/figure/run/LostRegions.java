package dev.longhaul.results.figure.run;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.figure.trial.ExactTrials;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.FaultNature;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Whether writes go on when the leader of a region is lost. A leader that a majority recognises and that is deposed before it serves anybody
 * ends the time to leader, and helps nobody.
 */
public final class LostRegions {
    private LostRegions() {
    }

    /**
     * By name; without the regions whose leader was never lost while clients were writing.
     *
     * @param leaderless whether nobody leads: a node then serves its own region, and only where all are served does the system go on
     */
    public static List<LostRegion> of(WorldRecord world, List<TrialResult> trials, boolean leaderless) {
        TreeMap<String, LostRegion> regions = new TreeMap<>();
        for (TrialResult trial : trials) {
            if (!trial.firstWrite().isEmpty() && trial.trial().valid() && ExactTrials.waitedInVain(trial)
                    && isGone(trial.trial().kind())) {
                LostRegion one = of(world, trial, leaderless);
                if (one != null) {
                    regions.merge(one.region(), one, LostRegion::plus);
                }
            }
        }
        return List.copyOf(regions.values());
    }

    /** For everybody; who is deaf or mute alone may still serve. */
    private static boolean isGone(TrialKind leader) {
        return leader.takesTheLeader() && leader.nature().leader() != FaultNature.Leader.CUT_OFF_ONE_WAY;
    }

    /** Null where none was acknowledged in a trial that ended before its cap: there might have been one. */
    private static LostRegion of(WorldRecord world, TrialResult trial, boolean leaderless) {
        if (trial.fault().isEmpty() || trial.fault().get().nodes().isEmpty()) {
            return null;
        }
        List<Sample> clients = Stream.of(trial.firstWrite(), trial.lateClients())
                .flatMap(seen -> seen.values().stream()).toList();
        Predicate<Sample> written = first -> first.observedCount() > 0;
        boolean served = leaderless ? clients.stream().allMatch(written) : clients.stream().anyMatch(written);
        boolean waited = trial.firstWrite().values().stream().flatMapToLong(Sample::censored)
                .anyMatch(watched -> watched >= trial.trial().cap());
        String region = world.nodes().get(trial.fault().get().nodes().get(0));
        return served || waited ? new LostRegion(region, 1, served ? 0 : 1) : null;
    }
}
