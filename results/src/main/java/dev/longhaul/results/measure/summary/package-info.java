/**
 * Figures for single pages: scenarios, sweeps, RTT series and timelines. Pages only format them.
 *
 * <p>Start reading at {@link dev.longhaul.results.measure.summary.ScenarioFigures}.
 */
package dev.longhaul.results.measure.summary;
