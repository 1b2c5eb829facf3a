/**
 * What somebody who decides reads: one self-contained page, and beside it Markdown, CSV, JSON and JUnit XML, all from the run directory
 * alone and the same for the same directory.
 *
 * <p>Every figure comes from {@code dev.longhaul.results.figure}, every picture from {@code dev.longhaul.results.page.chart}; the other
 * subpackages have the words, the sections and the formats. Start reading at {@link dev.longhaul.results.page.Report}.
 */
package dev.longhaul.results.page;
