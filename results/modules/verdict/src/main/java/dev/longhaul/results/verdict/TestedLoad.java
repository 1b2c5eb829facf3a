package dev.longhaul.results.verdict;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement.SustainedLoad;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialCause;
import dev.longhaul.results.record.TrialRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The load under which a configuration had its faults.
 *
 * @param rate the lowest that any of them had, in requests per second from all sites together, with the probes
 * @param stated the load objective
 */
public record TestedLoad(double rate, long stated) {
    /** The objective is rounded up to a whole number, and each site's share to two decimals. */
    private static final double ROUNDING = 1.1;

    /** Returns the load of a configuration whose faults had less than the stated one. */
    public static Optional<TestedLoad> belowStated(Run run, Cell cell) {
        Long stated = run.header().objectives().get(Criterion.LOAD.key());
        OptionalDouble perSite = LoadRule.searches(run, cell).stream().mapToDouble(TestedLoad::perSite).min();
        if (stated == null || perSite.isEmpty()) {
            return Optional.empty();
        }
        int sites = run.header().worlds().stream().filter(world -> world.name().equals(cell.world()))
                .mapToInt(world -> world.clients().size()).sum();
        double rate = perSite.getAsDouble() * sites;
        return rate + ROUNDING > stated ? Optional.empty() : Optional.of(new TestedLoad(rate, stated));
    }

    /** Each probe interval has a write and a read. */
    private static double perSite(SustainedLoad load) {
        return load.clientRate() + (load.probesStandIn() ? 0 : 2 * load.probeRate());
    }

    /** Returns the trials in which the waits kept growing for as long as the fault lasted. */
    public static List<TrialRecord> queueGrew(Run run, Cell cell) {
        return run.trials().stream()
                .filter(trial -> trial.cell().equals(cell) && trial.cause() == TrialCause.QUEUE_GREW).toList();
    }
}
