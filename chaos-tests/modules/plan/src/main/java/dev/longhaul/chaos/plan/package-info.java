/**
 * Lists the trials of a run and ranks them, without any I/O.
 *
 * <p>Start at {@link dev.longhaul.chaos.plan.Plan}, which counts them, and then read
 * {@link dev.longhaul.chaos.plan.Steps}.
 */
package dev.longhaul.chaos.plan;
