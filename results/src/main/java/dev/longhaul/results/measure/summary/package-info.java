/**
 * The headline figures of a configuration, each defined once. Pages, files and the console only format them.
 *
 * <p>Start reading at {@link dev.longhaul.results.measure.summary.KeyFigures}.
 */
package dev.longhaul.results.measure.summary;
