package dev.longhaul.results.figure;

import dev.longhaul.results.figure.election.QuorumRtts;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.LostRegion;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Leader failures after which no client could write for as long as the fault lasted. Times are in nanoseconds.
 *
 * @param site the leader's site with the highest share of them
 * @param waited how long the clients waited
 * @param lease present if it explains them
 */
public record WriteStop(LostRegion site, long waited, Optional<ShortLease> lease) {

    /**
     * Each new leader steps down before a quorum can answer it.
     *
     * @param length how long a leader keeps its role without a quorum
     * @param quorumRtt the RTT from the best successor to a quorum
     */
    public record ShortLease(FollowerTimer timer, long length, long quorumRtt) {}

    static Optional<WriteStop> of(CellResult result) {
        long waited = result.recoveries().stream().flatMap(recovery -> recovery.firstWrite().values().stream())
                .flatMapToLong(Sample::censored).max().orElse(0);
        return result.lostRegions().stream().filter(site -> site.unserved() > 0)
                .max(Comparator.comparingDouble(site -> (double) site.unserved() / site.losses()))
                .map(site -> new WriteStop(site, waited, Optional.empty()));
    }

    /** Returns whether most failures in the site stopped the writes. */
    public boolean isUsual() {
        return 2 * site.unserved() > site.losses();
    }

    /** Returns the wait as a lower bound. */
    public Estimate bound() {
        return new Estimate(waited, true, Double.NaN, Double.NaN, site.losses());
    }

    /** Adds the lease, if it is shorter than the RTT to a quorum after the loss of one leader in the site. */
    WriteStop explainedBy(Cell cell, WorldRecord topology, FollowerTimer timer) {
        // An adaptive lease has no fixed length, and without CheckQuorum there is none.
        if (cell.timeouts().adaptive() || !cell.protection().equals("all")) {
            return this;
        }
        QuorumRtts rtts = new QuorumRtts(topology);
        long quorumRtt = IntStream.range(0, topology.nodes().size())
                .filter(node -> topology.mayLead(node) && topology.nodes().get(node).equals(site.region()))
                .mapToLong(node -> rtts.without(List.of(node)).orElse(0)).min().orElse(0);
        long length = timer.quorumTimeout(cell.timeouts());
        if (length >= quorumRtt) {
            return this;
        }
        return new WriteStop(site, waited, Optional.of(new ShortLease(timer, length, quorumRtt)));
    }
}
