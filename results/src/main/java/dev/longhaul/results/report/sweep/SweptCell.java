package dev.longhaul.results.report.sweep;

import dev.longhaul.results.measure.CellResult;
import dev.longhaul.results.measure.Disturbance;
import dev.longhaul.results.measure.LeaderlessShare;
import dev.longhaul.results.measure.SimulatedCells;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.SimulatedCell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/** A finished cell of a sweep, measured. */
@API(status = API.Status.INTERNAL)
public record SweptCell(CellResult result, Optional<LeaderlessShare> leaderless, List<Disturbance> disturbances) {
    public static SweptCell of(SimulatedCell kept) {
        return new SweptCell(SimulatedCells.result(kept, Map.of()), SimulatedCells.leaderless(kept),
                SimulatedCells.disturbances(kept));
    }

    public Cell cell() {
        return result.cell();
    }

    public Optional<Disturbance> disturbance(String fault) {
        return disturbances.stream().filter(one -> one.fault().equals(fault)).findFirst();
    }
}
