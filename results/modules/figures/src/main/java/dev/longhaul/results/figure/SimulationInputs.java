package dev.longhaul.results.figure;

import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.DelayChange;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TwinRecord;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a simulation took over from the real trials.
 *
 * @param measuredRtts nanoseconds by pair of nodes, such as "0–1"; empty if the simulation used the configured RTTs
 */
public record SimulationInputs(Map<String, Long> measuredRtts, Sample diskSyncs) {
    /** Returns the inputs of a configuration that was simulated. */
    public static SimulationInputs of(Run run, Cell cell) {
        TwinRecord simulation = run.twins().stream().filter(one -> one.cell().equals(cell)).reduce(TwinRecord::orLater)
                .orElseThrow();
        Map<String, Long> rtts = new TreeMap<>();
        run.links().stream()
                .filter(link -> link.cluster().equals(simulation.cluster())
                        && link.cause().equals(DelayChange.MEASURED))
                .forEach(link -> rtts.merge(Math.min(link.from(), link.to()) + "–" + Math.max(link.from(), link.to()),
                        link.delay(), Long::sum));
        return new SimulationInputs(rtts, Sample.of(simulation.syncs().stream().mapToLong(Long::longValue)));
    }
}
