package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.FaultRow;
import dev.longhaul.results.figure.run.LostRegions;
import dev.longhaul.results.figure.run.WorldWrites;
import dev.longhaul.results.figure.trial.ExactTrials;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a figure that pools the leader's regions would hide.
 *
 * @param missing the regions that can lead, but did not in any trial behind the figure
 * @param stalled the regions whose failure usually stopped writes until the heal, unless the region makes no difference
 */
public record LeaderCoverage(List<String> missing, List<String> stalled) {
    private static final LeaderCoverage COMPLETE = new LeaderCoverage(List.of(), List.of());

    /** Only time to leader, write downtime and the latencies can be incomplete. */
    static LeaderCoverage of(Figure figure, FigureSet set) {
        Optional<WorldRecord> found = set.topology();
        if (found.isEmpty() || set.result().leaderless() || set.hidesElections() || !set.get(figure).measured()) {
            return COMPLETE;
        }
        WorldRecord topology = found.get();
        if (figure == Figures.WRITE_LATENCY) {
            return new LeaderCoverage(WorldWrites.leadersMissing(topology, set.result().writes()), List.of());
        }
        if (figure == Figures.READ_LATENCY) {
            return new LeaderCoverage(WorldWrites.otherLeaders(topology, ReadLatency.leaderSites(set, topology)),
                    List.of());
        }
        if (figure == Figures.TIME_TO_LEADER) {
            return of(topology, set, FigureSet.LEADER_FAILURES, FigureSet.LEADER_FAILURES.stream()
                    .flatMap(fault -> ExactTrials.ofLeader(trials(set, fault)).stream())
                    .flatMap(trial -> trial.fault().stream()).flatMap(fault -> fault.nodes().stream().limit(1))
                    .map(topology.nodes()::get));
        }
        if (figure == Figures.FAILOVER_DOWNTIME) {
            return of(topology, set, FigureSet.LEADER_FAILURES, FigureSet.LEADER_FAILURES.stream()
                    .flatMap(fault -> set.failovers().trials(fault).stream()).map(FaultRow::region));
        }
        return figure.scope().fault().filter(any -> Figures.WRITE_DOWNTIME.contains(figure))
                .map(fault -> of(topology, set, List.of(fault), set.failovers().trials(fault).stream()
                        .map(FaultRow::region)))
                .orElse(COMPLETE);
    }

    private static LeaderCoverage of(WorldRecord topology, FigureSet set, List<TrialKind> faults,
            Stream<String> tested) {
        List<LostRegion> lost = faults.stream()
                .flatMap(fault -> LostRegions.of(topology, trials(set, fault), false).stream()).toList();
        List<String> stalled = lost.stream().filter(LeaderCoverage::stalls).map(LostRegion::region).distinct().toList();
        List<String> missing = WorldWrites.otherLeaders(topology, Stream.concat(tested, stalled.stream()).toList());
        // If the region makes no known difference, the figure's lower bound says more.
        boolean uniform = lost.stream().allMatch(LeaderCoverage::stalls) && (missing.isEmpty() || stalled.size() == 1);
        return new LeaderCoverage(missing, uniform ? List.of() : stalled);
    }

    private static boolean stalls(LostRegion region) {
        return 2 * region.unserved() > region.losses();
    }

    private static List<TrialResult> trials(FigureSet set, TrialKind fault) {
        return set.trials().filter(one -> one.trial().kind() == fault).toList();
    }

    /** Returns "while us-east-1 is down", if writes stop for some leader region. */
    public Optional<String> stall() {
        return stalled.stream().findAny().map(any -> "while " + String.join(" or ", stalled) + " is down");
    }

    /** Returns "not measured with the leader in eu-west-1", or nothing. */
    public String gap() {
        return missing.isEmpty() ? "" : "not measured with the leader in " + String.join(" or ", missing);
    }
}
