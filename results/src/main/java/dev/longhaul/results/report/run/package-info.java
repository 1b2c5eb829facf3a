/**
 * The first screen of report.html, and report.md.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.run.RunReport}.
 */
package dev.longhaul.results.report.run;
