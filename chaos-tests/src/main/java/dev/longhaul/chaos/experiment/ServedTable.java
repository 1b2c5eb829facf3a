package dev.longhaul.chaos.experiment;

import dev.longhaul.results.measure.Quantile;
import dev.longhaul.results.measure.Served;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;

/** What the clients of a single schedule saw, for the terminal: who took their writes, how long nobody did, and what a write took. */
final class ServedTable {
    /** A cluster that changes its leader more often is no longer read line by line. */
    private static final int MOST = 30;

    private ServedTable() {
    }

    /** The rows below a head; none where the run is not one schedule alone, or nothing was written. */
    static List<List<String>> of(Run run) {
        if (run.trials().size() != 1 || run.trials().get(0).kind() != TrialKind.SCHEDULE) {
            return List.of();
        }
        TrialRecord trial = run.trials().get(0);
        // Writes after the end succeed only because of the final healing.
        List<Served> parts = Served.of(run.withOperations(
                run.operations().stream().filter(operation -> operation.end() <= trial.phases().to()).toList()), trial);
        if (parts.isEmpty()) {
            return List.of();
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Writes accepted by", "From", "Gap before", "Writes", "Median latency", "Max latency"));
        for (Served part : parts.subList(0, Math.min(MOST, parts.size()))) {
            rows.add(List.of("n" + part.node() + " in " + part.region(), Console.time(part.from()),
                    part.without() == 0 ? "-" : Console.time(part.without()), Integer.toString(part.latency().n()),
                    part.latency().median().map(Quantile::value).map(Console::time).orElse("-"),
                    part.latency().max().map(Console::time).orElse("-")));
        }
        return rows;
    }
}
