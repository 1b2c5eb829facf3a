package dev.longhaul.results.measure;

/**
 * A value of a {@link Sample}, and the trial that it came from.
 *
 * @param start when the trial started, which orders the trials of a cluster
 */
record Draw(String cluster, long start, long value, boolean censored) {}
