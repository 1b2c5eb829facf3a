package dev.longhaul.results.figure;

import dev.longhaul.results.figure.downtime.Requests;
import dev.longhaul.results.figure.run.RunFigures;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.ReplacedValues;
import dev.longhaul.results.safety.answer.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Systems whose reads are the own state of the node that is asked, which may be old: how long nobody could read says less of them than of others. */
public final class OwnState {
    private OwnState() {
    }

    /**
     * Returns the stale reads of a configuration that did not ask for a local copy: those of the probes, and those of
     * the workload if the system has only local reads or the RPO allows them.
     */
    public static List<Violation> staleReads(RunFigures analysis, Cell cell) {
        Set<String> clusters = analysis.run().trials().stream().filter(trial -> trial.cell().equals(cell))
                .map(TrialRecord::cluster).collect(Collectors.toSet());
        List<Violation> local = analysis.safety().staleLocalReads().stream()
                .filter(read -> clusters.contains(read.cluster())).toList();
        List<Violation> stale = new ArrayList<>(ReplacedValues
                .servedTo(analysis.run().probes().stream().filter(probe -> clusters.contains(probe.cluster()))));
        if (!cell.own() && !local.isEmpty() && of(analysis.run()).contains(cell)) {
            stale.addAll(local);
        }
        analysis.safety().allowed().stream().filter(read -> read.age() > 0 && clusters.contains(read.cluster()))
                .forEach(stale::add);
        return stale;
    }

    /** Their cells. */
    public static Set<Cell> of(Run run) {
        Map<String, TrialRecord> trials = run.trials().stream().filter(trial -> trial.kind().takesTheLeader())
                .collect(Collectors.toMap(TrialRecord::trial, Function.identity(), (one, same) -> one));
        Map<List<String>, List<Operation>> clients = run.operations().stream()
                .filter(operation -> trials.containsKey(operation.trial()))
                .sorted(Comparator.comparingLong(Operation::t))
                .collect(Collectors.groupingBy(operation -> List.of(operation.trial(), operation.client())));
        Set<Cell> alone = new HashSet<>();
        Set<Cell> others = new HashSet<>();
        clients.forEach((client, operations) -> {
            if (operations.stream().anyMatch(operation -> operation.op().equals("stale_get"))) {
                (Requests.readsOnlyLocally(operations) ? alone : others).add(trials.get(client.get(0)).cell());
            }
        });
        alone.removeAll(others);
        return alone;
    }
}
