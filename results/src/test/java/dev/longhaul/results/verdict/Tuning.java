package dev.longhaul.results.verdict;

import dev.longhaul.results.figure.run.CellResult;
import java.util.List;
import java.util.Map;

/** What the tuning criteria find in a configuration. */
public record Tuning(Evaluation evaluation, List<Finding> findings) {
    public static Tuning of(CellResult configuration) {
        return of(configuration, Map.of());
    }

    public static Tuning of(CellResult configuration, Map<String, Long> objectives) {
        TuningCriteria criteria = new TuningCriteria(configuration, Objectives.of(objectives));
        return new Tuning(criteria.evaluate(), criteria.findings());
    }

    /** Returns the status without Control and Fragile. */
    public Status status() {
        return evaluation.verdict();
    }

    /** Returns the finding that keeps the configuration from passing. */
    public Finding deciding() {
        return evaluation.deciding().flatMap(CriterionResult::finding).orElseThrow();
    }

    public Finding finding(Metric metric) {
        return findings.stream().filter(finding -> finding.metric() == metric).findFirst().orElseThrow();
    }

    public boolean simulated() {
        return evaluation.simulated();
    }
}
