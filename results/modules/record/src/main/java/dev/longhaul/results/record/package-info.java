/**
 * The run directory: what was run, what happened, and nothing derived from it. One record per kind of line; see
 * {@code docs/reference/output-files.md} for the format on disk.
 *
 * <p>All times are nanoseconds since the run's origin. Nothing here computes a metric: that is {@code dev.longhaul.results.figure}.
 * Start reading at {@link dev.longhaul.results.record.RunLine}.
 */
package dev.longhaul.results.record;
