package dev.longhaul.results.page.run;

import dev.longhaul.results.figure.ScenarioFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Schedules;
import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Grid;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Value;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.section.DiskSection;
import dev.longhaul.results.page.section.ProcedureText;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.record.SystemTrait;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.safety.answer.CheckResult;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The first screen of a run that executed schedules of faults: what happened, not which setting to choose. */
final class ScenarioSummary {
    private final Facts facts;
    private final List<ScenarioFigures> trials;

    ScenarioSummary(Facts facts) {
        this.facts = facts;
        trials = ScenarioFigures.of(facts.analysis.figures());
    }

    String title() {
        ScenarioFigures shown = ScenarioFigures.worst(facts.analysis.figures(), trials);
        TrialRecord trial = shown.trial().trial();
        if (!trial.valid()) {
            return trial.cause().starved()
                    ? "The host was too busy to measure the schedule"
                    : "The schedule did not run as planned";
        }
        if (trial.outcome() == TrialRecord.Outcome.FAILED_TO_START) {
            return "The cluster did not become ready, so no fault was injected";
        }
        String safety = facts.analysis.safety().answer() == CheckResult.Answer.OK
                ? "no safety violation"
                : "safety undecided";
        return downtime(shown) + isolated(shown) + unresumed(shown, true).or(() -> unresumed(shown, false)).orElse("")
                + (shown.elections() > 0 ? "; " + Words.count(shown.elections(), "election", "elections") : "")
                + (unrecovered().isEmpty() ? "" : "; the cluster did not recover") + "; " + safety
                + (trials.size() > 1 ? " in " + trials.size() + " schedules" : "");
    }

    private List<TrialRecord> unrecovered() {
        return facts.analysis.cells().stream()
                .flatMap(one -> facts.figures(one.cell()).disruptions().unrecovered().stream()).toList();
    }

    private static String downtime(ScenarioFigures shown) {
        if (shown.longestDowntime() == 0) {
            String none = isolated(shown).isEmpty() ? "No outage" : "No outage for connected clients";
            return shown.worst(true).or(() -> shown.worst(false)).isPresent() ? none : "Downtime not measured";
        }
        boolean writes = shown.downtime(true).longest() > 0;
        ScenarioFigures.Region worst = shown.worst(writes).orElseThrow();
        return "Longest " + (writes ? "write" : "read") + " downtime " + Words.longest(shown.downtime(writes))
                + worst.requests(writes).partial().map(failed -> " (" + ProbeText.partial(failed) + ")").orElse("")
                + (shown.regions().size() > 1 ? ", in " + worst.name() : "")
                + (shown.regions().stream().anyMatch(region -> region.writes().repeated())
                        ? "; total " + Numbers.duration(shown.totalDowntime())
                        : "")
                + (writes && shown.worst(false).isPresent()
                        ? "; read downtime " + ProbeText.downtime(shown.downtime(false))
                        : "");
    }

    private static String isolated(ScenarioFigures shown) {
        return shown.regions().stream().filter(region -> region.writes().isolated().longest() > 0)
                .max(Comparator.comparingLong(region -> region.writes().isolated().longest()))
                .map(region -> "; " + region.name() + " waited " + Words.longest(region.writes().isolated())
                        + " while isolated")
                .orElse("");
    }

    private static Optional<String> unresumed(ScenarioFigures shown, boolean writes) {
        List<String> down = shown.regions().stream().filter(region -> region.requests(writes).downAtEnd())
                .map(ScenarioFigures.Region::name).toList();
        return down.stream().findAny().map(any -> (writes ? "; writes" : "; reads")
                + (down.size() < shown.regions().size() ? " in " + Words.list(down) : "")
                + " had not resumed by the end");
    }

