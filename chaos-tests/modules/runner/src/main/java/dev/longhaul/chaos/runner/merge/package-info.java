/**
 * Decides whether the trials of several runs may be pooled, and combines them.
 *
 * <p>Start at {@link dev.longhaul.chaos.runner.merge.CombinedRuns}.
 */
package dev.longhaul.chaos.runner.merge;
