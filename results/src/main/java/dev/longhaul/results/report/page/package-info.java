/**
 * The parts that all pages share: the document model, its HTML and Markdown forms, symbols and terms.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.page.Document}.
 */
package dev.longhaul.results.report.page;