    void addTo(Section top) {
        ScenarioFigures shown = ScenarioFigures.worst(facts.analysis.figures(), trials);
        TrialRecord trial = shown.trial().trial();
        // The warnings of every page already name a trial without a recovery.
        if (!trial.valid() || trial.outcome() != TrialRecord.Outcome.OK && !unrecovered().contains(trial)) {
            top.warning(Prose.of(
                    "Trial " + trial.trial() + (trial.valid() ? ": " + Words.outcome(trial.outcome()) : " is invalid")
                            + (trial.reason().isEmpty() ? "." : " (" + trial.reason() + ").")));
        } else if (trial.outcome() == TrialRecord.Outcome.OK && !trial.reason().isEmpty()) {
            top.warning(Prose.of(Words.sentence(trial.reason()) + "."));
        }
        top.grid(SummaryTable.of(facts));
        ObjectiveText.addTo(top, facts, facts.featured().stream().map(CellResult::cell).toList(), "objectives");
        new ProcedureText(facts).summarize(top, true);
        if (trials.size() > 1) {
            top.table("Schedules", table(facts));
            top.text("The tables below describe trial " + trial.trial() + " (" + facts.label(trial.cell())
                    + "), which had the worst result.");
        }
        top.strip(SafetySummary.checks(facts));
        new DiskSection(facts).summarize(top);
        if (!shown.regions().isEmpty()) {
            top.heading("What clients saw").grid(clients(shown))
                    .note("The RTO limits write and read downtime. The wait of an isolated region is not downtime.");
        }
        long end = Math.max(trial.phases().to(), trial.phases().end());
        facts.world(trial.cell().world())
                .ifPresent(topology -> new EventLog(facts, topology,
                        (cluster, t) -> cluster.equals(trial.cluster()) && t >= trial.phases().from() && t <= end,
                        trial.phases().healed() > 0 ? trial.phases().to() : 0)
                        .addTo(top, "Seconds into the schedule", trial.phases().from()));
    }

    private static Grid clients(ScenarioFigures trial) {
        int columns = trial.regions().stream().anyMatch(region -> region.conflicts() > 0) ? 7 : 6;
        Grid grid = new Grid(List.of(Value.of("Client region"), Value.of("Write downtime").note("longest"),
                Value.of("Read downtime").note("longest"), Value.of("Write latency").note("median"),
                Value.of("Failed writes"), Value.of("Failed reads"), Value.of("Conflicts").note("correctly refused"))
                .subList(0, columns)).bars().compact();
        for (ScenarioFigures.Region region : trial.regions()) {
            Sample latency = region.latency();
            grid.row(List.of(Value.of(region.name()), downtime(region.writes()), downtime(region.reads()),
                    latency.isEmpty()
                            ? Value.missing("Not measured")
                            : Value.of(Words.middle(latency)).bar(latency.median().orElseThrow().value())
                                    .note("n = " + Numbers.count(latency.n())),
                    failed(region.writes()), failed(region.reads()), Value.of(Numbers.count(region.conflicts())))
                    .subList(0, columns));
        }
        return grid;
    }

    private static Value failed(ScenarioFigures.Requests requests) {
        return Value.of(Numbers.count(requests.failed().hits())).note("of " + Numbers.count(requests.failed().n()));
    }

    private static Value downtime(ScenarioFigures.Requests requests) {
        return requests.downtime().isEmpty()
                ? Value.missing("Not measured").note(ProbeText.note(requests))
                : Value.of(ProbeText.downtime(requests.downtime())).bar(requests.downtime().longest())
                        .note(ProbeText.note(requests));
    }

    /** Returns the outcomes of all schedules, one row for each configuration. */
    static Table table(Facts facts) {
        Table table = new Table("Configuration", "Schedules", "Unsafe (95% CI)", "Invalid", "Never ready",
                "Did not recover", "Elections per hour", "Time without a leader");
        for (Schedules all : facts.schedules()) {
            String none = facts.header().leaderless(all.cell())
                    ? facts.header().has(all.cell(), SystemTrait.HIDDEN_ELECTIONS) ? "–" : Words.NO_LEADER
                    : all.elections().nanos() == 0 ? "–" : "";
            Interval unsafe = all.unsafe().interval();
            table.row(facts.label(all.cell()), count(all.unsafe().n()),
                    Table.Cell.of(Numbers.count(all.unsafe().hits()) + " (" + Numbers.percent(unsafe.low()) + "–"
                            + Numbers.percent(unsafe.high()) + ")", all.unsafe().share()),
                    count(all.invalid().hits()), count(all.unready().hits()), count(all.unrecovered().hits()),
                    Table.Cell.of(none.isEmpty() ? Numbers.significant(all.elections().perHour()) : none,
                            all.elections().perHour()),
                    Table.Cell.of(none.isEmpty() ? Numbers.percent(all.leaderless()) : none, all.leaderless()));
        }
        return table;
    }

    private static Table.Cell count(long number) {
        return Table.Cell.of(Numbers.count(number), number);
    }
}
