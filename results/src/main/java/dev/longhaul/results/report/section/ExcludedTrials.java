package dev.longhaul.results.report.section;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.ExactTrials;
import dev.longhaul.results.measure.TrialError;
import dev.longhaul.results.measure.TrialResult;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.report.page.Facts;
import dev.longhaul.results.report.page.Figures;
import dev.longhaul.results.report.page.Html;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apiguardian.api.API;

/** The trials that count in no figure, and those that miss in some, with why. */
@API(status = API.Status.INTERNAL)
public final class ExcludedTrials {
    private ExcludedTrials() {
    }

    public static void write(Html html, Facts facts) {
        List<TrialResult> all = facts.analysis.trials();
        Table table = new Table("trial", "cell", "kind", "outcome", "counts in", "why");
        List<TrialResult> invalid = all.stream().filter(result -> !result.trial().valid()).toList();
        invalid.forEach(result -> row(table, result, "no figure", result.trial().reason().isEmpty()
                ? "no reason was recorded"
                : result.trial().reason()));
        List<TrialResult> inexact = inexact(all);
        inexact.forEach(result -> row(table, result, "all but times to a leader", why(result)));
        html.add("h3", "Left out", "id", "invalid");
        html.add("p",
                "A figure carries the error of its trials: what links took more or less than configured, three times for an "
                        + "election, how long the fault took to be in effect, and for how long a process stood still. Where that is more than "
                        + Numbers.percent(TrialError.SMALL)
                        + " of what such trials take, their median, the trial is left out of that "
                        + "figure alone; of quiet time, where links were off by more than that share of the least election timeout.");
        if (table.rows().isEmpty()) {
            html.add("p", all.isEmpty() ? "There was no trial to leave out." : "No trial was left out.");
            return;
        }
        html.add("p", (invalid.isEmpty()
                ? ""
                : Words.count(invalid.size(), "trial is", "trials are") + " invalid and counted in no figure. ")
                + (inexact.isEmpty()
                        ? ""
                        : Words.count(inexact.size(), "trial counts", "trials count")
                                + " in all figures but those of the time to a leader."));
        Figures.table(html, "Trials left out", table);
    }

    private static void row(Table table, TrialResult result, String counts, String why) {
        TrialRecord trial = result.trial();
        table.row(trial.trial(), trial.cell().label(), Words.kind(trial.kind()), Words.outcome(trial.outcome()), counts,
                why);
    }

    /** Valid trials with a time to a leader that does not count. */
    public static List<TrialResult> inexact(List<TrialResult> all) {
        Map<List<Object>, List<TrialResult>> kinds = new LinkedHashMap<>();
        all.stream().filter(result -> result.trial().valid() && result.takeover().isPresent())
                .forEach(result -> kinds.computeIfAbsent(List.of(result.trial().cell(), result.trial().kind()),
                        kind -> new ArrayList<>()).add(result));
        List<TrialResult> inexact = new ArrayList<>();
        kinds.values().forEach(trials -> {
            Set<TrialResult> exact = Collections.newSetFromMap(new IdentityHashMap<>());
            exact.addAll(ExactTrials.ofLeader(trials));
            trials.stream().filter(result -> !exact.contains(result)).forEach(inexact::add);
        });
        return inexact;
    }

    /** "links up to 12 ms off, fault in effect after 104 ms". */
    public static String why(TrialResult result) {
        List<String> parts = new ArrayList<>();
        if (result.error().links() > 0) {
            parts.add("links up to " + Numbers.duration(result.error().links()) + " off");
        }
        if (result.error().moment() > 0) {
            parts.add("fault in effect after " + Numbers.duration(result.error().moment()));
        }
        if (result.error().stalled() > 0) {
            parts.add("processes stood still for " + Numbers.duration(result.error().stalled()));
        }
        return String.join(", ", parts);
    }
}
