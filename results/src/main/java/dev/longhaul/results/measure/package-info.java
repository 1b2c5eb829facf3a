/**
 * Computes elections, time to leader, split-brain, availability and latency, with their statistics. Downtime comes from
 * {@code results.timeline}, and tolerances from {@code results.tolerance}. Nothing here draws or writes files.
 *
 * <p>Start reading at {@link dev.longhaul.results.measure.RunFigures}; the fold over the events is
 * {@link dev.longhaul.results.measure.ElectionObserver}.
 */
package dev.longhaul.results.measure;
