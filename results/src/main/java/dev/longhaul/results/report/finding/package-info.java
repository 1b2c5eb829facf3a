/**
 * The findings of a test record, and how they changed since a baseline run.
 *
 * <p>Start with {@link dev.longhaul.results.report.finding.FindingList}.
 */
package dev.longhaul.results.report.finding;
