package dev.longhaul.results.figure.statistics;

/**
 * A value of a {@link Sample}, and the trial that it came from.
 *
 * @param start when the trial started, which orders the trials of a cluster
 */
public record Draw(String cluster, long start, long value, boolean censored) {}
