/**
 * The advise command: which failures a topology survives, what to change, and which timeouts to set. It uses only
 * arithmetic and the simulation.
 *
 * <p>Start reading at {@link dev.longhaul.chaos.advice.Advice}. {@code Survival} holds the effect of each lost site and
 * link, {@code Proposal} finds the change that a layout needs, and {@code TimeoutAdvice} chooses the timeouts.
 */
package dev.longhaul.chaos.advice;
