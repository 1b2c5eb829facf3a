package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.trial.Served;
import dev.longhaul.results.page.document.TerminalText;
import dev.longhaul.results.page.text.RestartText;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the clients of a single schedule saw, for the terminal: who took their writes, how long nobody did, and what a write took. */
final class ServedTable {
    /** With more changes of the accepting node, several nodes accept writes at once, or the leader is unstable. */
    private static final int MOST = 30;

    private ServedTable() {
    }

    /** The rows below a head; none where the run is not one schedule alone, or nothing was written. */
    static List<List<String>> of(Run run) {
        if (!isScenario(run)) {
            return List.of();
        }
        TrialRecord trial = run.trials().get(0);
        // Writes after the end succeed only because of the final healing.
        Run scheduled = run.withOperations(
                run.operations().stream().filter(operation -> operation.end() <= trial.phases().to()).toList());
        List<Served> parts = Served.of(scheduled, trial);
        if (parts.isEmpty()) {
            return List.of();
        }
        boolean byNode = parts.size() > MOST;
        List<String> services = run.header().services(trial.cell());
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Writes accepted by", "From", byNode ? "Longest gap" : "Gap before", "Writes",
                "Median latency", "Max latency"));
        for (Served part : byNode ? Served.byNode(scheduled, trial) : parts) {
            String node = services.isEmpty() ? "n" + part.node() : services.get(part.node());
            rows.add(List.of(node + " in " + part.region(), Console.time(part.from()),
                    part.without() == 0 ? "-" : Console.time(part.without()), Integer.toString(part.latency().n()),
                    part.latency().median().map(Quantile::value).map(Console::time).orElse("-"),
                    part.latency().max().map(Console::time).orElse("-")));
        }
        return rows;
    }

    /** Returns when the nodes of a single schedule exited and served again, as lines of text. */
    static String restarts(Run run) {
        if (!isScenario(run)) {
            return "";
        }
        TrialRecord trial = run.trials().get(0);
        long origin = trial.phases().from();
        List<RestartText.Line> lines = RestartText.of(
                run.events().stream().filter(event -> event.trial().equals(trial.trial()) && event.t() >= origin)
                        .toList(),
                run.header().worlds().stream().filter(one -> one.name().equals(trial.cell().world())).findFirst()
                        .orElseThrow(),
                run.header().services(trial.cell()), origin);
        return Stream.concat(
                lines.stream().limit(MOST)
                        .map(line -> "At " + Numbers.duration(line.t() - origin) + ": " + line.text()),
                Stream.of(lines.size() - MOST + " more in the report").filter(any -> lines.size() > MOST))
                .map(line -> TerminalText.paragraph(line) + System.lineSeparator()).collect(Collectors.joining());
    }

    private static boolean isScenario(Run run) {
        return run.trials().size() == 1 && run.trials().get(0).kind() == TrialKind.SCHEDULE;
    }
}
