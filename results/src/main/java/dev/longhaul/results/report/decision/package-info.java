/**
 * The page that compares products and deployments, decision.html.
 *
 * <p>Start reading at {@link dev.longhaul.results.report.decision.DecisionPage}.
 */
package dev.longhaul.results.report.decision;
