package dev.longhaul.results.measure.summary;

import dev.longhaul.results.measure.Comparison;
import dev.longhaul.results.measure.Difference;
import dev.longhaul.results.record.Cell;
import java.util.Comparator;
import java.util.List;
import org.apiguardian.api.API;

/** One figure of one configuration in two runs. */
@API(status = API.Status.INTERNAL)
public record Change(Cell cell, Difference difference) {
    /** Returns every figure that both runs measured: the largest difference first, and those without a CI last. */
    public static List<Change> of(Comparison comparison) {
        return comparison.cells().stream()
                .flatMap(cell -> cell.differences().stream().map(difference -> new Change(cell.cell(), difference)))
                .sorted(Comparator.comparingDouble(Change::size).reversed()
                        .thenComparing(change -> !change.difference.ratio().bounded())
                        .thenComparing(change -> change.difference.figure()))
                .toList();
    }

    /** Returns the second run's value divided by the first run's, or NaN if the first is 0. */
    public double ratio() {
        return difference.before() > 0 ? difference.after() / difference.before() : Double.NaN;
    }

    public boolean differs() {
        return difference.answer() == Difference.Answer.DIFFERENT;
    }

    private double size() {
        return differs() ? Math.abs(Math.log(difference.after() / difference.before())) : 0;
    }
}
