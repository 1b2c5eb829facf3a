package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.RunTotals;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Pauses;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.trial.TrialError;
import dev.longhaul.results.figure.trial.TrialResult;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Prose;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ObjectiveText;
import dev.longhaul.results.page.text.VerdictWords;
import dev.longhaul.results.record.Cell;
import dev.longhaul.results.record.FollowerTimer;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.verdict.Criterion;
import dev.longhaul.results.verdict.CriterionResult;
import dev.longhaul.results.verdict.Status;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first half of Method: how each verdict came about, and which trials count. */
record VerdictsAndTrials(Configurations run) {
    void write(Section method, boolean judged) {
        if (judged) {
            verdicts(method.details("verdicts", "Verdicts and symbols"));
            objectives(method.details("objectives", "Objectives"));
        }
        method.details("trials", "Trials planned and run").table("Trials planned and run", trials());
        excluded(method);
    }

    private void verdicts(Section section) {
        Table verdicts = new Table("Configuration", "Verdict", "Deciding finding");
        run.all().stream().map(run.facts()::evaluation)
                .forEach(one -> verdicts.row(run.name(one.cell()), VerdictWords.signed(one),
                        Words.sentence(VerdictWords.decided(one))));
        Table legend = new Table("Symbol", "Meaning");
        Arrays.stream(Status.values()).forEach(status -> legend.row(status.text(), status.meaning()));
        section.table("Symbols", legend).table("Verdict of each configuration", verdicts);
        if (!run.facts().nobodyLeads()) {
            section.text("A setting such as 150-300 ms is the range from which a follower draws its election timeout. "
                    + "A number after a slash is the heartbeat interval, such as 100 ms in 1000-2000/100 ms. By "
                    + "default, the heartbeat interval is half the minimum election timeout.");
        }
        if (!run.facts().products()) {
            section.text("A paused leader keeps its role if the pause is shorter than the minimum election timeout "
                    + "minus the heartbeat interval. "
                    + (run.facts().analysis.cells().stream().anyMatch(one -> one.timer() == FollowerTimer.LAST_CONTACT)
                            ? "With the last-contact timer, only half the minimum election timeout counts. "
                            : "")
                    + "Process pauses of up "
                    + "to " + Numbers.duration(Pauses.USUAL) + " are common: Linux throttles a container for up to 100 "
                    + "ms, and Java’s default garbage collector aims for pauses of at most 200 ms. Longhaul prefers "
                    + "election timeouts that let the leader survive such a pause, even if shorter timeouts fail over "
                    + "faster.");
        }
        if (judgedBy(Criterion.SINGLE_POINTS)) {
            section.text("A Compose project or chart fails if it has a single point of failure: "
                    + "a service or region whose "
                    + "fault stopped writes until the heal. Longhaul ignores isolated clients, and outages shorter "
                    + "than the project’s expected failover time. A project can pass only if every service and region "
                    + "was tested.");
        }
        if (judgedBy(Criterion.REGIONS_SERVED)) {
            section.text("A leaderless system has no election timeout. It fails if some region cannot write after "
                    + "more than half of the node failures.");
        }
    }

    private boolean judgedBy(Criterion criterion) {
        return run.all().stream().anyMatch(one -> run.facts().evaluation(one).result(criterion).isPresent());
    }

    private void objectives(Section section) {
        Table table = new Table("Configuration", "Objective", "Source", "Result", "Evidence");
        for (CellResult one : run.all()) {
            for (CriterionResult result : run.facts().evaluation(one).objectives()) {
                table.row(run.name(one.cell()), Words.sentence(ObjectiveText.name(result)),
                        (result.limit().chosen() ? "set" : "default") + (result.limit().enforced() ? ", enforced" : ""),
                        ObjectiveText.outcome(result.outcome()),
                        Words.sentence(ObjectiveText.evidence(run.facts().header(), one.cell(), result)));
            }
        }
        section.table("Objectives", table).text(Prose.of("Set an objective with ").code("-Dobjective.NAME=VALUE")
                .text(". Only enforced objectives change the exit code."));
        if (run.all().stream()
                .anyMatch(one -> run.facts().evaluation(one).result(Criterion.WRITE_FACTOR).isPresent())) {
            section.text("The minimum write latency is the time for the round trips and one disk sync. The objective "
                    + "limits the median, and allows another 2 ms for processing.");
        }
    }

