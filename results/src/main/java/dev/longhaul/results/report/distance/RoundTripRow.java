package dev.longhaul.results.report.distance;

import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Quiet;
import dev.longhaul.results.measure.Rate;
import dev.longhaul.results.measure.Sample;
import dev.longhaul.results.measure.SimulatedCells;
import dev.longhaul.results.measure.WriteLatency;
import dev.longhaul.results.record.RunHeader.LinkRecord;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.SimulatedCell;
import dev.longhaul.results.record.TrialKind;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * What one system did at one round trip.
 *
 * @param roundTrip between any two regions, ms
 * @param measured on real nodes; else simulated
 * @param elections without a fault
 * @param leaderless share of the time without a fault in which nobody led
 * @param near acknowledged writes from the leader's region, ns
 * @param far those from other regions
 * @param unserved from the leader's death to the next acknowledged write of a client, in the region that waited longest, ns
 * @param paused pauses of the leader that cost it its place; none where that was not tried
 */
@API(status = API.Status.INTERNAL)
public record RoundTripRow(double roundTrip, boolean measured, Rate elections, double leaderless, Sample near,
        Sample far,
        Sample unserved, Proportion paused) {
    private static final double MILLISECOND = 1e6;

    public static RoundTripRow simulated(SimulatedCell cell, WorldRecord world) {
        return of(SimulatedCells.result(cell, Map.of()), world, false, SimulatedCells.disturbances(cell).stream()
                .map(disturbance -> disturbance.elected()).findFirst().orElse(Proportion.of(0, 0)));
    }

    public static RoundTripRow real(CellResult cell, WorldRecord world) {
        return of(cell, world, true, Proportion.of(0, 0));
    }

    private static RoundTripRow of(CellResult cell, WorldRecord world, boolean measured, Proportion paused) {
        Sample unserved = cell.recovery(TrialKind.KILL).stream()
                .flatMap(recovery -> recovery.firstWrite().values().stream()).filter(sample -> !sample.isEmpty())
                .max(Comparator.comparing((Sample sample) -> sample.median().orElseThrow(),
                        Comparator.comparing(Quantile::beyond).thenComparing(Quantile::value)))
                .orElse(Sample.EMPTY);
        return new RoundTripRow(roundTrip(world), measured, cell.quiet().elections(), cell.quiet().leaderlessShare(),
                writes(cell, write -> write.client().equals(write.leader())),
                writes(cell, write -> !write.client().equals(write.leader())), unserved, paused);
    }

    private static Sample writes(CellResult cell, Predicate<WriteLatency> which) {
        return cell.writes().stream().filter(WriteLatency::led).filter(which).map(WriteLatency::latency)
                .reduce(Sample.EMPTY, Sample::plus);
    }

    private static double roundTrip(WorldRecord world) {
        return world.links().stream()
                .filter(link -> link.from() == 0 && link.to() == 1 || link.from() == 1 && link.to() == 0)
                .mapToLong(LinkRecord::delay).sum() / MILLISECOND;
    }

    /** Whether anything came of it: a system may not start, or have had no time. */
    public boolean tells() {
        return elections.nanos() > 0 || !near.isEmpty() || !far.isEmpty() || !unserved.isEmpty();
    }

    /** Whether it was without a leader for so long that nobody could work with it. */
    public boolean leads() {
        return leaderless <= Quiet.LEADERLESS_LIMIT;
    }

    /** Whether a working leader kept its place for as long as it was watched. */
    public boolean calm() {
        return leads() && elections.events() == 0;
    }

    public Optional<Quantile> outage() {
        return unserved.median();
    }
}
