/**
 * The page that shows each system over a range of round-trip times.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.distance.DistancePage}.
 */
package dev.longhaul.results.report.distance;
