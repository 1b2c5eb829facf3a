package dev.longhaul.results.page.export;

import dev.longhaul.results.figure.FigureSet;
import dev.longhaul.results.figure.FigureValue;
import dev.longhaul.results.figure.Figures;
import dev.longhaul.results.figure.run.CellResult;
import dev.longhaul.results.figure.run.WriteLatency;
import dev.longhaul.results.figure.statistics.Proportion;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.document.Csv;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.page.text.VerdictWords;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code summary.csv}: one row for each configuration (RFC 4180, UTF-8). An empty field means not measured. New columns
 * go at the end; {@code docs/reference/output-files.md} describes each.
 */
public final class SummaryCsv {
    private static final List<String> REAL = List.of("world", "timeout_min_ms", "timeout_max_ms", "heartbeat_ms",
            "protection",
            "recommended", "deciding", "quiet_s", "elections", "elections_per_hour",
            "elections_per_hour_low",
            "elections_per_hour_high", "campaigns_per_hour", "spurious_elections", "leaderless_share", "kill_n",
            "kill_censored", "kill_median_ms", "kill_low_ms", "kill_high_ms", "kill_min_ms", "kill_max_ms", "cut_n",
            "cut_censored", "cut_median_ms", "cut_low_ms", "cut_high_ms", "cut_min_ms", "cut_max_ms",
            "first_write_worst_median_ms", "write_worst_median_ms", "stale_leader_windows", "stale_leader_longest_ms",
            "same_term_leaders", "stale_reads", "lost_writes", "backend", "clock_error_ms", "clients_cut_off");
    public static final List<String> HEAD = Stream
            .of(REAL.stream(), SummaryTwin.HEAD.stream(), SummaryClients.HEAD.stream(), Stream.of("system"),
                    SummaryDowntime.HEAD.stream(), RecoveryExport.HEAD.stream(), DataSizeExport.HEAD.stream(),
                    EvaluationExport.head(), EvaluationExport.boundsHead(),
                    Stream.of("stale_leader_longest_over_ms", "split_brain_occurrences", "split_brain_stale_reads",
                            "split_brain_lost_writes"),
                    Stream.of("typical_downtime_ms", "typical_downtime_over_ms", "typical_downtime_n"))
            .flatMap(names -> names).toList();

    private SummaryCsv() {
    }

    public static String of(Facts facts) {
        StringBuilder out = new StringBuilder(Csv.row(HEAD));
        for (CellResult cell : facts.analysis.cells()) {
            List<String> row = new ArrayList<>();
            names(row, facts, cell);
            quiet(row, cell);
            FigureSet.LEADER_FAILURES
                    .forEach(fault -> timeToLeader(row, facts.figures(cell.cell()).timeToLeader(fault)));
            clients(row, facts, cell);
            row.add(facts.header().of(cell.cell()).backend());
            row.add(cell.clockError().isPresent() ? milliseconds(cell.clockError().getAsLong()) : "");
            row.add(Integer.toString(cell.recoveries().stream().flatMap(r -> r.cutOffClients().values().stream())
                    .mapToInt(Integer::intValue).sum()));
            row.addAll(SummaryTwin.of(cell));
            row.addAll(SummaryClients.of(facts.analysis.figures().clients(cell.cell())));
            row.add(cell.cell().system());
            row.addAll(SummaryDowntime.of(facts, cell));
            row.addAll(RecoveryExport.row(facts, cell.cell()));
            row.addAll(DataSizeExport.row(facts, cell.cell()));
            row.addAll(EvaluationExport.row(facts, cell));
            row.addAll(EvaluationExport.bounds(facts, cell));
            splitBrain(row, facts.figures(cell.cell()));
            typicalDowntime(row, facts.evaluation().assessment(cell.cell()).rankedDowntime());
            out.append(Csv.row(row));
        }
        return out.toString();
    }

    private static void names(List<String> row, Facts facts, CellResult cell) {
        var timeouts = cell.cell().timeouts();
        row.add(cell.cell().world());
        row.add(timeouts.adaptive() ? "" : milliseconds(timeouts.min()));
        row.add(timeouts.adaptive() ? "" : milliseconds(timeouts.max()));
        row.add(milliseconds(timeouts.heartbeat()));
        row.add(cell.cell().protection());
        row.add(Boolean.toString(facts.evaluation().isRecommended(cell.cell())));
        row.add(VerdictWords.decided(facts.evaluation(cell)));
    }

