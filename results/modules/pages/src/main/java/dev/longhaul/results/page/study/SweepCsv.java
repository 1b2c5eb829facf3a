package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.TrialCount;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.page.document.Csv;
import dev.longhaul.results.record.Timeouts;
import dev.longhaul.results.verdict.Evaluation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes sweep.csv: one row for each finished configuration. An empty field means "not measured". */
final class SweepCsv {
    private static final double MILLISECOND = 1e6;
    private static final MathContext DIGITS = new MathContext(6);

    private SweepCsv() {
    }

    static String of(Sweep sweep) {
        List<String> head = new ArrayList<>(List.of("world", "timeout_min_ms", "timeout_max_ms", "heartbeat_ms",
                "protection", "trials", "failed_to_start", "no_leader_within_cap", "quiet_s",
                "two_leaders_longest_ms"));
        sweep.columns().forEach(column -> Stream.of("", "_low", "_high", "_beyond", "_n")
                .forEach(suffix -> head.add(column.id() + suffix)));
        head.add("status");
        return Csv.row(head) + sweep.finished().stream().map(figures -> Csv.row(row(figures, sweep.columns())))
                .collect(Collectors.joining());
    }

    private static List<String> row(SweepFigures figures, List<Column> columns) {
        CellResult result = figures.result();
        Timeouts timeouts = result.cell().timeouts();
        List<String> row = new ArrayList<>(List.of(result.cell().world(),
                timeouts.adaptive() ? "" : number(timeouts.min() / MILLISECOND),
                timeouts.adaptive() ? "" : number(timeouts.max() / MILLISECOND),
                number(timeouts.heartbeat() / MILLISECOND), result.cell().protection(),
                Long.toString(figures.trials(TrialCount::run)),
                Long.toString(figures.trials(TrialCount::failedToStart)),
                Long.toString(figures.trials(TrialCount::censored)), number(result.quiet().nanos() / 1e9),
                number(figures.staleLeaders().longest() / MILLISECOND)));
        for (Column column : columns) {
            Estimate estimate = column.estimate().apply(figures);
            double scale = column.metric().isTime() ? 1 / MILLISECOND : 1;
            row.addAll(List.of(number(scale * estimate.value()), number(scale * estimate.low()),
                    number(scale * estimate.high()), estimate.measured() ? Boolean.toString(estimate.beyond()) : "",
                    Long.toString(estimate.n())));
        }
        row.add(Evaluation.ofTotals(result).status().key());
        return row;
    }

    private static String number(double value) {
        return Double.isFinite(value) ? new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString() : "";
    }
}
