package dev.longhaul.results.report.section;

import dev.longhaul.results.chart.Numbers;
import dev.longhaul.results.chart.Picture;
import dev.longhaul.results.chart.ShareChart;
import dev.longhaul.results.chart.Table;
import dev.longhaul.results.measure.Proportion;
import dev.longhaul.results.measure.summary.ProbedTrial;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import dev.longhaul.results.report.page.ProbeText;
import dev.longhaul.results.report.page.Section;
import dev.longhaul.results.report.page.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What the probes can resolve, the share of them that failed over time, and the partial outages. */
record ProbesSection(Configurations run) {
    private static final int SLICES = 60;
    private static final int MAX_ROWS = 100;
    private static final Comparator<ProbedTrial> SEVERITY = Comparator
            .comparingLong((ProbedTrial trial) -> trial.longestPartial().map(one -> one.length().longest()).orElse(0L))
            .thenComparingLong(ProbedTrial::failed);

    void write(Section section) {
        List<ProbedTrial> trials = run.all().stream().flatMap(one -> run.figures(one).probedTrials().stream())
                .sorted(SEVERITY.reversed()).toList();
        section.text(ProbeText.limits(run.facts()));
        trials.stream().filter(trial -> trial.failed() > 0).findFirst().map(this::chart).ifPresent(section::chart);
        Table table = new Table("Configuration", "Trial", "Client region", "Requests", "Began after", "Lasted",
                "Failed");
        for (ProbedTrial trial : trials) {
            trial.partial().stream().limit(MAX_ROWS - table.rows().size())
                    .forEach(partial -> table.row(run.name(trial.trial().cell()), trial.trial().trial(),
                            partial.client(), partial.writes() ? "writes" : "reads",
                            Tables.time(partial.outage().from() - trial.trial().phases().from()),
                            Tables.longest(partial.outage().length()), share(partial.outage().failed())));
        }
        Tables.collapsed(section, "partial-outages", "Partial outages", "Some probes kept failing while others "
                + "succeeded. The whole period counts as downtime. The table has the worst trials, in up to " + MAX_ROWS
                + " rows.", table);
    }

    private Picture chart(ProbedTrial shown) {
        TrialRecord trial = shown.trial();
        long start = trial.phases().from();
        Table data = new Table("After", "Failed writes", "Failed reads");
        List<ShareChart.Bars> bars = new ArrayList<>();
        for (ProbedTrial.Slice slice : shown.slices(SLICES)) {
            data.row(Tables.time(slice.span().from() - start), share(slice.writes()), share(slice.reads()));
            bars.add(new ShareChart.Bars((slice.span().from() - start) / Tables.SECOND,
                    (slice.span().to() - start) / Tables.SECOND, Stream.of(slice.writes(), slice.reads())
                            .map(failed -> failed.n() == 0 ? 0 : failed.share()).toList()));
        }
        String id = "failed-probes";
        String title = Numbers.count(shown.failed()) + " of " + Numbers.count(shown.probes().size())
                + " probes failed in trial " + trial.trial() + " (" + run.name(trial.cell()) + ", "
                + Words.kind(trial.kind(), run.facts().header(), trial.cell()) + ")";
        String description = "The share of failed probes over time, without isolated clients. This trial had the "
                + (shown.partial().isEmpty() ? "most failures." : "longest partial outage.");
        return new Picture(id, title, description, ShareChart.draw(id, title, description,
                trial.kind() == TrialKind.SCHEDULE ? "seconds into the schedule" : "seconds since the fault",
                List.of("Failed writes", "Failed reads"), bars), true, data);
    }

    private static Table.Cell share(Proportion failed) {
        return failed.n() == 0 ? Tables.NONE : Tables.percent(failed.share());
    }
}
