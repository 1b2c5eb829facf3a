package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.Expectation;
import dev.longhaul.results.figure.run.Recovery;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Picture;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Time to leader: distributions, phases and the trade-off of timeouts. */
record FailoverSection(Configurations run) {
    void write(Section section) {
        Table table = table();
        if (table.rows().isEmpty()) {
            return;
        }
        List<Picture> charts = new ArrayList<>();
        run.widestFirst().forEach(topology -> charts.addAll(new FailoverCharts(run, topology).all()));
        int open = Math.min(2, charts.size());
        section.charts(charts.subList(0, open));
        section.text("Time to leader runs from the fault until a quorum follows a new leader. The median time to "
                + "leader is taken over all leader kills and leader partitions together." + leaderless());
        TradeOffChart tradeOff = new TradeOffChart(run);
        tradeOff.picture().filter(any -> tradeOff.hasSpuriousElections()).ifPresent(section::chart);
        Section more = section.details("failover-charts", "More charts: distributions and phases of failover");
        for (int i = open; i < charts.size(); i += 2) {
            more.charts(charts.subList(i, Math.min(i + 2, charts.size())));
        }
        tradeOff.picture().filter(any -> !tradeOff.hasSpuriousElections()).ifPresent(more::chart);
        Tables.collapsed(section, "failover-table", "Time to leader by fault", "Times are medians unless the column "
                + "says otherwise. In a cold start of the whole cluster, time to leader is measured from the moment "
                + "the last node starts. The “Predicted mean” column estimates the mean time to leader with the "
                + "formula in section 9.2 of Ongaro’s Raft thesis. The column shows two estimates of that mean. "
                + "The first assumes "
                + "that a vote message is delayed only by network latency. The second uses the measured delay of vote "
                + "messages, which includes disk syncs. Ongaro’s formula assumes that all links have the same latency; "
                + "where they do not, ~ marks the prediction as approximate.", table);
    }

    private String leaderless() {
        List<String> names = run.all().stream().filter(CellResult::leaderless).map(one -> run.setting(one.cell()))
                .distinct().toList();
        return names.isEmpty() ? "" : " Systems without a leader are not shown: " + Words.list(names) + ".";
    }

    private Table table() {
        Table table = new Table("Configuration", "Fault", "n", "Time to leader (95% CI)", "Longest",
                "Measurement error", "Detection", "Election", "Recognition", "Mean", "Predicted mean");
        for (CellResult one : run.all()) {
            for (Recovery recovery : one.recoveries()) {
                Sample sample = run.figures(one).timeToLeader(recovery.kind());
                if (sample.isEmpty()) {
                    continue;
                }
                boolean early = recovery.kind() == TrialKind.COLD_START && sample.median().orElseThrow().value() == 0;
                table.row(run.name(one.cell()), Words.kind(recovery.kind()), Tables.size(sample),
                        early ? Table.Cell.of(Words.BEFORE_LAST_UP, 0) : Tables.quantile(sample.median()),
                        sample.longest() == 0 ? Tables.NONE : Tables.longest(sample),
                        Tables.timeIfAny(sample.median().orElseThrow().error()),
                        early ? Tables.NONE : Tables.median(recovery.detection()),
                        early ? Tables.NONE : Tables.median(recovery.election()),
                        early ? Tables.NONE : Tables.median(recovery.recognition()),
                        sample.censoredCount() > 0 ? Tables.NONE : Tables.timeIfAny(sample.mean()),
                        recovery.expectation().map(FailoverSection::prediction).orElse("–"));
            }
        }
        return table;
    }

    private static String prediction(Expectation expected) {
        return Stream.concat(Stream.of(expected.links()), expected.votes().stream())
                .map(formula -> Double.isFinite(formula.mean())
                        ? (expected.uniform() ? "" : "~") + Numbers.duration(formula.mean())
                        : "never")
                .collect(Collectors.joining("; "));
    }
}
