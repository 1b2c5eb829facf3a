package dev.longhaul.results.figure;

import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Measurement;
import dev.longhaul.results.record.Probe;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunLine;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.record.TwinRecord;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A source of evidence that could show a bad value. A figure or an objective without its sensor is not measured. */
public enum Sensor {
    /** Which node leads. */
    LEADER,
    /** Probes, the requests of a workload, or an application's outages. */
    REQUESTS,
    PROBES,
    /** Reads of keys that were written. */
    READ_BACK,
    /** When each node serves and follows again after a heal. */
    REJOIN,
    /** The times of a data transfer. */
    TRANSFER,
    /** Uses of a revoked token or a replaced secret. */
    ACCESSES,
    /** The measurements of an application's requests. */
    APPLICATION,
    /** The disturbances of a tolerance search. */
    INJECTIONS,
    /** How often the topology's sites have disturbances or failures. */
    EXPOSURE;

    boolean isIn(Run run, FigureSet figures) {
        Cell cell = figures.result().cell();
        List<TrialRecord> trials = run.trials().stream().filter(trial -> trial.cell().equals(cell)).toList();
        Set<String> clusters = Stream.concat(trials.stream().map(TrialRecord::cluster),
                run.twins().stream().filter(twin -> twin.cell().equals(cell)).map(TwinRecord::cluster))
                .collect(Collectors.toSet());
        Predicate<RunLine> own = line -> clusters.contains(line.cluster());
        return switch (this) {
            // A built-in node reports its role itself, so the lack of a leader is an observation.
            case LEADER -> cell.own() || figures.clients().seenToLead() || figures.result().targets().leaderSeen();
            case REQUESTS -> PROBES.isIn(run, figures) || run.operations().stream().anyMatch(own)
                    || run.measurements().stream().filter(Measurement.Outage.class::isInstance).anyMatch(own);
            case PROBES -> run.probes().stream().filter(Probe::measuresService).anyMatch(own);
            case READ_BACK -> run.probes().stream().filter(probe -> probe.kind() == Probe.Kind.READ_BACK).anyMatch(own)
                    || run.operations().stream().filter(request -> !request.writes()).anyMatch(own)
                    || figures.clients().lost().writes() > 0;
            case REJOIN -> trials.stream().anyMatch(trial -> trial.recovery().isPresent())
                    || !figures.result().targets().faults().isEmpty();
            case TRANSFER -> trials.stream().anyMatch(trial -> trial.transfer().isPresent());
            case ACCESSES -> run.accesses().stream().anyMatch(own) || !figures.clients().withdrawn().isEmpty();
            case APPLICATION ->
                run.measurements().stream().filter(own).anyMatch(line -> line instanceof Measurement.Latency
                        || line instanceof Measurement.LoadStep || line instanceof Measurement.Impact);
            case INJECTIONS ->
                run.measurements().stream().filter(Measurement.Injection.class::isInstance).anyMatch(own);
            case EXPOSURE -> run.header().worlds().stream().anyMatch(topology -> topology.name().equals(cell.world())
                    && !(topology.disturbances().isEmpty() && topology.failures().isEmpty()));
        };
    }
}
