package dev.longhaul.results.page.study;

import dev.longhaul.results.figure.SweepFigures;
import dev.longhaul.results.figure.run.Disturbance;
import dev.longhaul.results.figure.statistics.Estimate;
import dev.longhaul.results.page.document.Words;
import dev.longhaul.results.page.text.Facts;
import dev.longhaul.results.record.TrialKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A metric for one fault: a column of the tables, and the content of a heat map.
 *
 * @param id the CSV column
 * @param fault the name of the fault; empty if the metric involves none
 */
record Column(Metric metric, String id, String fault, Function<SweepFigures, Estimate> estimate) {
    /** Returns the columns that have a value in at least one configuration, in the order of sweep.csv. */
    static List<Column> of(List<SweepFigures> configurations) {
        List<Column> all = new ArrayList<>();
        for (TrialKind kind : Stream.of(TrialKind.values()).filter(TrialKind::takesTheLeader).toList()) {
            String id = kind.name().toLowerCase(Locale.ROOT);
            String name = Words.kind(kind);
            all.add(of(Metric.MEDIAN_TIME_TO_LEADER, id, name,
                    f -> Estimate.of(f.figures().timeToLeader(kind).median())));
            all.add(of(Metric.P99_TIME_TO_LEADER, id, name, f -> Estimate.of(f.figures().timeToLeader(kind).p99())));
            all.add(of(Metric.FAILED_TERMS, id, name, f -> f.failedTerms(kind)));
        }
        for (String name : configurations.stream().flatMap(figures -> figures.disturbances().stream())
                .map(Disturbance::fault).distinct().toList()) {
            String id = Facts.slug(name).replace('-', '_');
            all.add(of(Metric.ELECTION_TRIGGERED, id, name, f -> f.elected(name)));
            all.add(of(Metric.MEDIAN_LEADERLESS, id, name, f -> Estimate.of(f.leaderless(name).median())));
            all.add(of(Metric.P99_LEADERLESS, id, name, f -> Estimate.of(f.leaderless(name).p99())));
        }
        all.add(of(Metric.ELECTIONS_PER_DAY, "", "", SweepFigures::electionsPerDay));
        all.add(of(Metric.LEADERLESS_PER_YEAR, "", "", SweepFigures::leaderlessMinutesPerYear));
        all.add(of(Metric.WRITE_LATENCY, "", "", f -> Estimate.of(f.figures().writeLatency().median())));
        all.add(of(Metric.WRITES_STOPPED, "", "", SweepFigures::writesStopped));
        return all.stream().filter(column -> configurations.stream().map(column.estimate).anyMatch(Estimate::measured))
                .toList();
    }

    private static Column of(Metric metric, String faultId, String fault, Function<SweepFigures, Estimate> estimate) {
        return new Column(metric, faultId + metric.column(), fault, estimate);
    }

    String title() {
        return metric.title() + (fault.isEmpty() ? "" : " (" + fault + ")");
    }
}
