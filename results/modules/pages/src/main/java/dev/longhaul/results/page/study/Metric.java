package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.figure.statistics.Numbers;
import dev.longhaul.results.page.chart.Table;

/** A kind of figure that a sweep reports. Scripts rely on the CSV columns and file names, so those never change. */
enum Metric {
    MEDIAN_TIME_TO_LEADER("Median time to leader", "_p50_ms", "time-to-the-next-leader-median"),
    P99_TIME_TO_LEADER("p99 time to leader", "_p99_ms", "time-to-the-next-leader-p99"),
    FAILED_TERMS("Terms that elected no leader", "_failed_rounds", "terms-that-elected-nobody"),
    ELECTION_TRIGGERED("Trials with an election", "_elected", "faults-that-bring-an-election-on"),
    MEDIAN_LEADERLESS("Median time without a leader", "_leaderless_p50_ms",
            "time-without-a-leader-from-a-fault-median"),
    P99_LEADERLESS("p99 time without a leader", "_leaderless_p99_ms", "time-without-a-leader-from-a-fault-p99"),
    ELECTIONS_PER_DAY("Elections per day in steady state", "elections_per_day", ""),
    LEADERLESS_PER_YEAR("Minutes per year without a leader in steady state", "leaderless_min_per_year", ""),
    WRITE_LATENCY("Median write latency in the slowest region", "write_p50_ms", ""),
    WRITES_STOPPED("Leader failures that stop all writes, in the worst region", "lost_regions_unserved", "");

    private final String title;
    private final String column;
    private final String file;

    Metric(String title, String column, String file) {
        this.title = title;
        this.column = column;
        this.file = file;
    }

    String title() {
        return title;
    }

    /** Returns the CSV column, or its suffix if the metric is measured for each fault. */
    String column() {
        return column;
    }

    /** Returns the file name of a heat map that has one row for each fault. */
    String file() {
        return file;
    }

    boolean isTime() {
        return column.endsWith("_ms");
    }

    private String number(double value) {
        if (isTime()) {
            return Numbers.duration(value);
        }
        return this == ELECTIONS_PER_DAY || this == LEADERLESS_PER_YEAR
                ? Numbers.significant(value)
                : Numbers.percent(value);
    }

    /** Returns "1.62 s", "over 10 s", or a dash if nothing was measured. */
    String value(Estimate estimate) {
        return estimate.measured() ? (estimate.beyond() ? "over " : "") + number(estimate.value()) : "–";
    }

    /** Returns the 95% CI: "1.1–2.9 s", "up to 0.9", "at least 7 s" or "no CI"; empty if nothing was measured. */
    String interval(Estimate estimate) {
        if (!estimate.measured()) {
            return "";
        }
        boolean lowKnown = estimate.low() > 0;
        if (Double.isNaN(estimate.high())) {
            return lowKnown ? "at least " + number(estimate.low()) : "no CI";
        }
        String high = number(estimate.high());
        return lowKnown || estimate.high() == 0 ? range(number(Math.max(0, estimate.low())), high) : "up to " + high;
    }

    /** Writes a unit that both ends share only once. */
    private static String range(String low, String high) {
        if (low.startsWith("<") || high.startsWith(">")) {
            return low + " to " + high;
        }
        String unit = high.replaceFirst("^[\\d.,]+", "");
        return (low.endsWith(unit) ? low.substring(0, low.length() - unit.length()) : low) + "–" + high;
    }

    /** Returns a table cell with the value and its CI, which sorts by the value. */
    Table.Cell cell(Estimate estimate) {
        return estimate.measured()
                ? Table.Cell.of(value(estimate) + " (" + interval(estimate) + ")", estimate.value())
                : Table.Cell.of(value(estimate), -1);
    }
}
