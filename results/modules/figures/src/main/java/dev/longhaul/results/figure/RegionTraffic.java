package dev.longhaul.results.figure;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.TrafficRate;
import dev.longhaul.results.record.TrialKind;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Bytes that nodes send to nodes of other regions.
 *
 * @param idle bytes an hour while nobody writes or reads; empty: not measured
 * @param write bytes that an acknowledged write adds to that; empty: not measured
 * @param writes that this was measured on
 */
public record RegionTraffic(OptionalDouble idle, OptionalDouble write, long writes) {
    private static final double HOUR = 3600e9;

    /** @param writes acknowledged in the windows of writes of the cell's valid trials */
    static RegionTraffic of(CellResult cell, long writes) {
        List<TrafficRate> quiet = between(cell, TrialKind.QUIET);
        List<TrafficRate> written = between(cell, TrialKind.WRITES);
        if (quiet.isEmpty()) {
            return new RegionTraffic(OptionalDouble.empty(), OptionalDouble.empty(), 0);
        }
        double idle = quiet.stream().mapToDouble(TrafficRate::bytesPerHour).sum();
        double more = written.stream().mapToDouble(rate -> rate.bytes()).sum()
                - idle * written.stream().mapToLong(TrafficRate::nanos).max().orElse(0) / HOUR;
        return new RegionTraffic(OptionalDouble.of(idle), written.isEmpty() || writes == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, more / writes)), written.isEmpty() ? 0 : writes);
    }

    private static List<TrafficRate> between(CellResult cell, TrialKind kind) {
        return cell.traffic().stream().filter(
                rate -> rate.kind() == kind && rate.nanos() > 0 && !rate.fromRegion().equals(rate.toRegion())).toList();
    }
}
