package dev.longhaul.results.verdict;

/**
 * A limit that the reader may change.
 *
 * @param metric what it limits
 * @param limit in the metric's unit
 * @param chosen the user set it: missing it fails the run; the defaults only shape the verdicts
 */
public record Objective(Metric metric, double limit, boolean chosen) {}
