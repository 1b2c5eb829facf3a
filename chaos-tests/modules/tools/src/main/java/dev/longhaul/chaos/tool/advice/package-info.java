/**
 * The advise command: which failures a topology survives, what to change, and which timeouts to set. It uses only
 * arithmetic and the simulation.
 *
 * <p>Start reading at {@link dev.longhaul.chaos.tool.advice.AdviceReport}, from which the console, the page and advice.json
 * are written. {@code Survival} holds the effect of each lost site and link, {@code Proposal} finds the change that a
 * layout needs, and {@code TimeoutSearch} or {@code Arithmetic} chooses the timeouts. With logs,
 * {@code Diagnosis} takes their place.
 */
package dev.longhaul.chaos.tool.advice;
