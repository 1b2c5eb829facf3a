package dev.longhaul.results.page.section;

import dev.longhaul.results.figure.statistics.Interval;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.figure.statistics.Quantile;
import dev.longhaul.results.figure.statistics.Rate;
import dev.longhaul.results.figure.statistics.Sample;
import dev.longhaul.results.page.chart.Table;
import dev.longhaul.results.page.document.Section;
import dev.longhaul.results.page.document.Words;
import java.util.Optional;

/** Cells for the collapsed tables. Each cell sorts by its number, whatever its unit. */
final class Tables {
    static final double SECOND = 1e9;
    static final double MILLISECOND = 1e6;
    static final Table.Cell NONE = Table.Cell.of("–", -1);

    private Tables() {
    }

    /** Adds a collapsed table under an explanation of its columns, unless the table is empty. */
    static void collapsed(Section section, String id, String summary, String explanation, Table table) {
        if (!table.rows().isEmpty()) {
            section.details(id, summary).text(explanation).table(summary, table);
        }
    }

    static Table.Cell count(long n) {
        return Table.Cell.of(Numbers.count(n), n);
    }

    static Table.Cell percent(double share) {
        return Table.Cell.of(Numbers.percent(share), share);
    }

    static Table.Cell time(double nanos) {
        return Double.isFinite(nanos) ? Table.Cell.of(Numbers.duration(nanos), nanos) : NONE;
    }

    /** Returns a time, or a dash for 0, which stands for "none" in many records. */
    static Table.Cell timeIfAny(double nanos) {
        return nanos == 0 ? NONE : time(nanos);
    }

    static Table.Cell size(Sample sample) {
        return Table.Cell.of(Words.n(sample), sample.n());
    }

    static Table.Cell median(Sample sample) {
        return sample.median().map(median -> Table.Cell.of(Words.middle(sample), median.value())).orElse(NONE);
    }

    /** Returns a quantile with its 95% CI, if it has one. */
    static Table.Cell quantile(Optional<Quantile> quantile) {
        return quantile.map(known -> Table.Cell.of(Words.quantile(known), known.value())).orElse(NONE);
    }

    static Table.Cell longest(Sample sample) {
        return sample.isEmpty() ? NONE : Table.Cell.of(Words.longest(sample), sample.longest());
    }

    /** Returns a rate per day with its 95% CI: "3.2 (2.1–4.5)". */
    static Table.Cell perDay(Rate rate) {
        Interval interval = rate.dailyInterval();
        return rate.nanos() == 0
                ? NONE
                : Table.Cell.of(Numbers.significant(rate.perDay()) + " (" + Numbers.significant(interval.low()) + "–"
                        + Numbers.significant(interval.high()) + ")", rate.perDay());
    }
}
