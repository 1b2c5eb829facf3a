/**
 * The sections of report.html below its first screen.
 *
 * <p>Start reading at {@link dev.longhaul.results.page.section.ReportSections}.
 */
package dev.longhaul.results.page.section;