    private Table trials() {
        Table table = new Table("Configuration", "Kind of trial", "Planned", "Run", "Valid", "Timed out",
                "Failed to start", "Failed to recover", "Skipped");
        for (CellResult one : run.all()) {
            one.trials()
                    .forEach((kind, count) -> table.row(run.name(one.cell()),
                            Words.kind(kind, run.facts().header(), one.cell()),
                            Tables.count(count.planned()), Tables.count(count.run()), Tables.count(count.valid()),
                            Tables.count(count.censored()), Tables.count(count.failedToStart()),
                            Tables.count(count.failedToRecover()), skipped(one.cell(), kind)));
        }
        return table;
    }

    private String skipped(Cell cell, TrialKind kind) {
        return run.facts().header().cells().stream().filter(planned -> planned.cell().equals(cell))
                .flatMap(planned -> planned.leftOut().stream()).filter(skipped -> skipped.kind() == kind)
                .map(skipped -> (skipped.trials() == 0 ? "the rest" : Numbers.count(skipped.trials())) + ": "
                        + skipped.why())
                .collect(Collectors.joining("; "));
    }

    private void excluded(Section method) {
        RunTotals totals = new RunTotals(run.facts().analysis.figures());
        Table table = new Table("Trial", "Configuration", "Kind of trial", "Outcome", "Excluded from", "Reason");
        run.facts().analysis.trials().stream().map(TrialResult::trial).filter(trial -> !trial.valid()).forEach(
                trial -> row(table, trial, "all figures", trial.reason().isEmpty() ? "not recorded" : trial.reason()));
        totals.impreciseTrials()
                .forEach(trial -> row(table, trial.trial(), "time to leader", cause(trial.decisiveError())));
        Section section = method.details("invalid", "Excluded trials (" + Numbers.count(table.rows().size()) + ")");
        if (!table.rows().isEmpty()) {
            section.text("A trial’s measurement error has three sources: the time taken to inject the fault, freezes "
                    + "of the test machine, and inaccurate emulated RTTs. The RTT error is multiplied by three, "
                    + "because a failover takes three round trips. Longhaul excludes a trial from a metric if the "
                    + "trial’s measurement error exceeds " + Numbers.percent(TrialError.SMALL)
                    + " of that metric’s median. A steady-state "
                    + "measurement is discarded if the emulated RTT differed from its target by more than "
                    + Numbers.percent(TrialError.SMALL) + " of the minimum election timeout.")
                    .table("Excluded trials", table);
        }
        if (totals.lateClients() > 0) {
            section.text("Time to first write excludes " + Words.count(totals.lateClients(), "measurement",
                    "measurements") + " in which Longhaul’s own clients fell behind schedule. Use an idle host to "
                    + "avoid this.");
        }
    }

    private void row(Table table, TrialRecord trial, String figures, String reason) {
        table.row(trial.trial(), run.name(trial.cell()),
                Words.kind(trial.kind(), run.facts().header(), trial.cell()),
                trial.outcome() == TrialRecord.Outcome.CENSORED
                        && run.facts().header().leaderless(trial.cell())
                                ? "no write within the time limit"
                                : Words.outcome(trial.outcome()),
                figures, reason);
    }

    private static String cause(TrialError error) {
        return Stream.of(error.links() == 0 ? "" : "an RTT was off by " + Numbers.duration(error.links()),
                error.moment() == 0 ? "" : "the fault took " + Numbers.duration(error.moment()) + " to apply",
                error.stalled() == 0 ? "" : "the host stalled for " + Numbers.duration(error.stalled()))
                .filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    }
}
