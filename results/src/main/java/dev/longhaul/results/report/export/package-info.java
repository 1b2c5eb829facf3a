/**
 * The machine-readable files of a run.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.export.MetricsJson}.
 */
package dev.longhaul.results.report.export;
