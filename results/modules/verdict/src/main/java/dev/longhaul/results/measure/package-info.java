/**
 * The Java API for a run's figures, verdicts and recommendation. It follows the verdict in the flow.
 *
 * <p>Start at {@link dev.longhaul.results.measure.Analysis}.
 */
package dev.longhaul.results.measure;
