/**
 * The pages that compare two runs: {@link dev.longhaul.results.report.compare.ComparisonPage} for
 * {@code longhaul compare}, and {@link dev.longhaul.results.report.compare.ProtocolsPage} for
 * {@code longhaul protocols}.
 */
package dev.longhaul.results.report.compare;
