/**
 * {@code decision.html}: which product to choose.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.decision.DecisionPage}.
 */
package dev.longhaul.results.report.decision;
