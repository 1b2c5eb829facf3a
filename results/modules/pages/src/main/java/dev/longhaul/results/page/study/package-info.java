/**
 * The pages of comparisons, sweeps and distance series.
 *
 * <p>Start at {@link dev.longhaul.results.page.study.SweepPage}.
 */
package dev.longhaul.results.page.study;
