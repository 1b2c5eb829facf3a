/**
 * Samples with censored values, confidence intervals and tests. Nothing here knows a run.
 *
 * <p>Start at {@link dev.longhaul.results.figure.statistics.Sample}.
 */
package dev.longhaul.results.figure.statistics;
