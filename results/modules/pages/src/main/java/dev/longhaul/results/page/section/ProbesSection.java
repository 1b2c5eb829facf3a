package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.Disruptions;
import dev.longhaul.results.figure.downtime.Cause;
import dev.longhaul.results.figure.downtime.Downtime;
import dev.longhaul.results.figure.downtime.Wait;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Span;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.ShareChart;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.ProbeText;
import dev.longhaul.results.page.text.TimelineText;
import dev.longhaul.results.record.Operation;
import dev.longhaul.results.record.TrialKind;
import dev.longhaul.results.record.TrialRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the probes can resolve, the share of them that failed over time, and the outages with their causes. */
record ProbesSection(Configurations run) {
    private static final int SLICES = 60;
    private static final int MAX_ROWS = 100;
    private static final Comparator<Downtime> SEVERITY = Comparator
            .comparingLong(trial -> trial.longest().map(Wait::least).orElse(0L));

    private record Row(long length, List<Object> cells) {}

    void write(Section section) {
        section.text(ProbeText.limits(run.facts()));
        run.all().stream().flatMap(one -> new TimelineText(run.facts(), one.cell()).notes()).forEach(section::text);
        run.all().stream().flatMap(one -> run.figures(one).disruptions().probed()).sorted(SEVERITY.reversed())
                .filter(trial -> trial.connected().stream().anyMatch(Operation::failed)).findFirst().map(this::chart)
                .ifPresent(section::chart);
        Table table = new Table("Configuration", "Trial", "Client region", "Requests", "Began", "Lasted", "Effect");
        run.all().stream().flatMap(this::rows).sorted(Comparator.comparingLong(row -> -row.length)).limit(MAX_ROWS)
                .forEach(row -> table.row(row.cells.toArray()));
        Tables.collapsed(section, "outages", "Outages and slow periods", "The longest periods of connected clients, in "
                + "up to " + MAX_ROWS + " rows. A partial outage counts as downtime for its whole length. A range "
                + "means that the host was overloaded, or that Longhaul's probes ran late or paused.", table);
    }

    private Stream<Row> rows(CellResult result) {
        Disruptions seen = run.figures(result).disruptions();
        String name = run.name(result.cell());
        Stream<Row> outages = seen
                .outages(Cause.Type.FAULT, Cause.Type.HEAL, Cause.Type.STEP, Cause.Type.HOST, Cause.Type.UNKNOWN)
                .stream().limit(MAX_ROWS).map(one -> new Row(one.length().most(), List.of(name, one.cause().trial(),
                        one.client(), ProbeText.requests(one.kind()), began(one.span(), one.cause()),
                        Table.Cell.of(TimelineText.bounds(one.length()), one.length().most()),
                        one.partial().map(ProbeText::partial).orElse("outage") + ProbeText.reason(one))));
        return Stream.concat(outages, seen.slowPeriods().stream().limit(MAX_ROWS)
                .map(one -> new Row(one.span().length(), List.of(name, one.cause().trial(), one.client(),
                        one.writes() ? "writes" : "reads", began(one.span(), one.cause()), Tables.longest(one.length()),
                        "median latency " + Numbers.duration(one.latency())))));
    }

    private static String began(Span span, Cause cause) {
        return (cause.planned() ? Numbers.duration(Math.max(0, span.from() - cause.t())) + " " : "")
                + TimelineText.cause(cause);
    }

    private Picture chart(Downtime shown) {
        TrialRecord trial = shown.trial();
        List<Operation> probes = shown.connected();
        long start = trial.phases().from();
        long width = shown.interval()
                * Math.max(4, (probes.get(probes.size() - 1).t() - start) / (SLICES * shown.interval()) + 1);
        Table data = new Table("After", "Failed writes", "Failed reads");
        List<ShareChart.Bars> bars = new ArrayList<>();
        probes.stream().collect(Collectors.groupingBy(probe -> (probe.t() - start) / width * width, TreeMap::new,
                Collectors.partitioningBy(Operation::writes,
                        Collectors.averagingDouble(probe -> probe.failed() ? 1 : 0))))
                .forEach((from, failed) -> {
                    data.row(Tables.time(from), Tables.percent(failed.get(true)), Tables.percent(failed.get(false)));
                    bars.add(new ShareChart.Bars(from / Tables.SECOND, (from + width) / Tables.SECOND,
                            List.of(failed.get(true), failed.get(false))));
                });
        String id = "failed-probes";
        String title = Numbers.count(probes.stream().filter(Operation::failed).count()) + " of "
                + Numbers.count(probes.size()) + " probes failed in trial " + trial.trial() + " ("
                + run.name(trial.cell()) + ", " + Words.kind(trial.kind(), run.facts().header(), trial.cell()) + ")";
        String description = "The share of failed probes over time, without isolated clients, in the trial with the "
                + "longest downtime. Its last heal began after " + Numbers.duration(trial.phases().to() - start) + ".";
        return new Picture(id, title, description, ShareChart.draw(id, title, description,
                trial.kind() == TrialKind.SCHEDULE ? "seconds into the schedule" : "seconds since the fault",
                List.of("Failed writes", "Failed reads"), bars), true, data);
    }
}
