package dev.longhaul.chaos.runner.console;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.text.ChoiceNames;
import dev.longhaul.results.page.text.FaultText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FaultRecord;
import dev.longhaul.results.record.Run;
import dev.longhaul.results.record.RunHeader.WorldRecord;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The console tables of a scenario: which faults struck, and what the clients of each region saw. */
final class ScenarioTables {
    private static final int MOST_FAULTS = 20;

    private ScenarioTables() {
    }

    /** Returns the faults of a run with a single schedule, below a header row. */
    static List<List<String>> faults(Run run, List<ScenarioFigures> schedules) {
        if (schedules.size() != 1) {
            return List.of();
        }
        TrialRecord trial = schedules.get(0).trial().trial();
        WorldRecord topology = run.header().worlds().stream()
                .filter(world -> world.name().equals(trial.cell().world())).findFirst().orElseThrow();
        List<FaultRecord> faults = run.faults().stream().filter(fault -> fault.trial().equals(trial.trial())).toList();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("At", "For", "Fault")));
        faults.stream().limit(MOST_FAULTS)
                .forEach(fault -> rows.add(List.of(Numbers.duration(fault.inEffect() - trial.phases().from()),
                        fault.activeAt(trial.phases().to())
                                ? "to the end"
                                : FaultText.duration(fault).orElse("-"),
                        FaultText.of(fault, topology, run.header().services(trial.cell())))));
        if (faults.size() > MOST_FAULTS) {
            rows.add(List.of("", "", (faults.size() - MOST_FAULTS) + " more in faults.ndjson"));
        }
        return faults.isEmpty() ? List.of() : rows;
    }

    /** Returns a row for each client region. Of several schedules, each configuration shows its worst valid one. */
    static List<List<String>> clientRegions(Run run, List<ScenarioFigures> schedules) {
        boolean several = schedules.size() > 1;
        Map<Cell, ScenarioFigures> worst = new LinkedHashMap<>();
        schedules.stream().filter(one -> !several || one.trial().trial().valid())
                .forEach(one -> worst.merge(one.trial().trial().cell(), one,
                        (first, later) -> later.longestDowntime() > first.longestDowntime() ? later : first));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("Schedule with the longest downtime",
                "Client region", "Longest write downtime", "Longest read downtime", "Median write\nlatency",
                "Failed\nwrites",
                "Failed\nreads", "Conflicts")));
        worst.forEach((cell, schedule) -> schedule.regions()
                .forEach(region -> rows
                        .add(List.of(
                                new ChoiceNames(run.header()).label(cell) + ", trial "
                                        + schedule.trial().trial().trial(),
                                region.name(), downtime(region.writes()), downtime(region.reads()),
                                FigureTables.median(region.latency()), failed(region.writes()), failed(region.reads()),
                                Numbers.count(region.conflicts())))));
        int end = worst.values().stream().flatMap(one -> one.regions().stream()).anyMatch(one -> one.conflicts() > 0)
                ? 8
                : 7;
        return rows.size() == 1 ? List.of() : rows.stream().map(row -> row.subList(several ? 0 : 1, end)).toList();
    }

    private static String downtime(ScenarioFigures.Requests requests) {
        String note = ProbeText.note(requests).replace(" by the end", "");
        return (requests.downtime().isEmpty() ? "-" : ProbeText.downtime(requests.downtime()))
                + (note.isEmpty() ? "" : " (" + note + ")");
    }

    private static String failed(ScenarioFigures.Requests requests) {
        return Numbers.count(requests.failed().hits()) + "/" + Numbers.count(requests.failed().n());
    }
}