    private static void quiet(List<String> row, CellResult cell) {
        boolean measured = cell.quiet().elections().nanos() > 0;
        Rate elections = cell.quiet().elections();
        row.add(number(cell.quiet().nanos() / 1e9));
        row.add(measured ? Long.toString(elections.events()) : "");
        row.add(measured ? number(elections.perHour()) : "");
        row.add(measured ? number(elections.interval().low()) : "");
        row.add(measured ? number(elections.interval().high()) : "");
        row.add(measured && !cell.leaderless() ? number(cell.quiet().campaigns().perHour()) : "");
        row.add(measured ? Long.toString(cell.quiet().spurious().events()) : "");
        row.add(measured && !cell.leaderless() ? number(cell.quiet().leaderlessShare()) : "");
    }

    private static void timeToLeader(List<String> row, Sample sample) {
        Optional<Quantile> median = sample.median();
        row.add(Integer.toString(sample.n()));
        row.add(Integer.toString(sample.censoredCount()));
        row.add(median.filter(q -> !q.beyond()).map(q -> milliseconds(q.value())).orElse(""));
        row.add(median.map(q -> milliseconds(q.interval().low())).orElse(""));
        row.add(median.map(q -> milliseconds(q.interval().high())).orElse(""));
        row.add(sample.min().map(SummaryCsv::milliseconds).orElse(""));
        row.add(sample.max().map(SummaryCsv::milliseconds).orElse(""));
    }

    private static void clients(List<String> row, Facts facts, CellResult cell) {
        FigureSet figures = facts.figures(cell.cell());
        row.add(worst(cell.recoveries().stream().filter(r -> FigureSet.LEADER_FAILURES.contains(r.kind()))
                .flatMap(r -> r.firstWrite().values().stream()).toList()));
        // FigureSet pools the clients of an existing cluster; this column has always kept them apart.
        row.add(worst(facts.header().existingCluster(cell.cell())
                ? cell.writes().stream().map(WriteLatency::latency).toList()
                : List.of(figures.writeLatency())));
        FigureSet.TwoLeaders twoLeaders = figures.twoLeaders();
        boolean measured = !cell.splitBrain().isEmpty();
        row.add(measured ? Long.toString(twoLeaders.stale().n()) : "");
        row.add(twoLeaders.stale().censoredCount() > 0
                ? ""
                : twoLeaders.stale().max().map(SummaryCsv::milliseconds).orElse(""));
        row.add(measured ? Long.toString(twoLeaders.sameTerm()) : "");
        Proportion stale = figures.staleReads();
        row.add(stale.n() > 0 ? Long.toString(stale.hits()) : "");
        FigureValue lost = figures.get(Figures.LOST_WRITES);
        row.add(lost.measured() ? Long.toString(lost.count()) : "");
    }

    private static void splitBrain(List<String> row, FigureSet figures) {
        FigureSet.TwoLeaders two = figures.twoLeaders();
        row.add(two.stale().censoredCount() > 0 ? milliseconds(two.stale().longest()) : "");
        row.add(two.tested() > 0 ? Integer.toString(two.served().n()) : "");
        boolean measured = !figures.result().splitBrain().isEmpty();
        row.add(measured ? Long.toString(figures.duringSplitBrain().staleReads()) : "");
        row.add(measured ? Long.toString(figures.duringSplitBrain().lost()) : "");
    }

    /** The title and the first table give this figure. Unlike the others, it can include discarded trials. */
    private static void typicalDowntime(List<String> row, Sample downtime) {
        Optional<Quantile> median = downtime.median();
        row.add(median.filter(q -> !q.beyond()).map(q -> milliseconds(q.value())).orElse(""));
        row.add(median.filter(Quantile::beyond).map(q -> milliseconds(q.value())).orElse(""));
        row.add(Integer.toString(downtime.n()));
    }

    /** Returns the highest median, or nothing if a median is only a lower bound, and so may be higher still. */
    private static String worst(List<Sample> samples) {
        List<Quantile> medians = samples.stream().flatMap(sample -> sample.median().stream()).toList();
        if (medians.stream().anyMatch(Quantile::beyond)) {
            return "";
        }
        return medians.stream().map(Quantile::value).max(Comparator.naturalOrder()).map(SummaryCsv::milliseconds)
                .orElse("");
    }

    public static String milliseconds(double nanos) {
        return number(nanos / 1e6);
    }

    public static String milliseconds(long nanos) {
        return number(nanos / 1e6);
    }

    public static String number(double value) {
        return Double.isFinite(value)
                ? new BigDecimal(value).round(new MathContext(6)).stripTrailingZeros().toPlainString()
                : "";
    }
}
