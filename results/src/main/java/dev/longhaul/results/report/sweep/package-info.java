/**
 * The page and the tables of a sweep.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.sweep.SweepPage}.
 */
package dev.longhaul.results.report.sweep;
