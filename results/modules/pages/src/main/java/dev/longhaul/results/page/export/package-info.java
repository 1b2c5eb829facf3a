/**
 * The machine-readable files of a run.
 *
 * <p>Start reading at {@link dev.longhaul.results.page.export.MetricsJson}.
 */
package dev.longhaul.results.page.export;
