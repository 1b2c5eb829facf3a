/**
 * Describes tolerances and forecasts. Start at {@link dev.longhaul.results.report.tolerance.ToleranceSection}.
 */
package dev.longhaul.results.report.tolerance;
