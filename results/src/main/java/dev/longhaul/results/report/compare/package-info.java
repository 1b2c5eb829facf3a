/**
 * The pages that compare two runs.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.compare.ComparedRuns}.
 */
package dev.longhaul.results.report.compare;
