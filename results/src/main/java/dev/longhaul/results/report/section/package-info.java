/**
 * The sections of report.html below its first screen.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.section.Method}.
 */
package dev.longhaul.results.report.section;
